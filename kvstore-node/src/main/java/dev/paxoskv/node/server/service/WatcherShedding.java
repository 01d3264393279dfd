package dev.paxoskv.node.server.service;

import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.server.watch.Watches;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Ends watch streams, the largest first, when growing data needs their memory. Their clients resume at another member, or here as
 * far as their watchers still fit. Thread-safe.
 */
final class WatcherShedding {
    /** Each check visits all watchers, so the writes of this time share one. */
    private static final long DELAY_MILLIS = 100;

    private final Watches watches;
    private final Collection<Subscription<?>> streams;
    private final AtomicBoolean scheduled = new AtomicBoolean();

    private record Sized(Subscription<?> stream, long bytes) {}

    WatcherShedding(Watches watches, Collection<Subscription<?>> streams) {
        this.watches = watches;
        this.streams = streams;
    }

    void schedule() {
        if (scheduled.compareAndSet(false, true)) {
            CompletableFuture.delayedExecutor(DELAY_MILLIS, TimeUnit.MILLISECONDS)
                    .execute(() -> PeriodicTasks.runGuarded("watcher shedding", this::shed));
        }
    }

    private void shed() {
        scheduled.set(false);
        Iterator<Sized> largest = streams.stream()
                .map(stream -> new Sized(stream, stream.watcherBytes()))
                .filter(each -> each.bytes() > 0)
                .sorted(Comparator.comparingLong(Sized::bytes).reversed())
                .toList()
                .iterator();
        long excess = watches.excessBytes();
        while (excess > 0 && largest.hasNext()) {
            Sized next = largest.next();
            next.stream().shed();
            excess -= next.bytes();
        }
    }
}
