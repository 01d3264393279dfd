package dev.paxoskv.operator;

import dev.paxoskv.operator.api.v1alpha1.TolerantResource;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.util.Objects;

/** Writes the status of resources. */
final class StatusPatch {

    private static final int CONFLICT = 409;

    private StatusPatch() {}

    /**
     * Writes a status, unless the resource has changed since the observation. The next reconciliation sees the new status.
     *
     * <p>So an operator that was paused cannot restore an earlier stage of a recovery. It also cannot miss an edit, although
     * the framework ignores changes that are older than its own.
     *
     * <p>An unreadable status stays, because it may be the only record of a recovery or of a file.
     *
     * @param empty a new resource of the same kind, which becomes the patch
     * @return false if the resource has changed, so that the caller must observe it again
     */
    static <S, R extends TolerantResource<?, S>> boolean apply(R resource, R empty, S status, Context<R> context) {
        if (resource.hasUnreadableStatus()) {
            return true;
        }
        empty.getMetadata().setName(resource.getMetadata().getName());
        empty.getMetadata().setNamespace(resource.getMetadata().getNamespace());
        empty.getMetadata().setResourceVersion(resource.getMetadata().getResourceVersion());
        empty.setStatus(status);
        try {
            context.resourceOperations().serverSideApplyPrimaryStatus(empty);
            return true;
        } catch (KubernetesClientException e) {
            if (isWritten(resource, status, context)) {
                return true;
            }
            if (e.getCode() == CONFLICT) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Whether the API server has the status in spite of an error. The client repeats a request after some errors, and this
     * can conflict with its own first attempt.
     */
    private static <S, R extends CustomResource<?, S>> boolean isWritten(R resource, S status, Context<R> context) {
        R current = context.getClient().resource(resource).get();
        return current != null
                && status.equals(current.getStatus())
                && Objects.equals(
                        resource.getMetadata().getGeneration(),
                        current.getMetadata().getGeneration());
    }
}
