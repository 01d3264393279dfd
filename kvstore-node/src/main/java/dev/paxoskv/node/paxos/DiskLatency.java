package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.model.LogRecord;
import java.util.ArrayDeque;
import java.util.List;

/**
 * The speed of this member's disk, measured by its own writes. It tracks the amount of pending data, the age of the
 * oldest pending write, and the usual duration of a write.
 *
 * <p>A disk that hangs reports no error, and heartbeats and elections need no disk. Without this class, a leader would keep
 * leading with a disk that hangs.
 */
final class DiskLatency {
    /** The memory that a write uses in addition to its entries. */
    private static final int WRITE_BYTES = 64;

    /** A write is late after an election timeout plus this number of usual write times. */
    private static final int LATE_FACTOR = 4;

    /** The maximum time before a write is late, in election timeouts, however slow the disk usually is. */
    private static final int MOST_TIMEOUTS = 3;

    /** The time after which the disk counts as hung, in election timeouts. */
    private static final int HUNG_TIMEOUTS = 5;

    private static final double TICKS_WEIGHT = 1.0 / 16;
    private static final double MICROS_WEIGHT = 1.0 / 32;

    private final ArrayDeque<Write> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private long now;
    private long lastIssued;
    private double usualTicks;
    private double usualMicros;

    private record Write(long id, long bytes, long issuedAt) {}

    void tick() {
        now++;
    }

    void issued(long id, List<LogRecord> records) {
        long bytes = WRITE_BYTES;
        for (LogRecord record : records) {
            bytes += switch (record) {
                case LogRecord.Accepted(var accepted) -> accepted.entry().size();
                case LogRecord.Learned(var chosen) -> chosen.entry().size();
                case LogRecord.Promised promised -> 0;
                case LogRecord.ChosenUpTo chosen -> 0;
            };
        }
        waiting.addLast(new Write(id, bytes, now));
        waitingBytes += bytes;
        lastIssued = now;
    }

    /** All writes up to this one are durable. The last took this number of microseconds, or 0 if it had no records. */
    void completed(long id, long micros) {
        while (!waiting.isEmpty() && waiting.getFirst().id <= id) {
            Write write = waiting.removeFirst();
            waitingBytes -= write.bytes;
            usualTicks += (now - write.issuedAt - usualTicks) * TICKS_WEIGHT;
        }
        if (micros > 0) {
            usualMicros = usualMicros == 0 ? micros : usualMicros + (micros - usualMicros) * MICROS_WEIGHT;
        }
    }

    /** Whether the oldest write has been pending for much longer than usual. */
    boolean isStuck(Tuning tuning) {
        double late = tuning.electionTicks() + LATE_FACTOR * usualTicks;
        return pendingTicks() > Math.min(late, MOST_TIMEOUTS * tuning.electionTicks());
    }

    /** Whether the oldest write has been pending for so long that requests should not wait for it. */
    boolean isHung(Tuning tuning) {
        return pendingTicks() > (long) HUNG_TIMEOUTS * tuning.electionTicks();
    }

    /** Whether no write is pending, and none was issued for a heartbeat interval. */
    boolean isIdle(Tuning tuning) {
        return waiting.isEmpty() && now - lastIssued >= tuning.heartbeatTicks();
    }

    private long pendingTicks() {
        return waiting.isEmpty() ? 0 : now - waiting.getFirst().issuedAt;
    }

    /** Whether so much data waits that memory may run out. Then this node accepts nothing more from other members. */
    boolean isBacklogged(Tuning tuning) {
        return waitingBytes > 4L * tuning.windowBytes();
    }

    /** The usual duration of a write in microseconds; 0 before the first one. */
    long usualMicros() {
        return (long) Math.ceil(usualMicros);
    }
}
