package dev.paxoskv.node.tools.undo;

import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.statemachine.Author;
import dev.paxoskv.node.tools.undo.ClusterKeys.NoHistoryException;
import dev.paxoskv.node.tools.undo.kubernetes.Deletions;
import dev.paxoskv.node.undo.Difference;
import dev.paxoskv.node.undo.Selection;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The revisions that the cluster has not compacted, as a source of old values. */
record ClusterHistory(ClusterKeys cluster) implements PastSource {

    @Override
    public PastState at(@Nullable PointInTime point) {
        return state(revisionAt(point), "");
    }

    @Override
    public PastState beforeDeletion(BringBack goal) {
        Deletions deletions = new Deletions(goal.target());
        cluster.versionsOf(
                goal.target().key(),
                each -> deletions.changed(
                        each.modRevision(), each.deleted() ? null : each.value().toByteArray()));
        long revision = deletions.lastGoodRevision().orElseThrow(() -> new NoHistoryException("no deletion", null));
        return state(revision, BringBack.BEFORE_DELETION);
    }

    @Override
    public Provenance deletedSince(@Nullable PointInTime point, Selection keys, Consumer<Difference> receiver) {
        Provenance found = provenance(revisionAt(point), Author.UNKNOWN, "");
        var _ = cluster.deletedSince(
                found.revision(), keys, last -> receiver.accept(new Difference(last, null, false)));
        return found;
    }

    @Override
    public Provenance changesOf(long revision, Selection keys, Consumer<Difference> receiver) {
        Provenance found = provenance(revision, cluster.authorOf(revision), "");
        cluster.changesOf(revision, keys, receiver);
        return found;
    }

    private long revisionAt(@Nullable PointInTime point) {
        return cluster.revisionAt(Objects.requireNonNull(point, "a snapshot always has its own point"));
    }

    private PastState state(long revision, String remark) {
        return new PastState(provenance(revision, Author.UNKNOWN, remark), cluster.state(revision), () -> {});
    }

    private Provenance provenance(long revision, Author author, String remark) {
        return new Provenance(revision, cluster.timeOf(revision), author, true, remark);
    }
}
