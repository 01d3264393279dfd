package dev.paxoskv.node.server.watch;

import java.time.Duration;

/**
 * When watchers without events are told the revision of the store. They can resume only from a revision that is not compacted.
 *
 * @param interval the time between two notifications
 * @param revisions after this number of revisions, a notification is due before its time
 */
public record ProgressRule(Duration interval, long revisions) {
    /** As in etcd, for a store that does not compact by itself. */
    static final ProgressRule WITHOUT_COMPACTION = new ProgressRule(Duration.ofMinutes(10), Long.MAX_VALUE);

    private static final long LEAST_MILLIS = 100;

    /** A watcher skips the notification after an event, so its revision is up to two of these parts of the history old. */
    private static final int PARTS = 5;

    /**
     * Returns the rule for a node's settings.
     *
     * @param configured the interval; zero to follow the retention
     * @param retention how long a revision stays readable; zero for no limit
     * @param maxRevisions how many revisions stay readable; 0 for no limit
     */
    public static ProgressRule of(Duration configured, Duration retention, long maxRevisions) {
        long longest = WITHOUT_COMPACTION.interval.toMillis();
        long usual = retention.isZero() ? longest : Math.min(longest, retention.toMillis() / PARTS);
        return new ProgressRule(
                Duration.ofMillis(Math.max(LEAST_MILLIS, configured.isZero() ? usual : configured.toMillis())),
                maxRevisions == 0 ? Long.MAX_VALUE : Math.ceilDiv(maxRevisions, PARTS));
    }
}
