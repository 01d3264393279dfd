package dev.paxoskv.node.statemachine.command;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.command.FollowOperation.Evidence;
import dev.paxoskv.node.statemachine.command.FollowOperation.ReplaceUsers;
import dev.paxoskv.node.statemachine.command.Operation.AuthOperation;
import dev.paxoskv.node.statemachine.command.Operation.ClassOperation;
import dev.paxoskv.node.statemachine.command.Operation.LeaseOperation;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Operation.OpenClientSession;
import dev.paxoskv.node.statemachine.command.Operation.QuotaOperation;
import dev.paxoskv.node.statemachine.command.Operation.SessionWrite;
import dev.paxoskv.node.statemachine.command.Operation.SetFence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The feature level that each operation needs. A node checks it before it proposes a command, and the state machine when it
 * applies one. The error can become a kept reply, so the rows of a released level never change.
 */
public final class FeatureGate {
    private record Row(Class<? extends Operation> operation, FeatureLevel level, ErrorCode error) {}

    /** The first row that rejects an operation gives the error. */
    private static final List<Row> TABLE = List.of(
            new Row(OpenClientSession.class, FeatureLevel.CLIENT_SESSIONS, ErrorCode.SESSIONS_UNAVAILABLE),
            // no session can be open, and no cluster can follow, below these two levels
            new Row(SessionWrite.class, FeatureLevel.CLIENT_SESSIONS, ErrorCode.SESSION_ENDED),
            new Row(FollowOperation.class, FeatureLevel.FOLLOW, ErrorCode.NOT_FOLLOWING),
            new Row(SetFence.class, FeatureLevel.MIGRATION, ErrorCode.FENCE_UNAVAILABLE),
            new Row(ReplaceUsers.class, FeatureLevel.MIGRATION, ErrorCode.COPIED_USERS_UNAVAILABLE),
            new Row(Evidence.class, FeatureLevel.MIGRATION, ErrorCode.EVIDENCE_UNAVAILABLE),
            new Row(ClassOperation.class, FeatureLevel.CLASSES, ErrorCode.CLASSES_UNAVAILABLE),
            new Row(QuotaOperation.class, FeatureLevel.QUOTA, ErrorCode.QUOTAS_UNAVAILABLE),
            new Row(AuthOperation.class, FeatureLevel.AUTH, ErrorCode.AUTH_UNAVAILABLE),
            new Row(OnBehalf.class, FeatureLevel.AUTH, ErrorCode.AUTH_UNAVAILABLE),
            new Row(LeaseOperation.class, FeatureLevel.LEASES, ErrorCode.LEASES_UNAVAILABLE));

    private static final FeatureLevel NEWEST = FeatureLevel.newest();

    private FeatureGate() {}

    /** Returns the error of an operation at a feature level of the cluster; null if that level has the operation. */
    public static @Nullable ErrorCode check(Operation operation, int level) {
        if (NEWEST.isIn(level)) {
            return null;
        }
        Operation inner = operation instanceof OnBehalf(Principal _, Operation wrapped) ? wrapped : operation;
        for (Row row : TABLE) {
            if (!row.level.isIn(level) && (row.operation.isInstance(operation) || row.operation.isInstance(inner))) {
                return row.error;
            }
        }
        return null;
    }

    /** Returns the error of a request above the default size; null if the level has such requests. */
    public static @Nullable ErrorCode checkLarge(int level) {
        return FeatureLevel.LARGE_REQUESTS.isIn(level) ? null : ErrorCode.LARGE_REQUESTS_UNAVAILABLE;
    }
}
