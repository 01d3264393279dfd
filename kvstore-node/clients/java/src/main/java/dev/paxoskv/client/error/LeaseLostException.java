package dev.paxoskv.client.error;

import org.jspecify.annotations.Nullable;

/** A lease has ended, or may have. Its keys may be deleted, and another client may own its locks. */
public final class LeaseLostException extends PaxosKvException {
    public LeaseLostException(String message, int status, String code) {
        super(message, status, code);
    }

    public LeaseLostException(String message, int status, String code, @Nullable Throwable cause) {
        super(message, status, code, cause);
    }
}
