package dev.paxoskv.client;

import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The options of a watch. Each method changes this object, and returns it. */
public final class WatchOptions {
    long fromRevision;
    boolean previous;
    int maxEventBytes = 64 << 20;

    @Nullable Consumer<String> outages;

    /** Starts with the changes of this revision instead of the next one. */
    public WatchOptions fromRevision(long revision) {
        fromRevision = Arguments.revision(revision);
        return this;
    }

    /** Adds to each change the version that it replaced. */
    public WatchOptions previous() {
        previous = true;
        return this;
    }

    /** Limits the JSON of one revision: 64 MiB by default. The watch fails at a larger one. */
    public WatchOptions maxEventBytes(int bytes) {
        Arguments.require(bytes > 0, "the size of an event must be positive (got " + bytes + ")");
        maxEventBytes = bytes;
        return this;
    }

    /**
     * Passes the reasons to a listener each time that no endpoint serves the watch, instead of logging a warning. It runs in
     * the thread of the watch, and can end the watch by throwing.
     */
    public WatchOptions onOutage(Consumer<String> listener) {
        outages = Objects.requireNonNull(listener);
        return this;
    }
}
