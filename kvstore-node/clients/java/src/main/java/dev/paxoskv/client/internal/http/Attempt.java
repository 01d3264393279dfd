package dev.paxoskv.client.internal.http;

import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What has come of a request to one member. */
record Attempt(
        Route route,
        long startNanos,
        @Nullable Answer answer,
        @Nullable Throwable failure) {
    /** Returns the response, or throws the failure in the current thread. */
    Answer get() throws IOException {
        if (failure instanceof IOException e) {
            throw e;
        }
        if (failure instanceof RuntimeException e) {
            throw e;
        }
        if (failure instanceof Error e) {
            throw e;
        }
        return Objects.requireNonNull(answer);
    }
}
