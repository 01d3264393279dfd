package dev.paxoskv.operator.observe;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.plan.ClaimSize;
import dev.paxoskv.operator.plan.ClaimSize.Resize;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimCondition;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Reads whether the storage has grown a volume to the size that its claim requests. */
final class VolumeResize {

    /** The end of the types of the conditions that report an error, such as {@code ControllerResizeError}. */
    private static final String ERROR = "ResizeError";

    private VolumeResize() {}

    static ClaimSize of(PersistentVolumeClaim claim, long requestedBytes, Map<String, String> annotations) {
        Map<String, Quantity> capacity =
                claim.getStatus() == null ? null : claim.getStatus().getCapacity();
        Quantity size = capacity == null ? null : capacity.get("storage");
        long bytes = size == null ? 0 : size.getNumericalAmount().longValue();
        return new ClaimSize(
                requestedBytes,
                bytes,
                size == null && isBlank(claim),
                Long.toString(requestedBytes).equals(annotations.get(Names.REQUESTED)),
                size == null || bytes >= requestedBytes ? null : resize(claim, size));
    }

    private static boolean isBlank(PersistentVolumeClaim claim) {
        PersistentVolumeClaimSpec spec = claim.getSpec();
        return claim.getStatus() != null
                && "Pending".equals(claim.getStatus().getPhase())
                && spec.getVolumeName() == null
                && spec.getSelector() == null
                && spec.getDataSource() == null
                && spec.getDataSourceRef() == null;
    }

    private static Resize resize(PersistentVolumeClaim claim, Quantity size) {
        Optional<PersistentVolumeClaimCondition> condition = conditions(claim).stream()
                .filter(reported -> "True".equals(reported.getStatus()))
                .max(Comparator.comparing(VolumeResize::isError));
        return new Resize(
                condition.filter(VolumeResize::isError).isPresent(),
                "the volume of claim " + claim.getMetadata().getName() + " still has " + size
                        + condition.map(VolumeResize::describe).orElse(""));
    }

    private static List<PersistentVolumeClaimCondition> conditions(PersistentVolumeClaim claim) {
        return Objects.requireNonNullElse(claim.getStatus().getConditions(), List.of());
    }

    private static boolean isError(PersistentVolumeClaimCondition condition) {
        return condition.getType().endsWith(ERROR);
    }

    private static String describe(PersistentVolumeClaimCondition condition) {
        String message = condition.getMessage();
        return ": " + (message == null || message.isEmpty() ? condition.getType() : message);
    }
}
