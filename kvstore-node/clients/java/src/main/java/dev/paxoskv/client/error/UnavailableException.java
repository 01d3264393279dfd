package dev.paxoskv.client.error;

import org.jspecify.annotations.Nullable;

/** No endpoint served the request in time, or the caller was interrupted. Nothing was changed, so a retry is safe. */
public final class UnavailableException extends PaxosKvException {
    public UnavailableException(String message, int status, String code) {
        super(message, status, code);
    }

    public UnavailableException(String message, int status, String code, @Nullable Throwable cause) {
        super(message, status, code, cause);
    }
}
