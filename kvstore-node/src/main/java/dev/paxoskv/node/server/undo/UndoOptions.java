package dev.paxoskv.node.server.undo;

import dev.paxoskv.node.platform.memory.MemoryPlan;
import java.time.Duration;

/**
 * The limits of the undo history.
 *
 * @param retention zero turns the history off
 * @param maxBytes {@link Long#MAX_VALUE} leaves the size to the free space
 * @param runBytes the memory for the changes of a new segment
 */
public record UndoOptions(Duration retention, long maxBytes, int runBytes) {
    private static final int RUN_BYTES = 4 << 20;

    public static final UndoOptions OFF = new UndoOptions(Duration.ZERO, Long.MAX_VALUE);

    public UndoOptions(Duration retention, long maxBytes) {
        this(retention, maxBytes, MemoryPlan.ofProcess().scaled(RUN_BYTES));
    }

    public boolean isOn() {
        return retention.isPositive();
    }
}
