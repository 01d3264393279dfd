package dev.paxoskv.client.error;

import org.jspecify.annotations.Nullable;

/**
 * A write got no definite answer: it may have taken effect, or may still do so. Repeat it only if that does no harm, or
 * if it has a condition on the revision of its key.
 */
public final class UnknownOutcomeException extends PaxosKvException {
    public UnknownOutcomeException(String message, int status, String code) {
        super(message, status, code);
    }

    public UnknownOutcomeException(String message, int status, String code, @Nullable Throwable cause) {
        super(message, status, code, cause);
    }
}
