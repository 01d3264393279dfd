package dev.paxoskv.client.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.client.error.CompactedException;
import dev.paxoskv.client.error.ConditionFailedException;
import dev.paxoskv.client.error.NotFoundException;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.error.UnknownOutcomeException;
import dev.paxoskv.client.internal.wire.ProblemDetails;
import dev.paxoskv.client.internal.wire.Wire;
import java.util.Set;

/**
 * The reason of a failed request: RFC 9457 problem details, or the text of the response.
 *
 * @param status the HTTP status
 * @param code the code; empty if there is none
 * @param text the reason for people
 * @param outcome whether the request was executed; empty if the response does not say it
 * @param ofNode whether a node has sent it, and not a proxy or another server
 */
public record Problem(int status, String code, String text, String outcome, boolean ofNode) {
    private static final int MAX_TEXT = 1000;
    private static final String UNKNOWN_PATH = "path_not_found";
    private static final Set<Integer> NOT_SERVED = Set.of(404, 405, 415, 501);

    public static Problem of(Answer answer) {
        ProblemDetails json = parse(answer.body());
        String text = json.detail().isEmpty() ? json.title() : json.detail();
        if (text.isEmpty()) {
            text = new String(answer.body(), UTF_8).strip();
        }
        if (text.isEmpty()) {
            text = "no reason given";
        }
        String shortened = text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) + "..." : text;
        String code = json.code();
        return new Problem(answer.status(), code, shortened + hint(answer, code), json.outcome(), answer.isProblem());
    }

    /** Names the fix if the endpoint is the cause. The gRPC port answers with plain text, as that of etcd does. */
    private static String hint(Answer answer, String code) {
        String path = answer.endpoint().getRawPath();
        boolean foreign = !answer.isProblem() && NOT_SERVED.contains(answer.status());
        if (!path.isEmpty() && (foreign || code.equals(UNKNOWN_PATH))) {
            return "; check the port of " + answer.endpoint() + ", and remove the path " + path
                    + " unless a proxy needs it";
        }
        return foreign
                ? "; " + answer.endpoint() + " does not serve the REST API: use the HTTP port of a node (4000 by"
                        + " default), not its gRPC port"
                : "";
    }

    static ProblemDetails parse(byte[] body) {
        try {
            return Wire.read(body, ProblemDetails.class);
        } catch (IllegalArgumentException e) { // the response of a proxy, or of another port
            return new ProblemDetails("", "", 0, "", "", "", 0, null);
        }
    }

    /** Whether it is unknown if the request was executed. */
    public boolean isUnknown() {
        return outcome.equals("unknown") || status == 504;
    }

    /** Whether the same request may succeed later. */
    public boolean isPassing() {
        return switch (code) {
            case "change_in_progress",
                    "not_caught_up",
                    "feature_level",
                    "no_leader",
                    "transfer_timed_out",
                    "overloaded",
                    "too_many_requests" -> true;
            default -> false;
        };
    }

    /** Whether the configuration has another epoch than the expected one. */
    public boolean isEpochMismatch() {
        return code.equals("epoch_mismatch");
    }

    boolean isOfAnotherCluster() {
        return code.equals("wrong_cluster");
    }

    /** Whether the request was not executed, so that it is safe to send it to another endpoint. */
    boolean nothingDone() {
        return outcome.equals("none");
    }

    public String summary() {
        return text + " (HTTP " + status + ")";
    }

    /** Whether a write may have been executed. A proxy also reports a server error if the node fails after the request. */
    boolean mayBeExecuted() {
        return isUnknown() || (status >= 500 && !nothingDone() && !NOT_SERVED.contains(status));
    }

    /**
     * Returns the error for the caller.
     *
     * @param write whether the request can change something
     */
    public PaxosKvException asException(boolean write) {
        String message = isUnknown() ? summary() + "; if this was a write, its outcome is unknown" : summary();
        if (write && mayBeExecuted()) {
            return new UnknownOutcomeException(message, status, code);
        }
        if (isUnknown() || status == 429 || status == 503) {
            return new UnavailableException(message, status, code);
        }
        if (status == 404 && ofNode && !code.equals(UNKNOWN_PATH)) {
            return new NotFoundException(message, status, code);
        }
        if (code.equals("compacted")) {
            return new CompactedException(message, status, code);
        }
        return status == 412
                ? new ConditionFailedException(message, status, code)
                : new PaxosKvException(message, status, code);
    }
}
