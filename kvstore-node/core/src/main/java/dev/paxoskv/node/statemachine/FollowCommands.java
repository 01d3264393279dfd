package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.FollowOperation;
import dev.paxoskv.node.statemachine.command.FollowOperation.ApplyRevisions;
import dev.paxoskv.node.statemachine.command.FollowOperation.Change;
import dev.paxoskv.node.statemachine.command.FollowOperation.Deleted;
import dev.paxoskv.node.statemachine.command.FollowOperation.Evidence;
import dev.paxoskv.node.statemachine.command.FollowOperation.ReplaceUsers;
import dev.paxoskv.node.statemachine.command.FollowOperation.Report;
import dev.paxoskv.node.statemachine.command.FollowOperation.SetFollowState;
import dev.paxoskv.node.statemachine.command.FollowOperation.Written;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.StateHash;
import dev.paxoskv.node.statemachine.store.StateStore;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Keeps the {@link FollowState}, and executes the commands of a follower. Only the applier calls it. */
final class FollowCommands {
    private final StateStore store;
    private final Revisions revisions;
    private final LeaseTable leases;
    private final AuthTable auth;
    private final StateHash chain;
    private FollowState state = FollowState.NEVER;

    FollowCommands(StateStore store, Revisions revisions, LeaseTable leases, AuthTable auth, StateHash chain) {
        this.store = store;
        this.revisions = revisions;
        this.leases = leases;
        this.auth = auth;
        this.chain = chain;
    }

    FollowState state() {
        return state;
    }

    void restore(FollowState stored) {
        state = stored;
    }

    /** Returns why an operation must wait until the cluster is live; null if it need not. */
    @Nullable ErrorCode check(Operation operation) {
        if (state.isLive() || !changesTheCopy(operation)) {
            return null;
        }
        return state.rejection();
    }

    private static boolean changesTheCopy(Operation operation) {
        return switch (operation) {
            case Operation.OnBehalf behalf -> changesTheCopy(behalf.operation());
            case Operation.OpenClientSession _, Operation.SessionWrite _ -> true;
            case Operation.Txn txn -> !txn.isReadOnly();
            case Operation.Range _, Operation.Compact _, Operation.KeepLeases _, Operation.LeaseTime _ -> false;
            case Operation.OpenSession _, Operation.AddTokenKey _, FollowOperation _ -> false;
            case Operation.QuotaOperation _, Operation.ClassOperation _ -> false;
            case Operation.Put _, Operation.DeleteRange _, Operation.TokenWrite _, Operation.SetFence _ -> true;
            case Operation.GrantLease _, Operation.RevokeLease _, Operation.AuthOperation _ -> true;
        };
    }

    /** Executes a command. Returns why it failed, and changes nothing then; null if it succeeded. */
    @Nullable ErrorCode execute(FollowOperation operation, int featureLevel) {
        boolean wasLive = state.isLive();
        if (wasLive && !(operation instanceof Evidence && state.cutover().holdsLeases())) {
            return ErrorCode.NOT_FOLLOWING;
        }
        FollowState next = switch (operation) {
            case SetFollowState step -> state.after(step, revisions.current(), featureLevel);
            case Evidence seen -> state.after(seen);
            case ApplyRevisions copy -> state.after(copy, revisions.current(), featureLevel);
            case ReplaceUsers users -> state.isCopying() && users.source() == state.source() ? state : null;
            case Report report -> state.with(report);
        };
        if (next == null) {
            return ErrorCode.FOLLOW_CONFLICT;
        }
        if (operation instanceof ReplaceUsers users) {
            return replace(users);
        }
        ErrorCode error = operation instanceof ApplyRevisions copy ? apply(copy) : null;
        if (error == null && !next.equals(state)) {
            state = next;
            chain.add(FollowStateCodec.encode(next).toBytes());
            if (next.isLive() && !wasLive) {
                takeOverLeases();
            }
        }
        return error;
    }

    private @Nullable ErrorCode replace(ReplaceUsers users) {
        ErrorCode error = auth.replace(users);
        if (error == null) {
            chain.add(AuthTableCodec.encode(auth.state(), new BinaryWriter()).toBytes());
        }
        return error;
    }

    private void takeOverLeases() {
        leases.outdateMeasuredTimes(); // no lease has a deadline yet, so each TTL starts after this command
        if (state.cutover().holdsLeases()) {
            leases.holdAll();
        }
    }

    /** Runs whenever lease time passes, so it also covers the restored snapshot of a cluster that held leases. */
    void releaseLeases() {
        if (!state.cutover().holdsLeases()) {
            leases.releaseHeld();
        }
    }

    private @Nullable ErrorCode apply(ApplyRevisions copy) {
        if (!CopyCheck.passes(copy, store)) {
            return ErrorCode.COPY_DIFFERS;
        }
        Map<Long, Long> ttls = grants(copy);
        long added =
                ttls.keySet().stream().filter(id -> leases.find(id) == null).count();
        if (leases.size() + added > LeaseTable.MAX_LEASES) {
            return ErrorCode.TOO_MANY_LEASES;
        }
        ttls.forEach((id, ttl) -> chain.add(id).add(leases.grant(id, ttl).ttl()));
        for (List<Change> changes : copy.revisions()) {
            changes.forEach(this::change);
            revisions.advance();
        }
        for (long id : copy.endedLeases()) {
            Lease lease = leases.find(id);
            if (lease != null && lease.streamKeys().findFirst().isEmpty()) {
                leases.remove(lease, _ -> {});
                chain.add(id);
            }
        }
        return null;
    }

    /** A key needs its lease even if that has ended in etcd: otherwise only a restart would attach it to a later grant. */
    private Map<Long, Long> grants(ApplyRevisions copy) {
        Map<Long, Long> ttls = new TreeMap<>();
        copy.leases().forEach(lease -> ttls.put(lease.id(), Math.max(LeaseCommands.MIN_TTL, lease.ttl())));
        for (Change change : copy.changes()) {
            if (change instanceof Written put && put.lease() != 0 && leases.find(put.lease()) == null) {
                ttls.putIfAbsent(put.lease(), LeaseCommands.MIN_TTL);
            }
        }
        return ttls;
    }

    /** Quotas count these changes, but reject none, because etcd has accepted them. */
    private void change(Change change) {
        switch (change) {
            case Written put ->
                revisions.put(
                        put.key(),
                        store.info(put.key()),
                        put.value(),
                        put.lease(),
                        put.createRevision(),
                        put.version());
            case Deleted delete -> delete(delete);
        }
    }

    private void delete(Deleted delete) {
        KeyRange range = KeyRange.of(delete.key(), delete.rangeEnd());
        VersionCursor keys = store.range(range.from(), range.to());
        while (keys.next()) {
            if (delete.selects(keys.info().lease())) {
                revisions.delete(keys.key());
            }
        }
    }
}
