package dev.paxoskv.node.server.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A client with one or more watchers. The test decides whether it reads. */
final class TestClient {
    private final Watches watches;
    private final LinkedBlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final WatchOutbox<String> outbox;
    private WatchRequest request = WatchRequest.ofKey(new byte[1], 1);
    private boolean reading = true;
    private int receivedAtEviction = -1;

    TestClient(Watches watches) {
        this.watches = watches;
        outbox = watches.open(this::drain);
    }

    Watcher watch(WatchRequest wanted) {
        request = wanted;
        return watches.watch(wanted, outbox, 1);
    }

    WatchRequest request() {
        return request;
    }

    /** Evicts once between two deliveries, because a stream that gets none ends. Only one thread may evict. */
    void evict() {
        int delivered = received.size();
        long before = watches.evictions();
        if (delivered != receivedAtEviction) {
            outbox.evict();
        }
        if (watches.evictions() > before) {
            receivedAtEviction = delivered;
        }
    }

    boolean hasUnreadEvents() {
        return outbox.hasEvents();
    }

    synchronized void stopReading() {
        reading = false;
    }

    void read() {
        synchronized (this) {
            reading = true;
        }
        drain();
    }

    private synchronized void drain() {
        while (reading) {
            Item<String> item = outbox.take();
            if (item == null) {
                return;
            }
            switch (item) {
                case Item.Events<String> events -> events.changes().forEach(change -> received.add(text(change)));
                case Item.Large<String>(LargeRevision revision) -> readParts(revision);
                case Item.Canceled<String> canceled ->
                    received.add(
                            canceled.reason().isEmpty()
                                    ? "compacted " + canceled.compactRevision()
                                    : canceled.reason());
                case Item.Progress<String> progress -> received.add("progress " + progress.revision());
                case Item.Message<String>(String message) -> received.add(message);
                case Item.End<String> _ -> received.add("end");
            }
        }
    }

    private void readParts(LargeRevision revision) {
        revision.read(
                changes -> {
                    changes.forEach(change -> received.add(text(change)));
                    received.add(revision.isFinished() ? "last part" : "part");
                    if (!revision.isFinished()) {
                        readParts(revision);
                    }
                },
                () -> received.add("failed"));
    }

    static String text(KeyChange change) {
        String key = new String(change.key(), UTF_8);
        return change.version().modRevision() + " " + key
                + (change.version().isTombstone()
                        ? " deleted"
                        : "=" + new String(change.version().value(), UTF_8));
    }

    /** Waits for the next messages to the client, and returns them. */
    List<String> next(int count) {
        List<String> next = new ArrayList<>();
        try {
            while (next.size() < count) {
                String one = received.poll(120, TimeUnit.SECONDS);
                if (one == null) {
                    return next;
                }
                next.add(one);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        return next;
    }
}
