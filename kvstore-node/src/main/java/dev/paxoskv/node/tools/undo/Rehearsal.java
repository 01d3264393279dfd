package dev.paxoskv.node.tools.undo;

import dev.paxoskv.node.platform.input.Visible;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.tools.rest.OperationFailure;
import dev.paxoskv.node.undo.Batches;
import dev.paxoskv.node.undo.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets the cluster check the permissions and the sizes of all steps of a plan, with transactions whose condition never holds.
 * So the rules are those of the real writes.
 */
public final class Rehearsal implements Batches.Store, Batches.Listener {
    /** Smaller values are left out. No value is sent, because the user has not yet agreed, and the log would keep it. */
    private static final int LARGE_VALUE = 16 << 10;

    private final ClusterKeys cluster;

    private Rehearsal(ClusterKeys cluster) {
        this.cluster = cluster;
    }

    /** Fails if the cluster would reject a step. */
    public static void check(ClusterKeys cluster, Path file) throws IOException {
        Rehearsal rehearsal = new Rehearsal(cluster);
        Batches batches = new Batches(rehearsal, rehearsal);
        try (PlanFile plan = PlanFile.open(file)) {
            plan.forEach(step -> batches.add(blank(step)));
            batches.flush();
        } catch (OperationFailure failure) {
            throw new OperationFailure(failure.kind(), "nothing was changed: " + failure.getMessage());
        }
    }

    private static Step blank(Step step) {
        byte[] value = step.value();
        byte[] blank = value == null ? null : new byte[value.length < LARGE_VALUE ? 0 : value.length];
        return new Step(step.key(), blank, step.seenRevision(), step.grows());
    }

    @Override
    public boolean write(List<Step> steps) {
        cluster.rehearse(steps);
        return true;
    }

    @Override
    public @Nullable KeyValue read(byte[] key) {
        return cluster.read(key);
    }

    @Override
    public void reverted(int keys) {}

    @Override
    public void left(byte[] key, Batches.Reason reason) {
        throw new OperationFailure(
                OperationFailure.Kind.FAILED,
                "the value of \"" + Visible.stored(key) + "\" is too large for this cluster; shorten it, or raise"
                        + " the setting max-request-bytes");
    }
}
