package dev.paxoskv.node.server.fairness;

/**
 * Limits the cost of a node's writes between admission and apply by the delay that they cause. Like congestion control, it sees
 * each queue on the way, also those at the leader, and needs no messages.
 *
 * <p>The goal for the latency is a multiple of the <em>base</em>, which is the latency without a queue. So slow disks and long
 * round trips get a large window. A busy node cannot see the base, so it <em>probes</em>: it lets its writes drain, and measures
 * the next one. Members probe at multiples of a power of two of their clocks, so that they drain together.
 */
final class DelayWindow implements Window {
    private static final long LEAST = 256 << 10;
    private static final long PASSING_IN_ROUND = 32 << 10;
    private static final long WHILE_PROBING = 32 << 10;

    /** Added in each round, so that the windows of busy members become equal. */
    private static final long STEP = 16 << 10;

    /** Without a queue, a write can still wait for the leader's last sync, a follower's last sync, and its own. */
    private static final int BASES_IN_GOAL = 3;

    private static final long QUEUE_NANOS = 15_000_000;

    /** Smaller batches cost throughput, so this applies only for a while after a small write has passed much larger ones. */
    private static final long SHARED_QUEUE_NANOS = 3_000_000;

    private static final long SHARED_NANOS = 2_000_000_000;
    private static final int MUCH_LARGER = 4;

    private static final int BASES_BETWEEN_PROBES = 64;
    private static final int BASES_IN_DOUBT = 16;
    private static final int LEAST_ROUNDS = 3;
    private static final long SHORTEST_PERIOD = 1L << 30;
    private static final long LONGEST_PERIOD = 1L << 34;

    private final long most;
    private final TimeoutCeiling ceiling;
    private long limit = LEAST;
    private long inFlight;

    private long base;
    private long lastBase;
    private long latency;

    /** Whether a probe has found about the expected base. Members in doubt probe often, and so at the same times. */
    private boolean isConfirmed;

    // A round lasts until a write ends that has started in it.
    private long roundStart;
    private long peak;
    private long latencies;
    private int samples;

    private long passed;
    private long lastCost;
    private long sharedUntil;
    private boolean isShared;

    private boolean probing;
    private boolean hasDrained;
    private long roundsSinceProbe = LEAST_ROUNDS;
    private long probeEnd;
    private long lastEnded;

    DelayWindow(long most, long timeout, long now) {
        this.most = Math.max(LEAST, most);
        ceiling = new TimeoutCeiling(this.most, timeout, now);
        roundStart = now;
        lastEnded = now;
        sharedUntil = now;
    }

    long limit() {
        return Math.min(limit, ceiling.limit());
    }

    @Override
    public boolean hasRoom(long now) {
        probing &= probeEnd - now > 0; // a lost write must not hold up the others
        return inFlight < (probing ? WHILE_PROBING : limit());
    }

    @Override
    public boolean letsSmallPass() {
        return passed < PASSING_IN_ROUND;
    }

    @Override
    public void started(long cost, long now) {
        if (hasRoom(now)) {
            lastCost = cost;
        } else {
            passed += cost;
            sharedUntil = lastCost > MUCH_LARGER * cost ? now + SHARED_NANOS : sharedUntil;
        }
        inFlight += cost;
        peak = Math.max(peak, inFlight);
    }

    @Override
    public void ended(long cost, long extra, long started, long now) {
        inFlight -= cost;
        assert inFlight >= 0 : "more writes have ended than started";
        if (extra < 0) {
            ceiling.failed(inFlight + cost, started, now);
            return;
        }
        ceiling.succeeded(cost, now - started);
        boolean isBusy = peak >= LEAST;
        latencies += now - started;
        samples++;
        isShared = sharedUntil - now > 0;
        if (isShared && now - started < base) {
            base = (base + now - started) / 2; // on busy processors, a probe is often slower than the fastest write
        }
        if (started - roundStart >= 0) {
            endRound(isBusy, now - started);
            startRound(now);
        }
        long period = Math.clamp(
                Long.highestOneBit((isConfirmed ? BASES_BETWEEN_PROBES : BASES_IN_DOUBT) * base),
                SHORTEST_PERIOD,
                LONGEST_PERIOD);
        if (isBusy
                && roundsSinceProbe >= LEAST_ROUNDS
                && latency > 2 * QUEUE_NANOS
                && started / period != now / period
                && lastEnded / period != now / period) {
            probing = true;
            hasDrained = false;
            roundsSinceProbe = 0;
            probeEnd = now + 8 * Math.max(latency, now - started);
            startRound(now);
        }
        lastEnded = now;
    }

    private void endRound(boolean isBusy, long lastLatency) {
        if (probing) {
            probed(lastLatency);
            return;
        }
        if (++roundsSinceProbe < LEAST_ROUNDS && limit > LEAST && latency > BASES_IN_GOAL * base) {
            return; // the queue is still filling, so the latency would suggest a larger window
        }
        latency = Math.max(1, latencies / samples);
        if (!isBusy || base == 0) {
            isConfirmed = false;
            measuredBase(latency);
        } else if (latency < base) {
            base = (base + latency) / 2;
        }
        // The root damps the change, because the latency shows it only a round later.
        double ratio = Math.clamp((double) goal() / latency, 0.25, 4);
        if (ratio < 1 || peak >= limit) {
            limit = Math.clamp(
                    (long) (limit * (ratio > 2 ? 2 : Math.sqrt(ratio))) + (peak >= limit ? STEP : 0), LEAST, most);
        }
    }

    /** The first write of a probe can still wait behind those of other members, so the next one counts. */
    private void probed(long nanos) {
        probing = !hasDrained;
        hasDrained = true;
        if (!probing) {
            // no queue of other members explains this, so slower hardware need not wait for another probe
            boolean isSlower = Math.min(nanos, latency) > 3 * goal();
            isConfirmed = nanos > base / 2 && nanos < 2 * base;
            lastBase = isSlower ? 0 : Math.min(lastBase, base * 3 / 2);
            measuredBase(nanos);
        }
    }

    private long goal() {
        return BASES_IN_GOAL * base + (isShared ? SHARED_QUEUE_NANOS : QUEUE_NANOS);
    }

    /** One slow measurement can be a pause or an election. */
    private void measuredBase(long nanos) {
        base = lastBase == 0 ? nanos : Math.min(nanos, lastBase);
        lastBase = nanos;
    }

    private void startRound(long now) {
        roundStart = now;
        peak = inFlight;
        latencies = 0;
        samples = 0;
        passed = 0;
    }
}
