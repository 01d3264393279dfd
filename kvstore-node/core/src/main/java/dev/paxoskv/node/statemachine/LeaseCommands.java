package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.KeepLeases;
import dev.paxoskv.node.statemachine.command.Operation.LeaseOperation;
import dev.paxoskv.node.statemachine.command.Operation.LeaseTime;
import dev.paxoskv.node.statemachine.command.Operation.RevokeLease;
import dev.paxoskv.node.statemachine.command.ReplayRules;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.Failure;
import dev.paxoskv.node.statemachine.command.Reply.LeaseReply;
import java.util.ArrayList;
import java.util.List;

/** Executes the commands for leases. The constants may only change together with the cluster's feature level. */
final class LeaseCommands {
    /** The shortest life of a lease in seconds: shorter ones are extended to it, as etcd does. */
    static final long MIN_TTL = 2;

    /** The maximum number of leases that expire with one command, so that mass expirations do not delay other commands. */
    private static final int MAX_EXPIRED_LEASES = 100;

    /** After this number of deleted keys, no further lease expires with the same command. */
    private static final int MAX_EXPIRED_KEYS = 1000;

    private final Revisions revisions;
    private final LeaseTable leases;

    LeaseCommands(Revisions revisions, LeaseTable leases) {
        this.revisions = revisions;
        this.leases = leases;
    }

    Reply execute(LeaseOperation operation, int featureLevel) {
        return switch (operation) {
            case GrantLease grant -> grant(grant);
            case RevokeLease(long id) -> revoke(id);
            case KeepLeases(List<Long> ids) -> keep(ids);
            case LeaseTime(long time, long seen) -> {
                if (ReplayRules.ignoresOutdatedLeaseTime(featureLevel)) {
                    leases.advanceUnlessOutdated(time, seen);
                } else {
                    leases.advance(time, seen);
                }
                yield expire();
            }
        };
    }

    private Reply grant(GrantLease grant) {
        if (leases.find(grant.id()) != null) {
            return failure(ErrorCode.LEASE_EXISTS);
        }
        if (leases.size() >= LeaseTable.MAX_LEASES) {
            return failure(ErrorCode.TOO_MANY_LEASES);
        }
        return reply(
                List.of(leases.grant(grant.id(), Math.max(MIN_TTL, grant.ttl())).ttl()));
    }

    private Reply revoke(long id) {
        Lease lease = leases.find(id);
        if (lease == null) {
            return failure(ErrorCode.LEASE_NOT_FOUND);
        }
        end(lease);
        return reply(List.of());
    }

    /** Revokes as many leases as can expire with one command. */
    void revokeSome() {
        leases.all().stream().limit(MAX_EXPIRED_LEASES).toList().forEach(this::end);
    }

    private Reply keep(List<Long> ids) {
        List<Long> ttls = new ArrayList<>(ids.size());
        for (long id : ids) {
            Lease lease = leases.find(id);
            if (lease != null) {
                leases.renew(lease);
            }
            ttls.add(lease == null ? 0 : lease.ttl());
        }
        return reply(ttls);
    }

    private Reply expire() {
        int keys = 0;
        for (int count = 0; count < MAX_EXPIRED_LEASES && keys < MAX_EXPIRED_KEYS; count++) {
            Lease lease = leases.firstExpired();
            if (lease == null) {
                break;
            }
            assert lease.remaining(leases.time()) <= 0 : "lease " + lease.id() + " expires early";
            keys += end(lease);
            leases.countExpired();
        }
        return reply(List.of());
    }

    /** Deletes a lease and its keys, in order and in one revision. Returns the number of keys. */
    private int end(Lease lease) {
        int keys = lease.keyCount();
        leases.remove(lease, revisions::delete);
        revisions.commit();
        return keys;
    }

    private Reply reply(List<Long> ttls) {
        return new LeaseReply(revisions.current(), ttls);
    }

    private Failure failure(ErrorCode code) {
        return new Failure(code, revisions.current());
    }
}
