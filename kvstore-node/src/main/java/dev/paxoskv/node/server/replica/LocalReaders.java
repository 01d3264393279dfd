package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.paxos.Input;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Tells the core whether clients would notice late entries, because they watch or read without the leader. Thread-safe. */
final class LocalReaders {
    private static final long REMEMBERED_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Consumer<Input.Patient> core;
    private final LongSupplier nanoTime;
    private volatile long readAt;
    private volatile boolean patient;

    LocalReaders(Consumer<Input.Patient> core, LongSupplier nanoTime) {
        this.core = core;
        this.nanoTime = nanoTime;
        this.readAt = nanoTime.getAsLong() - REMEMBERED_NANOS;
    }

    /** A client reads the local state. Each watch begins with such a read. */
    void read() {
        readAt = nanoTime.getAsLong();
        if (patient) {
            check(false);
        }
    }

    synchronized void check(boolean hasWatchers) {
        boolean now = !hasWatchers && nanoTime.getAsLong() - readAt >= REMEMBERED_NANOS;
        if (now != patient) {
            patient = now;
            core.accept(new Input.Patient(now));
        }
    }
}
