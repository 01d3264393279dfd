package dev.paxoskv.client;

import dev.paxoskv.client.model.Entry;
import dev.paxoskv.client.model.LockOwner;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Follows the leader of an election without taking part. It sees each leader in order, except those that a compaction has
 * hidden. Its methods send no request. Thread-safe.
 */
public final class ElectionObserver implements AutoCloseable {
    private static final String NO_LEASE = "0".repeat(16);

    private final PrefixCopy queue;
    private @Nullable State reported;

    private record State(@Nullable LockOwner leader, boolean stale) {}

    private ElectionObserver(PrefixCopy queue) {
        this.queue = queue;
    }

    static ElectionObserver start(PrefixCopy queue, Consumer<ElectionObserver> listener) {
        ElectionObserver observer = new ElectionObserver(queue);
        queue.start(changed -> observer.report(listener));
        return observer;
    }

    private void report(Consumer<ElectionObserver> listener) {
        State state = new State(leader().orElse(null), isStale());
        if (!state.equals(reported)) {
            reported = state;
            listener.accept(this);
        }
    }

    /** Returns the last known leader, or empty if there was no candidate. */
    public Optional<LockOwner> leader() {
        return queue.entries().stream()
                .min(Comparator.comparingLong(Entry::createRevision))
                .map(first -> new LockOwner(
                        first.key(),
                        Objects.requireNonNullElse(first.lease(), NO_LEASE),
                        first.createRevision(),
                        first.value()));
    }

    /** Whether the leader may have changed unnoticed, as in {@link PrefixCopy#isStale}. */
    public boolean isStale() {
        return queue.isStale();
    }

    /** Returns the last failure, until the observer has caught up. */
    public Optional<RuntimeException> failure() {
        return queue.failure();
    }

    @Override
    public void close() {
        queue.close();
    }
}
