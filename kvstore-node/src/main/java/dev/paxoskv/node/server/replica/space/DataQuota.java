package dev.paxoskv.node.server.replica.space;

import dev.paxoskv.node.paxos.model.MemberId;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * A limit for keys, values and their history, as etcd has it. It does not count the log, and a compaction takes effect at
 * once. Each member applies it to the writes of its own clients. Thread-safe.
 *
 * <p>A rejected write raises the member's alarm, which only reports: it never causes a rejection. It ends with the next
 * admitted write, when it is disarmed, or a minute after there is space, because a load balancer may send no writes until then.
 */
public final class DataQuota {
    private static final Logger LOG = Logger.getLogger(DataQuota.class);
    private static final long ALARM_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final long limit;
    private final LongSupplier used;
    private final LongSupplier nanoTime;
    private final AtomicBoolean alarm = new AtomicBoolean();
    private volatile long lastExceeded;

    DataQuota(long limit, LongSupplier used, LongSupplier nanoTime) {
        this.limit = limit;
        this.used = used;
        this.nanoTime = nanoTime;
    }

    /** Decides on a write that adds data. */
    boolean admit() {
        if (limit == Long.MAX_VALUE) {
            return true;
        }
        boolean exceeded = isExceeded();
        if (alarm.get() != exceeded && alarm.compareAndSet(!exceeded, exceeded) && exceeded) {
            LOG.warnf(
                    "no space for more data: keys and history exceed storage.data-quota of %d bytes."
                            + " Compact, delete keys and compact, or raise the quota",
                    limit);
        }
        return !exceeded;
    }

    private boolean isExceeded() {
        boolean exceeded = used.getAsLong() > limit;
        if (exceeded) {
            lastExceeded = nanoTime.getAsLong();
        }
        return exceeded;
    }

    /** Ends an alarm whose cause is gone. Call it regularly. */
    void review() {
        if (alarm.get() && !isExceeded() && nanoTime.getAsLong() - lastExceeded >= ALARM_NANOS) {
            alarm.set(false);
        }
    }

    /** Ends the alarm, and returns whether there was one. */
    public boolean disarm() {
        return alarm.getAndSet(false);
    }

    /** Returns the status for clients and metrics: with the alarm, and with no more room than this quota leaves. */
    public SpaceStatus addTo(SpaceStatus volume, MemberId self) {
        if (limit == Long.MAX_VALUE) {
            return volume;
        }
        boolean raised = alarm.get() && volume.state() == SpaceStatus.State.OK;
        long room = Math.min(volume.quotaBytes() - volume.usedBytes(), Math.max(0, limit - used.getAsLong()));
        return new SpaceStatus(
                raised ? SpaceStatus.State.NO_SPACE : volume.state(),
                volume.freeBytes(),
                volume.usedBytes(),
                volume.usedBytes() + room,
                volume.reserveBytes(),
                raised
                        ? Stream.concat(volume.fullMembers().stream(), Stream.of(self))
                                .toList()
                        : volume.fullMembers());
    }
}
