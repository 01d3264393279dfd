package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.FollowOperation;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.SetFence;
import dev.paxoskv.node.statemachine.store.StateHash;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the data unchanged while an administrator moves it to another store. Leases neither expire nor can be renewed, because
 * the other store may own them already. Only the applier calls it.
 */
final class Fence {
    private final LeaseTable leases;
    private final StateHash chain;
    private long id;

    Fence(LeaseTable leases, StateHash chain) {
        this.leases = leases;
        this.chain = chain;
    }

    /** The {@link SetFence#id()}; 0 without a fence. */
    long id() {
        return id;
    }

    boolean isSet() {
        return id != 0;
    }

    void restore(long stored) {
        id = stored;
    }

    /** Returns the error of an operation that the fence stops; else null. */
    @Nullable ErrorCode check(Operation operation) {
        return isSet() && stops(operation) ? ErrorCode.FENCED : null;
    }

    private static boolean stops(Operation operation) {
        return switch (operation) {
            case Operation.OnBehalf behalf -> stops(behalf.operation());
            case Operation.OpenClientSession _, Operation.SessionWrite _ -> true;
            case Operation.Txn txn -> !txn.isReadOnly();
            case Operation.Range _, Operation.LeaseTime _, SetFence _ -> false;
            case Operation.OpenSession _, Operation.AddTokenKey _ -> false; // for restarts and logins
            case FollowOperation _ -> false; // only a live cluster has a fence, and it copies nothing
            case Operation.Put _, Operation.DeleteRange _, Operation.TokenWrite _, Operation.Compact _ -> true;
            case Operation.GrantLease _, Operation.RevokeLease _, Operation.KeepLeases _ -> true;
            case Operation.AuthOperation _, Operation.QuotaOperation _, Operation.ClassOperation _ -> true;
        };
    }

    /** Executes a command. Returns why it failed, and changes nothing then; null if it succeeded. */
    @Nullable ErrorCode execute(SetFence change) {
        if (isSet() && change.id() != id) {
            return change.on() ? ErrorCode.INVALID_FENCE : null;
        }
        if (change.on() == isSet()) {
            return null;
        }
        id = change.on() ? change.id() : 0;
        chain.add(id);
        if (change.on()) {
            // Removes the deadlines here and not at the end, so that a restored snapshot has whole TTLs too.
            leases.all().stream().forEachOrdered(leases::renew);
        } else {
            leases.outdateMeasuredTimes(); // each TTL starts after this command
        }
        return null;
    }
}
