package dev.paxoskv.node.server.watch;

import java.util.concurrent.atomic.LongAdder;

/**
 * Counters for all watchers since the start.
 *
 * @param events the sent events
 * @param canceled the watchers that the node canceled
 * @param evictions how often an outbox has dropped its events
 */
record Counts(LongAdder events, LongAdder canceled, LongAdder evictions) {
    Counts() {
        this(new LongAdder(), new LongAdder(), new LongAdder());
    }
}
