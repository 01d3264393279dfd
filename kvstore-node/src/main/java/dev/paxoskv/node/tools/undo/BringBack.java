package dev.paxoskv.node.tools.undo;

import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.platform.input.Visible;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.tools.rest.OperationFailure;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import dev.paxoskv.node.tools.undo.Goal.Baseline;
import dev.paxoskv.node.tools.undo.PastSource.Provenance;
import dev.paxoskv.node.tools.undo.kubernetes.NamespaceOrCrd;
import dev.paxoskv.node.tools.undo.kubernetes.Planner;
import dev.paxoskv.node.tools.undo.kubernetes.UndoPlan;
import java.io.IOException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The goal to bring back a deleted namespace or CRD.
 *
 * @param point null for the last revision before the deletion, or the point of a snapshot
 * @param presentSince the create revision of the target as it is now; null if it is missing
 */
public record BringBack(
        NamespaceOrCrd target,
        @Nullable PointInTime point,
        @Nullable Long presentSince) implements Goal<BringBack.Result> {
    static final String BEFORE_DELETION = ", the last one before the deletion began";

    /** The plan names only keys. The receiver of the planning gets their old values. */
    public record Result(UndoPlan plan, Baseline baseline) {}

    /** Refuses a target that is still terminating, before any backup is read. */
    public static BringBack of(NamespaceOrCrd target, @Nullable PointInTime point, ClusterKeys cluster) {
        KeyValue now = cluster.read(target.key());
        if (now != null && target.isTerminating(now.value())) {
            throw target.stillTerminating();
        }
        return new BringBack(target, point, now == null ? null : now.createRevision());
    }

    @Override
    public KeyRange range() {
        return KeyRange.ofPrefix(target.prefix());
    }

    @Override
    public Result planFrom(PastSource source, Planning planning) throws IOException {
        try (PastSource.PastState then = point == null ? source.beforeDeletion(this) : source.at(point)) {
            Provenance found = then.provenance();
            long revision = found.revision();
            UndoPlan plan = Planner.plan(
                    target, revision, then.keys(), planning.cluster.state(), Instant.now(), planning::remember);
            String name = point instanceof PointInTime.Time
                    ? point.describe(revision)
                    : "revision " + revision + found.written();
            then.erased()
                    .forEach(key ->
                            planning.warn("the plan lacks " + Visible.stored(key) + ", whose old value is erased"));
            Baseline baseline = found.baseline(revision, name);
            return new Result(
                    plan,
                    new Baseline(
                            revision,
                            baseline.description(),
                            baseline.isComplete() && then.erased().isEmpty()));
        }
    }

    @Override
    public OperationFailure notInHistory(ClusterKeys cluster, String reason) {
        return notFound("the history, which begins at " + cluster.reach(target.key())
                + ". For an older one, add --archive LOCATION or --snapshot FILE");
    }

    OperationFailure notFound(String where) {
        String problem = "found no state "
                + (point != null ? "for --to " + point.text() : "before a deletion of " + target) + " in " + where;
        return presentSince == null
                ? new OperationFailure(Kind.FAILED, problem + ". Also check the name and --etcd-prefix")
                : new OperationFailure(Kind.CONFLICT, target + " exists, and nothing was changed: " + problem);
    }

    @Override
    public String withoutPoint() {
        return "omit --to, to use the snapshot's own point";
    }
}
