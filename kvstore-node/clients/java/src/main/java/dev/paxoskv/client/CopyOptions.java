package dev.paxoskv.client;

import dev.paxoskv.client.model.WatchEvent;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The options of a {@link PrefixCopy}. Each method changes this object, and returns it. Listeners run in the copy's thread. */
public final class CopyOptions {
    boolean inBackground;

    @Nullable BiConsumer<PrefixCopy, List<WatchEvent.Change>> changes;

    Consumer<PrefixCopy> staleness = _ -> {};

    /**
     * Reads the first list in the thread of the copy too, and repeats that until it succeeds. Until then, the copy is empty and
     * stale. See {@link PrefixCopy#awaitLoaded}.
     */
    public CopyOptions inBackground() {
        inBackground = true;
        return this;
    }

    /**
     * Passes the changes to a listener, after the copy has applied them. The first call has a put for each key, and may have
     * none. Each later call has one revision, or the differences after the copy has listed its keys again. The {@code prev} of a
     * change is the entry that the copy had before.
     */
    public CopyOptions onChange(BiConsumer<PrefixCopy, List<WatchEvent.Change>> listener) {
        changes = Objects.requireNonNull(listener);
        return this;
    }

    /** Calls a listener when the result of {@link PrefixCopy#isStale} has changed. */
    public CopyOptions onStaleness(Consumer<PrefixCopy> listener) {
        staleness = Objects.requireNonNull(listener);
        return this;
    }
}
