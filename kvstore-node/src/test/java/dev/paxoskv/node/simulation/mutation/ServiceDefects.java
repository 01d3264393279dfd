package dev.paxoskv.node.simulation.mutation;

import dev.paxoskv.node.simulation.mutation.MembershipDefects.Defect;
import java.util.List;

/** Defects of watches, leases and locks. */
final class ServiceDefects {
    private ServiceDefects() {}

    static List<Defect> all() {
        return List.of(
                new Defect(
                        "a joining watcher misses concurrent changes",
                        "watch.md, the feed",
                        List.of(new Patch(
                                "server/watch/Feed.java", "complete = scan.repeat(late);", "complete = true;"))),
                new Defect(
                        "a watcher gets the last revision twice",
                        "watch.md, the feed",
                        List.of(new Patch("server/watch/Scan.java", "next = read + 1;", "next = read;"))),
                new Defect(
                        "the changes of a revision are split",
                        "watch.md, large revisions",
                        List.of(
                                new Patch(
                                        "server/watch/Distribution.java",
                                        "ENOUGH_CHANGES = 4096;",
                                        "ENOUGH_CHANGES = 1;"),
                                new Patch(
                                        "server/watch/Distribution.java",
                                        "if (next != revision && (count",
                                        "if ((count"))),
                new Defect(
                        "lease time runs too fast",
                        "leases.md, time",
                        List.of(new Patch(
                                "server/replica/lease/LeaseClock.java",
                                "Math.min(MAX_STEP_MILLIS, millisSince(nanos))",
                                "2 * millisSince(nanos)"))),
                new Defect(
                        "only one member knows a renewal that is not in the log",
                        "leases.md, renewals",
                        List.of(new Patch(
                                "server/replica/lease/Renewals.java",
                                "otherMember.remember(ids, renewalsBefore)",
                                "CompletableFuture.completedFuture(true)"))),
                new Defect(
                        "members forget the renewals that they remember",
                        "leases.md, renewals",
                        List.of(new Patch(
                                "server/replica/lease/RememberedRenewals.java",
                                "repeat(notLogged(view.leases()));",
                                "notLogged(view.leases());"))),
                new Defect(
                        "lease time stops",
                        "leases.md, time",
                        List.of(new Patch(
                                "server/replica/lease/LeaseClock.java",
                                "if (!leading || leases.size() == 0) {",
                                "if (!leading || leases.size() == 0 || leases.time() > 20_000) {"))),
                new Defect(
                        "the newest contender owns the lock",
                        "leases.md, locks and elections",
                        List.of(new Patch(
                                "server/service/lock/Queues.java",
                                ".withSort(SortOrder.ASCEND, SortTarget.CREATE_REVISION)",
                                ".withSort(SortOrder.DESCEND, SortTarget.CREATE_REVISION)"))));
    }
}
