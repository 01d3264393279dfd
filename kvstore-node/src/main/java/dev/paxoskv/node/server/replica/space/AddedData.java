package dev.paxoskv.node.server.replica.space;

import dev.paxoskv.node.statemachine.command.FollowOperation;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.Principal;
import java.util.List;

/** Determines which operations may add data; these are rejected when no quorum has space. */
public final class AddedData {
    private AddedData() {}

    /** Whether the operation can store a key, a value or a lease, in any of its branches. */
    public static boolean isIn(Operation operation) {
        return switch (operation) {
            case Operation.Put _, Operation.GrantLease _ -> true;
            case Operation.TokenWrite write -> write.value().length > 0;
            case Operation.Txn txn -> isInAny(txn.success()) || isInAny(txn.failure());
            case Operation.DeleteRange _, Operation.Range _, Operation.Compact _ -> false;
            case Operation.OnBehalf(Principal _, Operation inner) -> isIn(inner);
            case Operation.SessionWrite attempt -> isIn(attempt.write());
            case Operation.OpenClientSession _ -> false; // its table is limited, and a client needs it to delete keys
            case FollowOperation.ApplyRevisions copy ->
                !copy.leases().isEmpty() || copy.changes().stream().anyMatch(FollowOperation.Written.class::isInstance);
            case FollowOperation.SetFollowState _,
                    FollowOperation.Evidence _,
                    FollowOperation.Report _,
                    FollowOperation.ReplaceUsers _ -> false;
            case Operation.OpenSession _, Operation.LeaseOperation _, Operation.SetFence _ -> false;
            case Operation.AuthOperation _, Operation.QuotaOperation _, Operation.ClassOperation _ -> false;
        };
    }

    private static boolean isInAny(List<TxnOperation> branch) {
        return branch.stream().anyMatch(AddedData::isIn);
    }
}
