package dev.paxoskv.node.server.api.rest.request;

import dev.paxoskv.client.internal.wire.ProblemDetails;
import dev.paxoskv.client.internal.wire.ProblemDetails.Leader;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.replica.request.StoreException;
import dev.paxoskv.node.server.service.Denials;
import dev.paxoskv.node.server.service.TimeException;
import dev.paxoskv.node.server.service.auth.ProtectedAdministrationException;
import dev.paxoskv.node.server.service.lock.LostPlaceException;
import dev.paxoskv.node.server.service.members.AdminException;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Outcome;
import dev.paxoskv.node.server.undo.TooManyErasuresException;
import dev.paxoskv.node.statemachine.DeniedException;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Denial;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Why a request failed, as RFC 9457 problem details.
 *
 * @param status the HTTP status; each code has one status
 * @param code the error code, for programs
 * @param detail what failed and what to do, for people
 * @param effect whether the request may have taken effect
 */
public record Problem(int status, String code, String detail, Effect effect) {
    private static final String MORE_HISTORY =
            ". Reads and watches reach as far as compaction.retention (5m by default), compaction.max-revisions and the"
                    + " compactions of clients allow. 'paxoskv history', 'paxoskv diff' and 'paxoskv revert' reach further";

    /** Problem types are identifiers (RFC 4151), not addresses. */
    private static final String TYPE = "tag:paxoskv.dev,2026:";

    /** The status of a request whose client has disconnected. No client gets it. */
    private static final int CANCELED = 499;

    /** The answers to a contender that has joined the queue of a lock. Clients act on each of them. */
    private static final Set<String> ENDS_OF_WAITS =
            Set.of("locked", "lease_not_found", "login_required", "invalid_token", "permission_denied");

    public static final String MEDIA_TYPE = "application/problem+json";

    /** Whether a request that failed may have changed something. */
    public enum Effect {
        NONE,
        UNKNOWN
    }

    private static Problem none(int status, String code, String detail) {
        return new Problem(status, code, detail, Effect.NONE);
    }

    public static Problem badRequest(String detail) {
        return none(400, "bad_request", detail);
    }

    /** The exception for a {@link #badRequest}. */
    public static ProblemException invalid(String detail) {
        return new ProblemException(badRequest(detail));
    }

    /** The exception for a class that is not valid. */
    public static ProblemException invalidClass(String name, String cause) {
        return new ProblemException(none(400, "invalid_class", "invalid class '" + name + "': " + cause));
    }

    public static Problem noKey() {
        return none(404, "key_not_found", "the key does not exist");
    }

    public static Problem noResource(String path) {
        return none(404, "path_not_found", "unknown path " + path + "; /q/openapi lists all paths");
    }

    public static Problem unknownHost(String host, String setting) {
        return none(
                421,
                "unknown_host",
                "unknown host name " + host + "; use the address of this node, or add the name to the setting paxoskv."
                        + setting);
    }

    /** The answer depends on whether authentication is enabled, which a node knows only while it serves. */
    public static Problem loginsUnknown() {
        return none(503, "not_serving", "this node does not serve now; use another node, or try again later");
    }

    public static Problem crossSite() {
        return none(403, "cross_site_request", "web pages of other sites cannot use this node");
    }

    public static Problem certificateRejected(String reason) {
        return none(403, "client_certificate_rejected", reason);
    }

    public static Problem methodNotAllowed(String method, @Nullable String allowed) {
        String advice = allowed == null ? "/q/openapi lists the methods of each path" : "use " + allowed;
        return none(405, "method_not_allowed", method + " is not allowed; " + advice);
    }

    public static Problem preconditionFailed(String detail) {
        return none(412, "precondition_failed", detail);
    }

    public static Problem alreadyCompacted(long revision) {
        return none(
                410, "compacted", "the history is already compacted up to revision " + revision + " or a later one");
    }

    public static Problem noLease() {
        return none(404, "lease_not_found", "the lease does not exist");
    }

    public static Problem wrongCluster() {
        return none(503, "wrong_cluster", "this node belongs to another cluster; check the endpoints");
    }

    public static Problem locked() {
        return none(409, "locked", "another lease owns the lock; wait for it with the parameter wait");
    }

    public static Problem lockedByKey(String key) {
        return none(
                409,
                "locked",
                "the key " + key + " blocks the lock: it is below the name of the lock, but does not belong to it;"
                        + " choose another name for the lock, or delete the key");
    }

    public static Problem notLocked() {
        return none(404, "not_locked", "the lock is not held");
    }

    public static Problem uriTooLong(String detail) {
        return none(414, "uri_too_long", detail);
    }

    public static Problem bodyTooLarge(long limit) {
        return none(413, "too_large", "the request is larger than the limit of " + limit + " bytes");
    }

    public static Problem bodyTooSlow(long seconds) {
        return none(408, "body_too_slow", "the request did not arrive within " + seconds + " seconds");
    }

    public static Problem overloaded(String detail) {
        return none(429, "overloaded", detail);
    }

    /** An error response of the HTTP framework. */
    public static Problem ofStatus(int status, String detail) {
        String reason = HttpResponseStatus.valueOf(status).reasonPhrase();
        return none(status, reason.toLowerCase(Locale.ROOT).replace(' ', '_'), detail);
    }

    /** An error of the store. */
    public static Problem of(Reply.Failure failure) {
        if (failure.denial() != null) {
            return denied(failure.denial());
        }
        ErrorCode code = failure.code();
        String name = code.name().toLowerCase(Locale.ROOT);
        return switch (code) {
            case KEY_NOT_PROVIDED -> badRequest("the key must not be empty");
            case KEY_NOT_FOUND -> badRequest("the key does not exist, so its value or lease cannot be kept");
            case VALUE_PROVIDED -> badRequest("a new value cannot be combined with keeping the current one");
            case LEASE_PROVIDED -> badRequest("a new lease cannot be combined with keeping the current one");
            case TOO_MANY_OPERATIONS ->
                none(
                        400,
                        name,
                        "the transaction has too many operations; split it into several, or raise max-txn-ops on all members");
            case DUPLICATE_KEY -> none(400, name, "the transaction writes a key twice; write each key once");
            case INVALID_SORT_OPTION -> badRequest("invalid sort order or sort target");
            case REQUEST_TOO_LARGE ->
                none(
                        413,
                        name,
                        "the keys and values of a request are limited to 1.5 MiB, or to the max-request-bytes of all members");
            case KEY_TOO_LARGE -> none(413, name, "a key is limited to 64 KiB");
            case VALUE_TOO_LARGE ->
                none(413, name, "a value is limited to 1.5 MiB, or to the max-request-bytes of all members");
            case COMPACTED ->
                none(410, name, "the revision was compacted; read a newer one, or start the list again" + MORE_HISTORY);
            case FUTURE_REVISION ->
                none(400, name, "the revision does not exist yet; the current one is " + failure.revision());
            case LEASE_NOT_FOUND -> none(404, name, "the lease does not exist");
            case LEASE_EXISTS -> none(409, name, "a lease with this id exists; choose another id");
            case LEASE_TTL_TOO_LARGE -> none(400, name, "the TTL is too large: the limit is 9,000,000,000 seconds");
            case TOO_MANY_LEASES -> none(429, name, code.message());
            case NO_SPACE ->
                none(
                        507,
                        name,
                        "the cluster has no space for more data. 'paxoskv diagnose' says whether to compact, delete keys, or enlarge the"
                                + " volumes. Reads, deletes and compaction work; writes resume when there is space");
            case QUOTA_EXCEEDED -> none(507, name, code.message());
            case INVALID_QUOTA -> none(400, name, "a quota needs a limit of 1 or more for the keys, the bytes or both");
            case QUOTA_NOT_FOUND -> none(404, name, "this prefix has no quota");
            case INVALID_CLASS -> none(400, name, code.message());
            case CLASS_NOT_FOUND -> none(404, name, code.message());
            case TOO_MANY_QUOTAS, TOO_MANY_CLASSES -> none(409, name, code.message());
            case LEASES_UNAVAILABLE,
                    AUTH_UNAVAILABLE,
                    QUOTAS_UNAVAILABLE,
                    CLASSES_UNAVAILABLE,
                    LARGE_REQUESTS_UNAVAILABLE,
                    SESSIONS_UNAVAILABLE -> none(503, name, code.message());
            case TOO_MANY_REQUESTS -> none(429, name, "this node has too many unfinished writes; try again later");
            case REPLY_TOO_LARGE, TOO_MANY_KEYS -> none(400, name, code.message());
            case FOLLOWING, SEALED -> none(503, "not_serving", code.message());
            case NOT_FOLLOWING, FOLLOW_CONFLICT, INVALID_FOLLOW_REQUEST, COPY_DIFFERS -> badRequest(code.message());
            case FENCED, FENCE_UNAVAILABLE, EVIDENCE_UNAVAILABLE, COPIED_USERS_UNAVAILABLE ->
                none(503, "not_serving", code.message());
            case INVALID_FENCE -> badRequest(code.message());
            case SESSION_ENDED, RESULT_RELEASED -> new Problem(410, name, code.message(), Effect.UNKNOWN);
            case SESSION_FULL -> none(429, name, code.message());
            case SEQUENCE_REUSED -> none(422, name, code.message());
            case INVALID_REQUEST_ID -> badRequest(code.message());
            case TOKEN_CONFLICT -> none(409, name, code.message());
            case AUTH_NOT_ENABLED -> none(409, name, "authentication is disabled: no login is needed");
            case ROOT_USER_NOT_FOUND, ROOT_ROLE_NOT_GRANTED ->
                none(409, name, "create the user root and grant it the role root first");
            case USER_NAME_EMPTY, INVALID_TOKEN, LOGIN_FAILED, USER_WITHOUT_PASSWORD, PERMISSION_DENIED -> denied(code);
            case USER_EXISTS -> none(409, name, "there is a user with this name");
            case USER_NOT_FOUND -> none(404, name, "there is no such user");
            case ROLE_NAME_EMPTY -> none(400, name, "a role needs a name");
            case ROLE_EXISTS -> none(409, name, "there is a role with this name");
            case ROLE_NOT_FOUND -> none(404, name, "there is no such role");
            case ROLE_NOT_GRANTED -> none(404, name, "the user does not have this role");
            case PERMISSION_NOT_GRANTED -> none(404, name, "the role has no permission for exactly this range");
            case PERMISSION_NOT_GIVEN -> none(400, name, "give the permission: an access and a key");
            case TOO_MANY_USERS, TOO_MANY_ROLES, TOO_MANY_PERMISSIONS, METADATA_TOO_LARGE ->
                none(409, name, code.message());
            case INVALID_AUTH_MANAGEMENT ->
                none(
                        400,
                        name,
                        "a permission needs a key and an end after it; the user and the role root stay while"
                                + " authentication is enabled");
        };
    }

    /** A request for which its user lacks a permission. */
    public static Problem denied(Denial denial) {
        return none(403, "permission_denied", Denials.text(denial));
    }

    /** A request of a client that has not logged in, or that may not do this. */
    public static Problem denied(ErrorCode code) {
        return switch (code) {
            case USER_NAME_EMPTY ->
                none(401, "login_required", "log in with a user name and password, a token, or a client certificate");
            case INVALID_TOKEN -> none(401, "invalid_token", "the token is not valid or has expired; log in again");
            case LOGIN_FAILED, USER_WITHOUT_PASSWORD ->
                none(401, "login_failed", "the user name or the password is wrong");
            default -> none(403, "permission_denied", "no role of this user permits the request");
        };
    }

    /** A failure of a read, which never changes anything. */
    public static Problem ofRead(Throwable failure) {
        Problem problem = of(failure);
        if (problem.effect == Effect.NONE) {
            return problem;
        }
        return problem.status == 504
                ? none(504, "timed_out", "the read timed out; retry, or choose the consistency 'stale'")
                : none(problem.status, problem.code, problem.detail);
    }

    /** A failure of a write, or of a request that may include writes. */
    public static Problem of(Throwable failure) {
        return switch (failure) {
            case ProblemException known -> known.problem();
            case CompletionException wrapped when wrapped.getCause() != null -> of(wrapped.getCause());
            case StoreException rejected -> of(rejected.failure());
            case DeniedException rejected -> of(new Reply.Failure(rejected.code(), 0, rejected.denial()));
            case ProtectedAdministrationException rejected ->
                none(403, "permission_denied", String.valueOf(rejected.getMessage()));
            case LostPlaceException _ -> noLease();
            case RequestException rejected -> of(rejected);
            case AdminException rejected -> of(rejected);
            case TimeException rejected -> of(rejected);
            case TooManyErasuresException rejected ->
                none(409, "too_many_erasures", String.valueOf(rejected.getMessage()));
            case CancellationException _ -> none(CANCELED, "canceled", "the client has disconnected");
            case ReadView.ExpiredException expired -> overloaded(String.valueOf(expired.getMessage()));
            case DamagedStateException _ ->
                none(503, "not_serving", "this node is replacing its data; use another node");
            default -> new Problem(500, "internal", "internal error; see the log of the node", Effect.UNKNOWN);
        };
    }

    /** A change of the cluster that was rejected. */
    public static Problem of(ChangeOutcome.Rejected rejected) {
        ChangeOutcome.Reason reason = rejected.reason();
        String name = reason.name().toLowerCase(Locale.ROOT);
        return switch (reason) {
            case NOT_LEADER -> none(503, "no_leader", rejected.text());
            case TIMED_OUT -> new Problem(503, "transfer_timed_out", rejected.text(), Effect.UNKNOWN);
            case NO_SUCH_MEMBER -> none(404, "member_not_found", rejected.text());
            case EPOCH_MOVED -> none(409, "epoch_mismatch", rejected.text());
            case BUSY -> none(409, "change_in_progress", rejected.text());
            case UNSAFE -> none(409, "quorum_at_risk", rejected.text());
            case BAD_TARGET -> none(409, "invalid_transfer_target", rejected.text());
            case ALREADY_MEMBER,
                    REMOVED_MEMBER,
                    NOT_A_LEARNER,
                    NOT_A_VOTER,
                    NOT_CAUGHT_UP,
                    LAST_VOTER,
                    IS_LEADER,
                    FEATURE_LEVEL,
                    TOO_MANY_MEMBERS -> none(409, name, rejected.text());
        };
    }

    /** A change of the cluster with an unknown outcome. */
    public static Problem ofUnknownChange() {
        return new Problem(
                504,
                "unknown_outcome",
                "the change timed out and its outcome is unknown; check GET /api/v1/cluster?confirmed=true. It is safe"
                        + " to retry with the same expected_epoch: the change is made at most once",
                Effect.UNKNOWN);
    }

    public static Problem bootstrapRejected(String detail) {
        return none(409, "bootstrap_rejected", detail);
    }

    private static Problem of(TimeException rejected) {
        String detail = String.valueOf(rejected.getMessage());
        return switch (rejected.kind()) {
            case TOO_EARLY -> none(410, "compacted", detail + MORE_HISTORY);
            case BEFORE_START -> none(410, "compacted", detail);
            case FUTURE -> none(400, "future_time", detail);
            case BACKWARDS -> badRequest(detail);
            case UNKNOWN -> none(409, "time_unknown", detail);
        };
    }

    private static Problem of(AdminException rejected) {
        String detail = String.valueOf(rejected.getMessage());
        return switch (rejected.kind()) {
            case INVALID -> badRequest(detail);
            case NODE_UNREACHABLE -> none(503, "node_unreachable", detail);
            case QUORUM_AT_RISK -> none(409, "quorum_at_risk", detail);
            case NODE_MISMATCH -> none(409, "node_mismatch", detail);
        };
    }

    private static Problem of(RequestException rejected) {
        String detail = String.valueOf(rejected.getMessage());
        return switch (rejected.kind()) {
            case NO_LEADER -> none(503, "no_leader", detail);
            case OVERLOADED -> overloaded(detail);
            case UNKNOWN -> new Problem(504, "unknown_outcome", detail, Effect.UNKNOWN);
            case NOT_SERVING -> none(503, "not_serving", detail);
        };
    }

    /** This error for a request of which an earlier step may have taken effect. */
    Problem afterEffect() {
        if (effect == Effect.UNKNOWN || status == CANCELED || ENDS_OF_WAITS.contains(code)) {
            return this;
        }
        return new Problem(
                504,
                "unknown_outcome",
                "the request may have taken effect, but a later step of it failed with " + code,
                Effect.UNKNOWN);
    }

    /** Whether the same request may succeed later. */
    public boolean isPassing() {
        return status == 429 || status == 503;
    }

    /** The outcome in the metrics. */
    public Outcome outcome() {
        if (status == 500) {
            return Outcome.FAILED;
        }
        if (status == CANCELED) {
            return Outcome.CANCELED;
        }
        if (effect == Effect.UNKNOWN) {
            return Outcome.UNKNOWN;
        }
        return isPassing() || status == 504 ? Outcome.UNAVAILABLE : Outcome.REJECTED;
    }

    /** Returns the problem document, with the node's revision and leader. */
    public String document(NodeStatus node) {
        String title = Character.toUpperCase(code.charAt(0)) + code.substring(1).replace('_', ' ');
        Leader leader = node.leaderMember()
                .filter(_ -> status != 401) // only clients that have logged in may know the members
                .map(member -> new Leader(member.id().toString(), member.name(), member.httpAddress()))
                .orElse(null);
        String outcome = effect.name().toLowerCase(Locale.ROOT);
        return Json.write(
                new ProblemDetails(TYPE + code, title, status, code, detail, outcome, node.revision(), leader));
    }
}
