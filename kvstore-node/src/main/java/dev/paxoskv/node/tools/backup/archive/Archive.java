package dev.paxoskv.node.tools.backup.archive;

import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.platform.input.Times;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The archive of one cluster, for reading, as it was when it was opened. An archiver may write to it meanwhile. Methods throw
 * an {@link ArchiveException} if a point cannot be restored or a file is damaged, and an {@link IOException} if the store
 * fails. Those with a work directory need as much space there as a node.
 */
public final class Archive implements Backup {
    private final ArchiveFiles files;
    private final Catalog catalog;
    private final Consumer<String> warnings;

    private Archive(ArchiveFiles files, Catalog catalog, Consumer<String> warnings) {
        this.warnings = warnings;
        this.files = files;
        this.catalog = catalog;
    }

    /**
     * Opens an archive that has a restorable point.
     *
     * @param cluster empty for the only one in the store
     * @param warnings receives what users should know about a result, such as a damaged snapshot that was passed over
     */
    public static Archive open(ArchiveStore store, Optional<ClusterId> cluster, Consumer<String> warnings)
            throws IOException {
        List<ClusterId> found = clusters(store);
        if (found.isEmpty()) {
            throw new ArchiveException(store + " has no archive, and is not the file of a snapshot");
        }
        if (cluster.isEmpty() && found.size() > 1) {
            throw new ArchiveException(store + " has archives of several clusters. Choose one with --from-cluster:"
                    + describe(store, found));
        }
        ClusterId chosen = cluster.orElse(found.getFirst());
        if (!found.contains(chosen)) {
            throw new ArchiveException(store + " has no archive of cluster " + chosen + ", only of "
                    + found.stream().map(ClusterId::toString).collect(Collectors.joining(", "))
                    + ". To use another cluster's archive, name it with --from-cluster:" + describe(store, found));
        }
        ArchiveFiles files = new ArchiveFiles(store, chosen);
        Catalog catalog = Catalog.of(files);
        if (catalog.windows().isEmpty()) {
            throw new ArchiveException(catalog.missingBase()
                    .orElse("the archive of cluster " + chosen + " in " + store
                            + " has no snapshot yet, so nothing can be restored"));
        }
        return new Archive(files, catalog, warnings);
    }

    /** Returns the clusters that have an archive in a store. */
    public static List<ClusterId> clusters(ArchiveStore store) throws IOException {
        return store.directories().stream()
                .filter(name -> name.matches("[0-9a-f]{16}"))
                .sorted()
                .map(name -> new ClusterId(Long.parseUnsignedLong(name, 16)))
                .toList();
    }

    /**
     * Returns the cluster whose archive begins after all others have ended, as after a restore. Empty if the store has fewer
     * than two, or if several clusters may be running.
     */
    public static Optional<ClusterId> successor(ArchiveStore store) throws IOException {
        List<ClusterId> found = clusters(store);
        Map<ClusterId, List<RestoreWindow>> windows = new HashMap<>();
        try {
            for (ClusterId cluster : found.size() > 1 ? found : List.<ClusterId>of()) {
                windows.put(
                        cluster, Catalog.of(new ArchiveFiles(store, cluster)).windows());
            }
        } catch (ArchiveException _) {
            return Optional.empty(); // open lists the clusters, with this error
        }
        if (windows.values().stream().anyMatch(List::isEmpty)) {
            return Optional.empty();
        }
        return windows.entrySet().stream()
                .filter(last -> windows.entrySet().stream()
                        .filter(other -> !other.getKey().equals(last.getKey()))
                        .allMatch(other -> other.getValue().getLast().toMillis()
                                < last.getValue().getFirst().fromMillis()))
                .map(Map.Entry::getKey)
                .findAny();
    }

    /** Returns a line for each cluster, with the times that its archive has. */
    private static String describe(ArchiveStore store, List<ClusterId> clusters) {
        return clusters.stream()
                .map(cluster -> "\n  " + cluster + "  " + span(new ArchiveFiles(store, cluster)))
                .collect(Collectors.joining());
    }

    private static String span(ArchiveFiles files) {
        try {
            List<RestoreWindow> windows = Catalog.of(files).windows();
            return windows.isEmpty()
                    ? "has no snapshot"
                    : "from " + Times.local(windows.getFirst().fromMillis()) + " (revision "
                            + windows.getFirst().firstRevision() + ") to "
                            + Times.local(windows.getLast().toMillis());
        } catch (IOException | ArchiveException e) { // such as one with another key, which must not hide the others
            return "cannot be read: " + e.getMessage();
        }
    }

    public ClusterId cluster() {
        return files.cluster();
    }

    public Catalog catalog() {
        return catalog;
    }

    @Override
    public String kind() {
        return "archive";
    }

    @Override
    public String origin() {
        return "cluster " + cluster();
    }

    @Override
    public String start() {
        return Times.withAge(catalog.windows().getFirst().fromMillis());
    }

    @Override
    public String end() {
        return "the archive ends at " + Times.withAge(catalog.endMillis());
    }

    /**
     * Returns the state at a point. For a revision, that is the state just before the next one, because changes of users, roles,
     * quotas and leases create no revision. The caller closes it.
     */
    public Replay stateAt(PointInTime point, Clock clock, Path workDirectory) throws IOException {
        Points points = new Points(files, catalog, clock);
        ReplayPoint target = find(points, point);
        if (target.revision() == ReplayPoint.ANY) {
            return replay(target, workDirectory);
        }
        Replay ahead = replay(target, workDirectory, warnings, replay -> pass(replay, target));
        if (ahead.view().revision() <= target.revision()) {
            return checked(ahead, points, target);
        }
        // Only its execution shows whether a command creates a revision, and a replay cannot go back.
        Replay.Place end = ahead.beforeLastCommand();
        Replay.Step last = ahead.lastStep();
        long next = ahead.view().revision();
        ahead.close();
        Replay state = replay(target, workDirectory, _ -> {}, replay -> {
            replay.advanceTo(end);
            replay.applyPartOf(last, target.revision());
        });
        if (state.view().revision() != target.revision()) {
            state.close();
            throw insideACommand(target, next);
        }
        return state;
    }

    /** Advances to the first command after the target's revision, or as far as the log is known. */
    private void pass(Replay replay, ReplayPoint target) throws IOException {
        String unknown = ". Changes of users, roles and quotas after revision " + target.revision() + " may be missing";
        try {
            boolean ended = replay.advanceTo(
                    target.slot(), (_, outcome) -> ReplayPoint.revisionAfter(outcome) <= target.revision());
            if (ended && replay.view().revision() == target.revision()) {
                catalog.gapAfter(target.window())
                        .ifPresent(gap -> warnings.accept("there is a gap " + gap.text() + unknown));
            }
        } catch (DamagedFileException damage) {
            if (replay.view().revision() < target.revision()) {
                throw damage;
            }
            warnings.accept(damage.getMessage() + unknown);
        }
    }

    /** Takes one replay where {@link #stateAt} takes two, because the keys of an earlier revision can still be read. */
    @Override
    public PastKeys keysAt(@Nullable PointInTime point, Clock clock, Path workDirectory) throws IOException {
        if (point == null) {
            Replay state = latest("--at", workDirectory);
            return new PastKeys(state.view(), state.view().revision(), state::close);
        }
        Points points = new Points(files, catalog, clock);
        ReplayPoint target = find(points, point);
        Replay state = checked(replay(target, workDirectory), points, target);
        return new PastKeys(
                state.view(), Math.min(target.revision(), state.view().revision()), state.millisOfStop(), state::close);
    }

    private ReplayPoint find(Points points, PointInTime point) throws IOException {
        try {
            return points.exactly(point);
        } catch (UnreachablePointException unknown) {
            throw points.isBeforeTheStart(point)
                    ? new UnreachablePointException(unknown.getMessage() + whereElse())
                    : unknown;
        }
    }

    /** Each restore and recovery begins a new archive, so an earlier point is often in that of another cluster. */
    private String whereElse() throws IOException {
        List<ClusterId> others = clusters(files.store()).stream()
                .filter(each -> !each.equals(cluster()))
                .toList();
        return catalog.missingBase().map(damage -> "; " + damage).orElse("")
                + (others.isEmpty()
                        ? ""
                        : ". To read the archive of an earlier cluster, name it with --from-cluster:"
                                + describe(files.store(), others));
    }

    private static Replay checked(Replay replay, Points points, ReplayPoint target) {
        long reached = replay.view().revision();
        if (target.revision() == ReplayPoint.ANY || target.revision() <= reached) {
            return replay;
        }
        replay.close();
        throw points.beyond(target.window(), "revision " + target.revision(), "revision, " + reached);
    }

    private static ArchiveException insideACommand(ReplayPoint target, long reached) {
        return new ArchiveException("revision " + target.revision()
                + " is one of several that one expiry of leases created. The state after that is revision " + reached);
    }

    /** Returns the newest state, unless the archive may once have had a newer one. The caller closes it. */
    public Replay latest(Path workDirectory) throws IOException {
        return latest("--to", workDirectory);
    }

    private Replay latest(String optionOfPoint, Path workDirectory) throws IOException {
        RestoreWindow window = catalog.windows().getLast();
        String advice = ". Name the point with " + optionOfPoint + ": a time up to " + Times.local(window.toMillis())
                + ", or a revision from 'paxoskv archive log'";
        if (!catalog.reachesTheEnd()) {
            throw new ArchiveException(
                    "the archive ends with a gap " + catalog.gaps().getLast().text() + advice);
        }
        if (!catalog.knowsItsEnd()) {
            throw new ArchiveException(Head.LOST + advice);
        }
        return replay(ReplayPoint.endOf(window), workDirectory);
    }

    /** Returns the state after a slot. The caller closes it. */
    public Replay stateAfterSlot(long slot, Path workDirectory) throws IOException {
        RestoreWindow window = catalog.windows().stream()
                .filter(each -> each.firstSlot() <= slot && slot <= each.lastSlot())
                .findFirst()
                .orElseThrow(() -> new ArchiveException("log index " + slot + " is not restorable"));
        return replay(new ReplayPoint(window, slot, ReplayPoint.ANY), workDirectory);
    }

    private Replay replay(ReplayPoint target, Path workDirectory) throws IOException {
        return replay(target, workDirectory, warnings, replay -> {
            if (replay.view().revision() < target.revision()) {
                boolean _ = replay.advanceTo(
                        target.slot(), (_, outcome) -> ReplayPoint.revisionAfter(outcome) < target.revision());
            }
        });
    }

    private interface Advance {
        void of(Replay replay) throws IOException;
    }

    private Replay replay(ReplayPoint target, Path work, Consumer<String> damage, Advance advance) throws IOException {
        Replay replay = Replay.towards(files, target, work, damage);
        try {
            advance.of(replay);
            return replay;
        } catch (IOException | RuntimeException e) {
            replay.close();
            throw e;
        }
    }

    /** Replays everything, and compares hashes. */
    public Verification verify(Path workDirectory) throws IOException {
        return Verification.of(files, catalog, workDirectory);
    }

    @Override
    public void changes(
            byte[] prefix,
            Optional<PointInTime> from,
            Optional<PointInTime> to,
            Clock clock,
            Path workDirectory,
            ChangeLog.Reader reader)
            throws IOException {
        Points points = new Points(files, catalog, clock);
        RestoreWindow oldest = catalog.windows().getFirst();
        if (from.isPresent() && points.isBeforeTheStart(from.get())) {
            warnings.accept("the archive has no changes before " + Times.local(oldest.fromMillis()) + " (revision "
                    + oldest.firstRevision() + ")" + whereElse());
        }
        ReplayPoint start = from.isPresent()
                ? points.start(from.get())
                : new ReplayPoint(oldest, oldest.firstSlot(), ReplayPoint.ANY);
        ReplayPoint end = to.isPresent()
                ? points.near(to.get())
                : ReplayPoint.endOf(catalog.windows().getLast());
        ChangeLog log = new ChangeLog(files, catalog, prefix, reader, warnings);
        log.read(start, end, workDirectory);
        // This can take another replay, and any change proves the order.
        if (log.isEmpty() && from.isPresent() && to.isPresent()) {
            requireOrder(points, from.get(), to.get(), workDirectory);
        }
    }

    /** Accepts a revision and a time whose order the archive does not know. */
    private void requireOrder(Points points, PointInTime from, PointInTime to, Path work) throws IOException {
        boolean backwards;
        if (from instanceof PointInTime.Revision(long first)) {
            if (to instanceof PointInTime.Revision(long last)) {
                backwards = first > last;
            } else {
                ReplayPoint end = points.near(to);
                backwards = points.millis(to) <= end.window().toMillis() && first > revisionAt(end, work);
            }
        } else if (to instanceof PointInTime.Revision(long last)) {
            ReplayPoint start = points.near(from);
            backwards = points.millis(from) >= start.window().fromMillis() && revisionAt(start, work) > last;
        } else {
            backwards = points.millis(from) > points.millis(to);
        }
        if (backwards) {
            throw new ArchiveException(Points.BACKWARDS);
        }
    }

    private long revisionAt(ReplayPoint target, Path workDirectory) throws IOException {
        try (Replay replay = replay(target, workDirectory)) {
            return replay.view().revision();
        }
    }
}
