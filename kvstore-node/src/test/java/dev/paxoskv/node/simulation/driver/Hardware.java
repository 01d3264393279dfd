package dev.paxoskv.node.simulation.driver;

import static dev.paxoskv.node.simulation.driver.Timeline.SECOND;

import dev.paxoskv.node.simulation.SeededRandom;
import java.util.function.LongSupplier;

/** The speed of the machines in a {@link SlowRun}. */
enum Hardware {
    HEALTHY(2),
    /** Each sync takes 400 ms. */
    SLOW_DISKS(6),
    /** Each sync takes 3 s. */
    SLOWEST_DISKS(40),
    /** Syncs take any time up to 3 s. */
    VARYING_DISKS(40),
    /** Only one host has a fast disk; syncs of the other ones take 3 s. */
    TWO_SLOW_DISKS(40),
    /** Each process runs for 5 ms in 100 ms, as under a CPU limit of Linux. */
    THROTTLED(4),
    /** Each process runs for 50 ms in a second. */
    STARVED(20),
    /** Only one process runs freely; the other ones run for 100 ms in 2 s. */
    TWO_STARVED(40),
    /** Healthy until the leader is lost, and then {@link #STARVED}. */
    STARVED_AT_FAILOVER(12);

    private static final int CPU_SHARE = 20;

    private final int recoverySeconds;

    Hardware(int recoverySeconds) {
        this.recoverySeconds = recoverySeconds;
    }

    static Hardware of(long seed) {
        return values()[Math.floorMod(seed, values().length)];
    }

    /** The maximum time from the loss of the leader until a write is applied. */
    long recoveryNanos() {
        return recoverySeconds * SECOND;
    }

    /** The maximum time from the loss of the leader until the next ballot. */
    long ballotNanos() {
        return this == STARVED_AT_FAILOVER ? 8 * SECOND : recoveryNanos();
    }

    /** The maximum time from the last keepalive of a lease until it has expired. */
    long leaseLifeNanos(long ttlSeconds) {
        return (this == SLOW_DISKS || this == THROTTLED ? ttlSeconds + 5 : 4 * ttlSeconds + 60) * SECOND;
    }

    /** Slows down a host for the rest of the run. */
    void apply(Scheduler scheduler, Host host, SeededRandom dice) {
        switch (this) {
            case HEALTHY, STARVED_AT_FAILOVER -> {}
            case SLOW_DISKS -> host.disk().slow(SECOND * 4 / 10);
            case SLOWEST_DISKS -> host.disk().slow(3 * SECOND);
            case VARYING_DISKS -> vary(scheduler, host, () -> dice.between(0L, 3 * SECOND));
            case TWO_SLOW_DISKS -> host.disk().slow(host.index() == 0 ? 0 : 3 * SECOND);
            case THROTTLED -> throttle(scheduler, host, SECOND / 10, dice.between(0L, SECOND / 10));
            case STARVED -> throttle(scheduler, host, SECOND, dice.between(0L, SECOND));
            case TWO_STARVED -> {
                if (host.index() > 0) {
                    throttle(scheduler, host, 2 * SECOND, dice.between(0L, 2 * SECOND));
                }
            }
        }
    }

    private static void vary(Scheduler scheduler, Host host, LongSupplier syncNanos) {
        host.disk().slow(syncNanos.getAsLong());
        scheduler.after(SECOND / 10, () -> vary(scheduler, host, syncNanos));
    }

    private static void throttle(Scheduler scheduler, Host host, long period, long pause) {
        host.pause();
        scheduler.after(pause, host::resume);
        long slice = period / CPU_SHARE;
        scheduler.after(pause + slice, () -> throttle(scheduler, host, period, period - slice));
    }
}
