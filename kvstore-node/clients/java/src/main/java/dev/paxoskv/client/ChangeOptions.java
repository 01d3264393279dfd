package dev.paxoskv.client;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Which changes a list has: by default all that the history has. Each method changes this object, and returns it. */
public final class ChangeOptions {
    private @Nullable Object from;
    private @Nullable Object to;
    private @Nullable String author;

    /** Creates the default options. */
    public ChangeOptions() {}

    /** Begins after this revision. */
    public ChangeOptions since(long revision) {
        from = Arguments.revision(revision);
        return this;
    }

    /** Begins at this time. */
    public ChangeOptions since(Instant time) {
        from = Objects.requireNonNull(time);
        return this;
    }

    /** Ends with this revision. */
    public ChangeOptions until(long revision) {
        to = Arguments.revision(revision);
        return this;
    }

    /** Ends before this time. */
    public ChangeOptions until(Instant time) {
        to = Objects.requireNonNull(time);
        return this;
    }

    /** Selects only the changes of this user. */
    public ChangeOptions author(String user) {
        author = Objects.requireNonNull(user);
        return this;
    }

    Call call() {
        return KeyCalls.changeList(from, to, author);
    }
}
