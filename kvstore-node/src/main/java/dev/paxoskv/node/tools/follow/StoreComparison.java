package dev.paxoskv.node.tools.follow;

import dev.paxoskv.etcd.ResponseHeader;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import dev.paxoskv.node.tools.follow.KeyComparison.Pace;
import dev.paxoskv.node.tools.follow.KeyComparison.Pages;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The result of comparing two whole stores.
 *
 * @param revision the revision at which the keys were compared
 * @param keys null if a store has compacted that revision, and the stores differ anyway
 * @param differences a line for each of the first differences of any kind
 */
public record StoreComparison(long revision, KeyComparison.@Nullable Result keys, List<String> differences) {
    /**
     * Compares revisions, keys, leases, users and roles, or with {@code at} only the keys at that revision. Keys of the source's v2
     * API are a difference in both cases, unless {@code skipsV2}.
     */
    public static StoreComparison of(
            Store source, Store target, @Nullable Long at, boolean skipsV2, Consumer<String> warnings)
            throws InterruptedException {
        ResponseHeader theirs = source.header();
        ResponseHeader ours = target.header();
        if (theirs.getClusterId() == ours.getClusterId()) {
            throw new FollowException(
                    Kind.FAILED,
                    "--source and --endpoints reach the same cluster; give the addresses of members, not of a proxy");
        }
        long common = Math.min(theirs.getRevision(), ours.getRevision());
        long revision = at == null ? common : Math.min(at, common);
        Mismatches found = new Mismatches();
        if (at == null ? theirs.getRevision() != ours.getRevision() : at > common) {
            found.add("revision: " + Mismatches.both(theirs.getRevision(), ours.getRevision()));
        }
        if (at == null) { // before the keys, during which leases may expire
            Unversioned.read(source).compareWith(Unversioned.read(target), found);
        }
        List<String> differences = new ArrayList<>(found.lines());
        if (!skipsV2) {
            V2Api v2 = V2Api.at(source.members(), source.access().timeout());
            switch (v2.use()) {
                case CERTAIN -> differences.add(v2.text());
                case UNKNOWN ->
                    throw new FollowException(Kind.FAILED, v2.text() + ". To compare the rest, add --skip-v2");
                case POSSIBLE, NONE -> v2.warning().ifPresent(warnings);
            }
        }
        try {
            KeyComparison.Result keys = KeyComparison.run(Pages.of(source), Pages.of(target), revision, Pace.NONE);
            differences.addAll(keys.differences());
            return new StoreComparison(revision, keys, differences);
        } catch (StoreFailure failure) {
            if (!failure.isCompacted() || differences.isEmpty()) {
                throw failure;
            }
            return new StoreComparison(revision, null, differences);
        }
    }
}
