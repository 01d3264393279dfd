package dev.paxoskv.operator.status;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.plan.ClusterObservation;
import dev.paxoskv.operator.plan.Memory;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.stream.Collectors;

/** Writes commands that users can paste, for the namespace of a resource. */
public record Kubectl(HasMetadata resource) {

    /** Returns the command with these arguments. */
    public String command(String arguments) {
        return "kubectl -n " + resource.getMetadata().getNamespace() + " " + arguments;
    }

    /** Appends a command to a text, unless that has its own. */
    public String advise(String text, String arguments) {
        return text.contains("kubectl ") ? text : text + ". Run: " + command(arguments);
    }

    /** Appends the command that edits the resource. */
    public String edit(String text) {
        return advise(
                text,
                "edit " + resource.getSingular() + " " + resource.getMetadata().getName());
    }

    /** The arguments that describe the objects of a cluster. */
    String describe(String kinds) {
        return "describe " + kinds + " -l " + Names.CLUSTER + "="
                + resource.getMetadata().getName();
    }

    /** The arguments that let the volumes of these claims outlive them. */
    String retainVolumes(List<String> claims) {
        return "patch pv "
                + claims.stream()
                        .map(claim -> "$(" + command("get pvc " + claim + " -o jsonpath='{.spec.volumeName}'") + ")")
                        .collect(Collectors.joining(" "))
                + " -p '{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}'";
    }

    /** The arguments that delete claims, and keep their volumes. */
    String releaseVolumes(List<String> claims) {
        return retainVolumes(claims) + " && " + command("delete pvc " + String.join(" ", claims) + " --wait=false");
    }

    /** The arguments that merge JSON into the spec. */
    String patch(String spec) {
        return "patch " + resource.getSingular() + " " + resource.getMetadata().getName()
                + " --type=merge -p '{\"spec\":" + spec + "}'";
    }

    /**
     * The advice to recover a cluster: what it costs, and the command. The shell inserts the time, so the text does not change or expire.
     *
     * @param withSurvivor whether the user must name the survivor, in the place of {@code POD}
     */
    String recovery(ClusterObservation seen, boolean withSurvivor) {
        String deleted = seen.ordinalsOfDeletedClaims().stream()
                .map(ordinal -> Names.claim(seen.intent().name(), ordinal))
                .collect(Collectors.joining(", "));
        String volumes = deleted.isEmpty()
                ? " but keeps all volumes. "
                : ". It stops all pods, so it does not read the volumes of these deleted claims, and Kubernetes deletes them"
                        + " unless their reclaim policy is Retain: " + deleted + ". ";
        return "recover the cluster, which can lose writes" + volumes
                + (withSurvivor ? "Replace POD with the pod whose data you want to keep, and run: " : "Run: ")
                + recoveryCommand(seen.memory(), withSurvivor);
    }

    private String recoveryCommand(Memory known, boolean withSurvivor) {
        return command(
                patch("""
    {"recovery":{"acknowledgeDataLoss":"%s","configEpoch":"%s",%s"requestedAt":"'$(date -u +%%FT%%TZ)'"}}\
    """.formatted(known.clusterId(), known.epoch(), withSurvivor ? "\"survivor\":\"POD\"," : "")));
    }
}
