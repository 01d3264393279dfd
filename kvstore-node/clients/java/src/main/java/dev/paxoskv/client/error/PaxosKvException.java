package dev.paxoskv.client.error;

import org.jspecify.annotations.Nullable;

/** A request has failed. The subclasses are the failures that programs usually handle. */
public class PaxosKvException extends RuntimeException {
    private final int status;
    private final String code;

    public PaxosKvException(String message, int status, String code) {
        super(message);
        this.status = status;
        this.code = code;
    }

    public PaxosKvException(String message, int status, String code, @Nullable Throwable cause) {
        super(message, cause);
        this.status = status;
        this.code = code;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }

    /** Returns the HTTP status, or 0 if no single response is the cause. */
    public int status() {
        return status;
    }

    /** Returns the code of the problem in the REST API, such as {@code quota_exceeded}; empty if no node has sent one. */
    public String code() {
        return code;
    }
}
