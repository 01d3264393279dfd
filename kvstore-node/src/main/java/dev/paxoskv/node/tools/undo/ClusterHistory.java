package dev.paxoskv.node.tools.undo;

import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.platform.input.RevisionRange;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.tools.undo.ClusterKeys.NoHistoryException;
import dev.paxoskv.node.tools.undo.PastSource.Provenance;
import dev.paxoskv.node.tools.undo.kubernetes.Deletions;
import dev.paxoskv.node.undo.Difference;
import dev.paxoskv.node.undo.Origin;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The store of the cluster and its undo history, as a source of old values. */
record ClusterHistory(ClusterKeys cluster) implements PastSource {

    @Override
    public PastState at(@Nullable PointInTime point) {
        return state(revisionAt(point), "");
    }

    @Override
    public PastState beforeDeletion(BringBack goal) {
        Deletions deletions = new Deletions(goal.target());
        cluster.versionsOf(goal.target().key(), each -> {
            if (!each.erased()) {
                deletions.changed(
                        each.modRevision(), each.deleted() ? null : each.value().toByteArray());
            }
        });
        long revision = deletions.lastGoodRevision().orElseThrow(() -> new NoHistoryException("no deletion", null));
        return state(revision, BringBack.BEFORE_DELETION);
    }

    @Override
    public Provenance compare(KeyGoal goal, Consumer<Difference> receiver) {
        RevisionRange revisions = goal.revisions();
        long older = cluster.compare(
                        goal.keys(),
                        revisions == null ? Objects.requireNonNull(goal.point()).text() : null,
                        revisions,
                        receiver)
                .fromRevision();
        return provenance(revisions == null ? older : revisions.first(), "");
    }

    private long revisionAt(@Nullable PointInTime point) {
        return cluster.revisionAt(Objects.requireNonNull(point, "a snapshot always has its own point"));
    }

    private PastState state(long revision, String remark) {
        Set<byte[]> erased = new TreeSet<>(Keys.ORDER);
        return new PastState(provenance(revision, remark), cluster.stateAt(revision, erased::add), erased, () -> {});
    }

    private Provenance provenance(long revision, String remark) {
        Origin origin = cluster.originOf(revision);
        return new Provenance(revision, origin.millis(), origin.author(), true, remark);
    }
}
