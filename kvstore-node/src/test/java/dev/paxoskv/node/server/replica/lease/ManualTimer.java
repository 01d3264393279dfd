package dev.paxoskv.node.server.replica.lease;

import java.util.ArrayDeque;
import java.util.Deque;

/** A timer whose pauses end when the test wants it. */
final class ManualTimer implements Timer {
    private final Deque<Runnable> tasks = new ArrayDeque<>();

    @Override
    public void after(long millis, Runnable task) {
        tasks.add(task);
    }

    void endPauses() {
        for (int pending = tasks.size(); pending > 0; pending--) {
            tasks.remove().run();
        }
    }

    /** Whether no task waits. */
    boolean isIdle() {
        return tasks.isEmpty();
    }

    @Override
    public void close() {
        tasks.clear();
    }
}
