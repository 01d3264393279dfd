package dev.paxoskv.node.tools.follow;

import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.etcd.ResponseHeader;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import dev.paxoskv.node.tools.etcd.StoreMember;
import io.grpc.Status;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Compares all keys of the two stores, each time at another pair of members. Used by one thread. */
public final class Comparisons {
    private final Source source;
    private final Target target;
    private final Consumer<String> log;
    private int round;

    Comparisons(Source source, Target target, Consumer<String> log) {
        this.source = source;
        this.target = target;
        this.log = log;
    }

    /** Gives up the copy and fails, if etcd lacks its last revision, or has other keys at that revision. */
    public static void requireAllInEtcd(Source source, Target target, Consumer<String> log) {
        long copied = target.usableStatus().getRevision();
        target.requireNotAhead(copied, source.revision());
        if (!source.hasCompacted(copied)) {
            var _ = new Comparisons(source, target, log).next(KeyComparison.Pace.NONE);
        }
    }

    /** Compares at the cluster's revision, and returns that. A difference makes the copy unusable. */
    long next(KeyComparison.Pace pace) {
        round++;
        long revision = target.status().getRevision();
        StoreMember theirs = choose(source.store());
        StoreMember ours = choose(target.store());
        source.identify(theirs, header(theirs));
        try {
            KeyComparison.Result result =
                    KeyComparison.run(KeyComparison.Pages.of(theirs), KeyComparison.Pages.of(ours), revision, pace);
            if (!result.isEqual()) {
                source.identify(theirs, header(theirs)); // the address may lead elsewhere by now
                throw target.giveUp(
                        ours.address() + " differs from " + theirs.address() + " at revision " + revision,
                        result.differences());
            }
            log.accept("all " + result.keys() + " keys are equal at revision " + revision);
            return revision;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw theirs.failure(Status.CANCELLED);
        }
    }

    private static ResponseHeader header(StoreMember member) {
        RangeRequest read =
                RangeRequest.newBuilder().setKey(Store.ZERO).setCountOnly(true).build();
        return member.call(KVGrpc.getRangeMethod(), read).getHeader();
    }

    /** Returns the member of this round, or another one if it cannot serve. */
    private StoreMember choose(Store store) {
        UnaryOperator<StoreMember> serving = member -> {
            var _ = header(member);
            return member;
        };
        try {
            return serving.apply(store.members().get(round % store.members().size()));
        } catch (StoreFailure _) {
            return store.atAnyMember(serving);
        }
    }
}
