package dev.paxoskv.node.tools.follow;

import dev.paxoskv.client.internal.retry.RetryPolicy;
import dev.paxoskv.etcd.ApplyRevisionsRequest;
import dev.paxoskv.etcd.FollowStatus;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.KeyValue;
import dev.paxoskv.etcd.MaintenanceGrpc;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.etcd.RangeResponse;
import dev.paxoskv.etcd.StatusRequest;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * Finds out whether {@code --source} is the etcd of the restored snapshot, which contains no cluster id. Then the cluster records
 * the id. Until then, a failure may be a mistyped address, and so leaves the copy usable.
 */
public final class FirstContact {
    private static final int SAMPLED_KEYS = 100;
    private static final Pattern TOO_OLD = Pattern.compile("3\\.[0-4]\\..*");

    private static final Duration RETRY = Duration.ofMillis(250);

    private FirstContact() {}

    /** Wrong options end the command, but a node that is just starting does not. */
    public static Source await(Store etcd, Target target, Duration timeout) {
        return RetryPolicy.fixed(RETRY)
                .withTimeLimit(timeout)
                .call(() -> reach(etcd, target), StoreFailure.class, StoreFailure::isTransient);
    }

    private static Source reach(Store etcd, Target target) {
        Source source = with(etcd, target);
        if (Stage.of(target.usableStatus()).isFollowing()) {
            var _ = source.revision();
        }
        return source;
    }

    /** Returns the etcd whose id the cluster has recorded, without a request to it. */
    public static Source recorded(Store etcd, Target target) {
        return new Source(
                etcd,
                target.status().getSourceClusterId(),
                target.store().header().getClusterId());
    }

    public static Source with(Store etcd, Target target) {
        FollowStatus status = target.status();
        long ownId = target.store().header().getClusterId();
        if (status.getSourceClusterId() != 0) {
            return new Source(etcd, status.getSourceClusterId(), ownId);
        }
        String version = etcd.call(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance())
                .getVersion();
        require(!TOO_OLD.matcher(version).matches(), "is etcd " + version + ", and following needs 3.5 or newer");
        Source source = new Source(etcd, etcd.header().getClusterId(), ownId);
        long revision = status.getRevision();
        require(
                source.clusterId() != ownId,
                "has the id of this cluster. Name etcd, and never restore with its cluster id");
        require(
                source.revision() >= revision,
                "has not reached revision " + revision + ", so the snapshot is of another etcd");
        require(
                !source.hasCompacted(revision),
                "has compacted revision " + revision
                        + " of the snapshot. Restore a new one, and follow before etcd's next compaction");
        require(
                sample(etcd, revision).equals(sample(target.store(), revision)),
                "has other keys at revision " + revision + ", so the snapshot is of another etcd");
        target.apply(
                Stage.of(status), source, ApplyRevisionsRequest.newBuilder().setExpectedRevision(revision));
        return source;
    }

    private static RangeResponse sample(Store store, long revision) {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(Store.ZERO)
                .setRangeEnd(Store.ZERO)
                .setRevision(revision)
                .setLimit(SAMPLED_KEYS)
                .setKeysOnly(true)
                .build();
        RangeResponse.Builder answer =
                store.call(KVGrpc.getRangeMethod(), request).toBuilder().clearHeader();
        answer.getKvsBuilderList().forEach(KeyValue.Builder::clearLease); // without values, not every version sends it
        return answer.build();
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new FollowException(Kind.FAILED, "--source " + otherwise);
        }
    }
}
