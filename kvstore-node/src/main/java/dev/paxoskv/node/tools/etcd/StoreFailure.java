package dev.paxoskv.node.tools.etcd;

import dev.paxoskv.node.platform.input.Visible;
import io.grpc.Status;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Objects;

/** A failed call. The message names the member and the cause. */
public final class StoreFailure extends RuntimeException {
    private static final int LONGEST_CAUSE = 300;

    private final Status.Code code;
    private final String description;
    private final String problem;
    private final String message;

    public StoreFailure(URI member, Status status, String optionPrefix) {
        super(null, null, false, false);
        code = status.getCode();
        description = Objects.requireNonNullElse(status.getDescription(), code.name());
        problem = member + ": " + cause(status);
        message = problem + advice(status, optionPrefix);
    }

    private String cause(Status status) {
        if (code == Status.Code.DEADLINE_EXCEEDED) {
            return "no answer in time";
        }
        Throwable cause = status.getCause();
        if (cause instanceof NoRouteToHostException) {
            return "no route to host"; // Netty's message begins with "null"
        }
        String text = cause == null || cause.getMessage() == null ? description : cause.getMessage();
        return Visible.line(text.substring(0, Math.min(text.length(), LONGEST_CAUSE)));
    }

    private String advice(Status status, String prefix) {
        if (needsLogin() || code == Status.Code.PERMISSION_DENIED || says("authentication failed")) {
            return "; log in with the role root, by " + prefix + "user or " + prefix + "cert";
        }
        for (Throwable cause = status.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException
                    || cause instanceof NoRouteToHostException
                    || cause instanceof UnknownHostException) {
                return "";
            }
        }
        return code == Status.Code.UNAVAILABLE && !says("etcdserver:")
                ? "; if this lasts, check http:// or https://, " + prefix + "cacert and " + prefix + "cert"
                : "";
    }

    @Override
    public String getMessage() {
        return message;
    }

    /** Returns the message without the advice, which is for a caller that needs the role root. */
    public String withoutAdvice() {
        return problem;
    }

    public Status.Code code() {
        return code;
    }

    /** Returns whether the status contains this text. etcd's errors differ only by their texts. */
    public boolean says(String text) {
        return description.contains(text);
    }

    /** Returns whether another member, or a later attempt, may succeed. A write may have taken effect. */
    public boolean isTransient() {
        return code == Status.Code.UNAVAILABLE
                || code == Status.Code.DEADLINE_EXCEEDED
                || says("too many requests")
                || says("context deadline exceeded")
                || says("not supported for learner");
    }

    /** Returns whether the member rejects the credentials or the request itself, so that repeating it is useless. */
    public boolean isPermanent() {
        return code == Status.Code.PERMISSION_DENIED
                || says("etcdserver: permission denied")
                || (code == Status.Code.INVALID_ARGUMENT && !says("revision of auth store is old"));
    }

    public boolean isCompacted() {
        return says("required revision has been compacted");
    }

    public boolean isTooLarge() {
        return code == Status.Code.RESOURCE_EXHAUSTED && !isTransient();
    }

    public boolean needsLogin() {
        return code == Status.Code.UNAUTHENTICATED
                || says("invalid auth token")
                || says("user name is empty")
                || says("revision of auth store is old");
    }
}
