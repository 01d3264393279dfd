package dev.paxoskv.operator.status;

import dev.paxoskv.operator.plan.Memory;
import io.fabric8.kubernetes.api.model.HasMetadata;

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

    /** The arguments that merge JSON into the spec. */
    String patch(String spec) {
        return "patch " + resource.getSingular() + " " + resource.getMetadata().getName()
                + " --type=merge -p '{\"spec\":" + spec + "}'";
    }

    /**
     * The command that requests a recovery. The shell inserts the time, so the text does not change or expire.
     *
     * @param withSurvivor whether the user must name the survivor, in the place of {@code POD}
     */
    String recovery(Memory known, boolean withSurvivor) {
        return command(
                patch("""
    {"recovery":{"acknowledgeDataLoss":"%s","configEpoch":"%s",%s"requestedAt":"'$(date -u +%%FT%%TZ)'"}}\
    """.formatted(known.clusterId(), known.epoch(), withSurvivor ? "\"survivor\":\"POD\"," : "")));
    }
}
