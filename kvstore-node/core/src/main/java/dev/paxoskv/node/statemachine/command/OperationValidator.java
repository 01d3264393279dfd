package dev.paxoskv.node.statemachine.command;

import dev.paxoskv.node.statemachine.command.FollowOperation.ApplyRevisions;
import dev.paxoskv.node.statemachine.command.FollowOperation.Change;
import dev.paxoskv.node.statemachine.command.FollowOperation.Deleted;
import dev.paxoskv.node.statemachine.command.FollowOperation.Evidence;
import dev.paxoskv.node.statemachine.command.FollowOperation.ReplaceUsers;
import dev.paxoskv.node.statemachine.command.FollowOperation.Report;
import dev.paxoskv.node.statemachine.command.FollowOperation.SetFollowState;
import dev.paxoskv.node.statemachine.command.FollowOperation.Written;
import dev.paxoskv.node.statemachine.command.Operation.AddRole;
import dev.paxoskv.node.statemachine.command.Operation.AddTokenKey;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.AuthOperation;
import dev.paxoskv.node.statemachine.command.Operation.ChangePassword;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRole;
import dev.paxoskv.node.statemachine.command.Operation.DeleteUser;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.GrantPermission;
import dev.paxoskv.node.statemachine.command.Operation.GrantRole;
import dev.paxoskv.node.statemachine.command.Operation.LeaseOperation;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Operation.OpenClientSession;
import dev.paxoskv.node.statemachine.command.Operation.OpenSession;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.QuotaOperation;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.RemoveClass;
import dev.paxoskv.node.statemachine.command.Operation.RemoveQuota;
import dev.paxoskv.node.statemachine.command.Operation.RevokePermission;
import dev.paxoskv.node.statemachine.command.Operation.RevokeRole;
import dev.paxoskv.node.statemachine.command.Operation.SessionWrite;
import dev.paxoskv.node.statemachine.command.Operation.SetClass;
import dev.paxoskv.node.statemachine.command.Operation.SetFence;
import dev.paxoskv.node.statemachine.command.Operation.SetQuota;
import dev.paxoskv.node.statemachine.command.Operation.SwitchAuth;
import dev.paxoskv.node.statemachine.command.Operation.TokenWrite;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Validates requests without reading the state. The state machine validates every command itself. A node that validates
 * first keeps commands out of the log that are certain to fail.
 */
public final class OperationValidator {

    /** The longest life of a lease, in seconds; etcd's. */
    public static final long MAX_TTL = 9_000_000_000L;

    /** Characters of the name of a user or role; bytes of a hash or public key. */
    private static final int MAX_NAME = 1024;

    /** Bytes of a key in a permission, and of the prefix of a quota. */
    private static final int MAX_GRANTED_KEY = 4096;

    private OperationValidator() {}

    /** Returns the error of an operation; null if it is valid. */
    public static @Nullable ErrorCode check(Operation operation, Limits limits) {
        return switch (operation) {
            case Put put -> checkSizes(checkForm(put), put.key(), put.value(), limits);
            case TokenWrite write -> checkSizes(checkKey(write.key()), write.key(), write.value(), limits);
            case DeleteRange delete -> checkKey(delete.key());
            case Range range -> checkKey(range.key());
            case Txn txn -> checkTxn(txn, limits);
            case GrantLease grant -> grant.ttl() > MAX_TTL ? ErrorCode.LEASE_TTL_TOO_LARGE : null;
            case OnBehalf(Principal _, Operation inner) -> check(inner, limits);
            case OpenClientSession open -> check(open.lease(), limits);
            case SessionWrite attempt -> checkAttempt(attempt, limits);
            case AuthOperation auth -> checkNames(auth);
            case QuotaOperation quota -> check(quota);
            case SetClass(RequestClass rule) -> rule.problem() == null ? null : ErrorCode.INVALID_CLASS;
            case SetFence fence -> fence.id() == 0 ? ErrorCode.INVALID_FENCE : null;
            case RemoveClass(String name) -> isShort(name) ? null : ErrorCode.CLASS_NOT_FOUND;
            case ReplaceUsers copy ->
                malformedIf(copy.source() == 0
                        || copy.version().revision() < 1
                        || copy.users().containsKey(""));
            case Evidence seen -> malformedIf(!seen.survey().fits());
            case ApplyRevisions copy -> checkCopy(copy, limits);
            case Report report ->
                malformedIf((report.sourceRevision()
                                | report.lagMillis()
                                | report.comparedRevision()
                                | report.sourceCompacted())
                        < 0);
            case Compact _, OpenSession _, LeaseOperation _, SetFollowState _ -> null;
        };
    }

    private static @Nullable ErrorCode check(QuotaOperation operation) {
        if (operation.prefix().length > MAX_GRANTED_KEY) {
            return ErrorCode.REQUEST_TOO_LARGE;
        }
        return switch (operation) {
            case SetQuota(byte[] _, long maxKeys, long maxBytes) ->
                maxKeys < 0 || maxBytes < 0 || maxKeys + maxBytes == 0 ? ErrorCode.INVALID_QUOTA : null;
            case RemoveQuota _ -> null;
        };
    }

    private static @Nullable ErrorCode checkAttempt(SessionWrite attempt, Limits limits) {
        if (!attempt.id().isValid()) {
            return ErrorCode.INVALID_REQUEST_ID;
        }
        ErrorCode error = attempt.lease() == null ? null : check(attempt.lease(), limits);
        return error == null ? check(attempt.write(), limits) : error;
    }

    private static @Nullable ErrorCode checkNames(AuthOperation operation) {
        boolean fits = switch (operation) {
            case AddUser add -> isShort(add.name()) && add.password().length <= MAX_NAME;
            case ChangePassword change -> change.password().length <= MAX_NAME;
            case AddRole(String name) -> isShort(name);
            case GrantPermission(String _, Permission permission) ->
                permission.key().length <= MAX_GRANTED_KEY && permission.rangeEnd().length <= MAX_GRANTED_KEY;
            case AddTokenKey(byte[] key) -> key.length <= MAX_NAME;
            case SwitchAuth _, DeleteUser _, GrantRole _, RevokeRole _, DeleteRole _, RevokePermission _ -> true;
        };
        return fits ? null : ErrorCode.REQUEST_TOO_LARGE;
    }

    private static @Nullable ErrorCode checkCopy(ApplyRevisions copy, Limits limits) {
        for (Change change : copy.changes()) {
            ErrorCode error = switch (change) {
                case Written put ->
                    checkSizes(
                            malformedIf(put.key().length == 0 || put.version() < 1 || put.createRevision() < 1),
                            put.key(),
                            put.value(),
                            limits);
                case Deleted delete ->
                    malformedIf(delete.key().length == 0 || (delete.isRange() && delete.count() < 1));
            };
            if (error != null) {
                return error;
            }
        }
        return malformedIf(copy.source() == 0
                || copy.revisions().stream().anyMatch(List::isEmpty)
                || copy.leases().stream()
                        .anyMatch(lease -> lease.id() == 0 || lease.ttl() < 0 || lease.ttl() > MAX_TTL));
    }

    private static @Nullable ErrorCode malformedIf(boolean wrong) {
        return wrong ? ErrorCode.INVALID_FOLLOW_REQUEST : null;
    }

    private static boolean isShort(String name) {
        return name.length() <= MAX_NAME;
    }

    private static @Nullable ErrorCode checkTxn(Txn txn, Limits limits) {
        ErrorCode error = new TxnForm(limits).check(txn);
        if (error == null) {
            error = TxnWrites.check(txn);
        }
        return error == null ? new TxnSize(limits).check(txn) : error;
    }

    private static @Nullable ErrorCode checkKey(byte[] key) {
        return key.length == 0 ? ErrorCode.KEY_NOT_PROVIDED : null;
    }

    private static @Nullable ErrorCode checkForm(Put put) {
        if (put.key().length == 0) {
            return ErrorCode.KEY_NOT_PROVIDED;
        }
        if (put.ignoreValue() && put.value().length != 0) {
            return ErrorCode.VALUE_PROVIDED;
        }
        return put.ignoreLease() && put.lease() != 0 ? ErrorCode.LEASE_PROVIDED : null;
    }

    private static @Nullable ErrorCode checkSizes(
            @Nullable ErrorCode earlier, byte[] key, byte[] value, Limits limits) {
        if (earlier != null) {
            return earlier;
        }
        if (key.length > limits.maxKeyBytes()) {
            return ErrorCode.KEY_TOO_LARGE;
        }
        if (value.length > limits.maxValueBytes()) {
            return ErrorCode.VALUE_TOO_LARGE;
        }
        return (long) key.length + value.length > limits.maxRequestBytes() ? ErrorCode.REQUEST_TOO_LARGE : null;
    }

    /** Checks the numbers of operations, and each operation, in the same order as etcd. */
    private static final class TxnForm {

        private int operationsLeft;
        private final int perList;

        TxnForm(Limits limits) {
            operationsLeft = limits.maxTxnTotalOperations();
            perList = limits.maxTxnOperations();
        }

        @Nullable ErrorCode check(Txn txn) {
            return check(txn, perList, 1);
        }

        private @Nullable ErrorCode check(Txn txn, int allowed, int depth) {
            int largest = Math.max(
                    txn.compare().size(),
                    Math.max(txn.success().size(), txn.failure().size()));
            operationsLeft -=
                    txn.compare().size() + txn.success().size() + txn.failure().size();
            if (largest > allowed || operationsLeft < 0 || depth > Txn.MAX_DEPTH) {
                return ErrorCode.TOO_MANY_OPERATIONS;
            }
            for (Compare compare : txn.compare()) {
                if (compare.key().length == 0) {
                    return ErrorCode.KEY_NOT_PROVIDED;
                }
            }
            ErrorCode error = checkAll(txn.success(), allowed - largest, depth);
            return error == null ? checkAll(txn.failure(), allowed - largest, depth) : error;
        }

        private @Nullable ErrorCode checkAll(List<TxnOperation> operations, int allowedInside, int depth) {
            for (TxnOperation operation : operations) {
                ErrorCode error = switch (operation) {
                    case Put put -> checkForm(put);
                    case DeleteRange delete -> checkKey(delete.key());
                    case Range range -> checkKey(range.key());
                    case Txn inner -> check(inner, allowedInside, depth + 1);
                };
                if (error != null) {
                    return error;
                }
            }
            return null;
        }
    }

    /** The total size of keys and values. */
    private static final class TxnSize {

        private final Limits limits;
        private long bytesLeft;

        TxnSize(Limits limits) {
            this.limits = limits;
            bytesLeft = limits.maxRequestBytes();
        }

        @Nullable ErrorCode check(Txn txn) {
            for (Compare compare : txn.compare()) {
                bytesLeft -= (long) compare.key().length + compare.rangeEnd().length + compare.value().length;
            }
            ErrorCode error = checkAll(txn.success());
            if (error == null) {
                error = checkAll(txn.failure());
            }
            return error == null && bytesLeft < 0 ? ErrorCode.REQUEST_TOO_LARGE : error;
        }

        private @Nullable ErrorCode checkAll(List<TxnOperation> operations) {
            for (TxnOperation operation : operations) {
                ErrorCode error = switch (operation) {
                    case Put put -> take(put);
                    case DeleteRange delete -> take(delete.key(), delete.rangeEnd());
                    case Range range -> take(range.key(), range.rangeEnd());
                    case Txn inner -> check(inner);
                };
                if (error != null) {
                    return error;
                }
            }
            return null;
        }

        private @Nullable ErrorCode take(Put put) {
            ErrorCode error = checkSizes(null, put.key(), put.value(), limits);
            return error == null ? take(put.key(), put.value()) : error;
        }

        private @Nullable ErrorCode take(byte[] first, byte[] second) {
            bytesLeft -= (long) first.length + second.length;
            return bytesLeft < 0 ? ErrorCode.REQUEST_TOO_LARGE : null;
        }
    }
}
