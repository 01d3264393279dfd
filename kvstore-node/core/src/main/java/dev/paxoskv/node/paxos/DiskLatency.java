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
 *
 * <p>A leader steps down when its oldest write is late and the other members have chosen something without it, unless
 * their disks are slow too. A candidate allows for a slow disk only after a failed ballot, so that a member with a fast
 * one can win first.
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

    /** The maximum of {@link #patience}, in election timeouts. */
    private static final int MOST_PATIENT_TIMEOUTS = 64;

    /** A slow write is remembered for at least this time, a minute with ticks of 20 ms, and this number of syncs. */
    private static final int PERIOD_TICKS = 3_000;

    private static final int PERIOD_SYNCS = 32;

    private static final double TICKS_WEIGHT = 1.0 / 16;
    private static final double MICROS_WEIGHT = 1.0 / 32;

    private final ArrayDeque<Write> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private long now;
    private long lastIssued;
    private double usualTicks;
    private double usualMicros;

    /** The longest write of this period and of the previous one, in ticks. */
    private long slowest;

    private long slowestBefore;
    private long periodStart;
    private long periodSyncs;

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
            slowest = Math.max(slowest, now - write.issuedAt);
            usualTicks += (now - write.issuedAt - usualTicks) * TICKS_WEIGHT;
        }
        if (micros > 0) {
            usualMicros = usualMicros == 0 ? micros : usualMicros + (micros - usualMicros) * MICROS_WEIGHT;
            periodSyncs++;
        }
        if (periodSyncs >= PERIOD_SYNCS && now - periodStart >= PERIOD_TICKS) {
            slowestBefore = slowest;
            slowest = 0;
            periodStart = now;
            periodSyncs = 0;
        }
    }

    /** How long a write may take on a disk that is slow but works: three times as long as its slowest recent write. */
    long patience(Tuning tuning) {
        return patienceAfter(tuning, Math.max(slowest, slowestBefore));
    }

    /** How long a write may take if another one took this number of ticks. */
    static long patienceAfter(Tuning tuning, long ticks) {
        return Math.min(3 * ticks, (long) MOST_PATIENT_TIMEOUTS * tuning.electionTicks());
    }

    /** Whether the oldest write has been pending for much longer than usual, or than a fast disk ever needs. */
    boolean isLate(Tuning tuning) {
        return isUnusual(tuning) || pendingTicks() > (long) MOST_TIMEOUTS * tuning.electionTicks();
    }

    /** Whether the oldest write is slow even for this disk. */
    boolean isUnusual(Tuning tuning) {
        return pendingTicks() > usualLimit(tuning);
    }

    /** How long a write may take at the disk's usual speed. Unlike {@link #patience}, this soon forgets a hang. */
    long usualLimit(Tuning tuning) {
        return Math.min(
                tuning.electionTicks() + (long) (LATE_FACTOR * usualTicks),
                (long) MOST_PATIENT_TIMEOUTS * tuning.electionTicks());
    }

    /** Whether the oldest write is late, and recent slow writes do not explain that. */
    boolean isStuck(Tuning tuning) {
        return isLate(tuning) && pendingTicks() > patience(tuning);
    }

    /** Whether the oldest write has been pending for so long that requests should not wait for it. */
    boolean isHung(Tuning tuning) {
        return pendingTicks() > Math.max((long) HUNG_TIMEOUTS * tuning.electionTicks(), patience(tuning));
    }

    /** Whether no write is pending, and none was issued for a heartbeat interval. */
    boolean isIdle(Tuning tuning) {
        return waiting.isEmpty() && now - lastIssued >= tuning.heartbeatTicks();
    }

    /** The age of the oldest pending write; 0 if there is none. */
    long pendingTicks() {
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
