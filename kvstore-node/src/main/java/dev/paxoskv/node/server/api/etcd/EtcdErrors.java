package dev.paxoskv.node.server.api.etcd;

import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.replica.request.StoreException;
import dev.paxoskv.node.server.service.auth.ProtectedAdministrationException;
import dev.paxoskv.node.server.service.lock.LostPlaceException;
import dev.paxoskv.node.server.service.members.AdminException;
import dev.paxoskv.node.server.service.members.MemberChanges;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Outcome;
import dev.paxoskv.node.statemachine.DeniedException;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jboss.logging.Logger;

/** Failures as etcd's clients know them: they tell them apart by the status code and the text, so both are etcd's own. */
public final class EtcdErrors {

    private static final Logger LOG = Logger.getLogger(EtcdErrors.class);

    /** This node does not serve, and the request had no effect. etcd's clients resume their streams after it. */
    public static final Status NOT_SERVING = Status.UNAVAILABLE.withDescription("etcdserver: server stopped");

    /** A limit of this node has rejected the request, which had no effect. */
    public static final Status TOO_MANY = Status.RESOURCE_EXHAUSTED.withDescription("etcdserver: too many requests");

    private EtcdErrors() {}

    /** An error of the store. */
    static StatusRuntimeException of(ErrorCode code) {
        Status status = switch (code.status()) {
            case INVALID_ARGUMENT -> Status.INVALID_ARGUMENT;
            case OUT_OF_RANGE -> Status.OUT_OF_RANGE;
            case NOT_FOUND -> Status.NOT_FOUND;
            case RESOURCE_EXHAUSTED -> Status.RESOURCE_EXHAUSTED;
            case FAILED_PRECONDITION -> Status.FAILED_PRECONDITION;
            case PERMISSION_DENIED -> Status.PERMISSION_DENIED;
            case UNAUTHENTICATED -> Status.UNAUTHENTICATED;
            case UNAVAILABLE -> Status.UNAVAILABLE;
            case UNKNOWN -> Status.UNKNOWN;
        };
        return status.withDescription(code.message()).asRuntimeException();
    }

    /** etcd's locks and elections return their errors, and those of the store, without a status. */
    static StatusRuntimeException withoutStatus(String text) {
        return Status.UNKNOWN.withDescription(text).asRuntimeException();
    }

    /** The same answer, with the errors of etcd's locks and elections. */
    static <T> CompletableFuture<T> ofLock(CompletableFuture<T> answer) {
        return answer.exceptionallyCompose(failure -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            return switch (cause) {
                case StoreException rejected
                when rejected.failure().code().status() != ErrorCode.Status.UNAVAILABLE ->
                    throw Status.UNKNOWN
                            .withDescription(rejected.failure().code().message())
                            .withCause(rejected)
                            .asRuntimeException();
                case LostPlaceException _ -> throw withoutStatus("mutex: session is expired");
                case null, default -> answer;
            };
        });
    }

    static StatusRuntimeException invalid(String text) {
        return Status.INVALID_ARGUMENT.withDescription("etcdserver: " + text).asRuntimeException();
    }

    static StatusRuntimeException serverStopped() {
        return NOT_SERVING.asRuntimeException();
    }

    /** Returns the status for any failure of a request. Its cause, which the client does not see, has the details. */
    static Status statusOf(Throwable failure) {
        return switch (failure) {
            case StatusRuntimeException known -> known.getStatus();
            case RequestException rejected -> statusOf(rejected.kind());
            case DeniedException denied -> of(denied.code()).getStatus().withCause(denied);
            case ProtectedAdministrationException rejected ->
                Status.PERMISSION_DENIED.withDescription(rejected.getMessage());
            case MemberChanges.Rejection rejected -> statusOf(rejected.reason());
            case AdminException rejected -> statusOf(rejected);
            case ReadView.ExpiredException _ -> statusOf(RequestException.Kind.OVERLOADED);
            case StoreException rejected ->
                of(rejected.failure().code()).getStatus().withCause(rejected);
            case DamagedStateException _ -> statusOf(RequestException.Kind.NOT_SERVING);
            // the client has left, for example the queue for a lock
            case CancellationException _ -> Status.CANCELLED;
            case CompletionException wrapped when wrapped.getCause() != null -> statusOf(wrapped.getCause());
            default ->
                Status.INTERNAL
                        .withDescription("internal error; see the log of the node")
                        .withCause(failure);
        };
    }

    /**
     * The failure of a request of which an earlier step may have taken effect. Errors stay if they promise nothing, or tell a
     * contender for a lock that it has lost its place or its rights.
     */
    static Throwable afterEffect(Throwable failure) {
        return switch (statusOf(failure).getCode()) {
            case UNKNOWN, INTERNAL, CANCELLED, UNAUTHENTICATED, PERMISSION_DENIED -> failure;
            default -> new RequestException(RequestException.Kind.UNKNOWN, "a later step of the request failed");
        };
    }

    /** Returns the status of the failure, and logs internal errors. */
    public static Status logged(Throwable failure) {
        Status status = statusOf(failure);
        if (status.getCode() == Status.Code.INTERNAL) {
            LOG.error("A gRPC request failed with an internal error", failure);
        }
        return status;
    }

    private static Status statusOf(RequestException.Kind kind) {
        return switch (kind) {
            case NO_LEADER -> Status.UNAVAILABLE.withDescription("etcdserver: no leader");
            case OVERLOADED -> TOO_MANY;
            case UNKNOWN -> Status.UNAVAILABLE.withDescription("etcdserver: request timed out");
            case NOT_SERVING -> NOT_SERVING;
        };
    }

    private static Status statusOf(ChangeOutcome.Reason reason) {
        return switch (reason) {
            case NOT_LEADER -> Status.UNAVAILABLE.withDescription("etcdserver: no leader");
            case EPOCH_MOVED, BUSY, UNSAFE -> Status.UNAVAILABLE.withDescription("etcdserver: unhealthy cluster");
            case IS_LEADER -> Status.UNAVAILABLE.withDescription("etcdserver: leader changed");
            case TIMED_OUT -> Status.UNAVAILABLE.withDescription("etcdserver: request timed out");
            case NO_SUCH_MEMBER, REMOVED_MEMBER -> Status.NOT_FOUND.withDescription("etcdserver: member not found");
            case ALREADY_MEMBER -> precondition("member ID already exist");
            case NOT_A_LEARNER -> precondition("can only promote a learner member");
            case NOT_A_VOTER -> precondition("can only demote a voting member");
            case NOT_CAUGHT_UP -> precondition("can only promote a learner member which is in sync with leader");
            case LAST_VOTER -> precondition("re-configuration failed due to not enough started members");
            case BAD_TARGET -> precondition("bad leader transferee");
            case TOO_MANY_MEMBERS -> precondition("too many learner members in cluster");
            case FEATURE_LEVEL ->
                precondition("the cluster has not reached the feature level for this change: finish the upgrade of all"
                        + " members, and retry");
        };
    }

    private static Status precondition(String text) {
        return Status.FAILED_PRECONDITION.withDescription("etcdserver: " + text);
    }

    private static Status statusOf(AdminException rejected) {
        Status status = switch (rejected.kind()) {
            case INVALID -> Status.INVALID_ARGUMENT;
            case NODE_UNREACHABLE -> Status.UNAVAILABLE;
            case NODE_MISMATCH, QUORUM_AT_RISK -> Status.FAILED_PRECONDITION;
        };
        return status.withDescription("etcdserver: " + rejected.getMessage());
    }

    /** Returns the outcome that the metrics record for a failed request. */
    static Outcome outcomeOf(Throwable failure) {
        return switch (failure) {
            case StatusRuntimeException _, StoreException _, DeniedException _, ProtectedAdministrationException _ ->
                Outcome.REJECTED;
            case DamagedStateException _ -> Outcome.UNAVAILABLE;
            case CancellationException _ -> Outcome.CANCELED;
            case MemberChanges.Rejection rejected -> rejection(statusOf(rejected.reason()));
            case AdminException rejected -> rejection(statusOf(rejected));
            case RequestException rejected ->
                rejected.kind().mayHaveTakenEffect() ? Outcome.UNKNOWN : Outcome.UNAVAILABLE;
            case CompletionException wrapped when wrapped.getCause() != null -> outcomeOf(wrapped.getCause());
            default -> Outcome.FAILED;
        };
    }

    private static Outcome rejection(Status status) {
        return status.getCode() == Status.Code.UNAVAILABLE ? Outcome.UNAVAILABLE : Outcome.REJECTED;
    }
}
