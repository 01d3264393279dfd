package dev.paxoskv.node.archive;

import dev.paxoskv.node.input.PointInTime;
import dev.paxoskv.node.paxos.model.ClusterId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The archive of one cluster, for reading, as it was when it was opened. An archiver may write to it meanwhile. Methods throw
 * an {@link ArchiveException} if a point cannot be restored or a file is damaged, and an {@link IOException} if the store
 * fails. Those with a work directory need as much space there as a node.
 */
public final class Archive {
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
        String names = found.stream().map(ClusterId::toString).collect(Collectors.joining(", "));
        if (found.isEmpty()) {
            throw new ArchiveException(store + " has no archive");
        }
        if (cluster.isEmpty() && found.size() > 1) {
            throw new ArchiveException(
                    store + " has archives of several clusters: " + names + ". Choose one with --from-cluster");
        }
        ClusterId chosen = cluster.orElse(found.getFirst());
        if (!found.contains(chosen)) {
            throw new ArchiveException(store + " has no archive of cluster " + chosen + ", only of " + names
                    + ". To use another cluster's archive, name it with --from-cluster");
        }
        ArchiveFiles files = new ArchiveFiles(store, chosen);
        Catalog catalog = Catalog.of(files);
        if (catalog.windows().isEmpty()) {
            throw new ArchiveException("the archive of cluster " + chosen + " in " + store
                    + " has no snapshot yet, so nothing can be restored");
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

    public ClusterId cluster() {
        return files.cluster();
    }

    public Catalog catalog() {
        return catalog;
    }

    /** Returns the state at a point. The caller closes it. */
    public Replay stateAt(PointInTime point, Clock clock, Path workDirectory) throws IOException {
        Points points = new Points(files, catalog, clock);
        Target target = points.exactly(point);
        Replay replay = replay(target, workDirectory);
        long reached = replay.view().revision();
        if (target.revision() == Target.ANY || target.revision() == reached) {
            return replay;
        }
        replay.close();
        String wanted = "revision " + target.revision();
        throw reached < target.revision()
                ? points.beyond(target.window(), wanted, "revision, " + reached)
                : new ArchiveException(wanted + " is one of several that one command created, such as the expiry of"
                        + " leases. The state after that command is revision " + reached);
    }

    /** Returns the newest state, unless the archive may once have had a newer one. The caller closes it. */
    public Replay latest(Path workDirectory) throws IOException {
        Window window = catalog.windows().getLast();
        String advice = ". Name the point with --to: a time up to " + Instant.ofEpochMilli(window.toMillis())
                + ", or a revision from 'paxoskv archive log'";
        if (!catalog.reachesTheEnd()) {
            throw new ArchiveException(
                    "the archive ends with a gap " + catalog.gaps().getLast().text() + advice);
        }
        if (!catalog.knowsItsEnd()) {
            throw new ArchiveException(Head.LOST + advice);
        }
        return replay(Target.endOf(window), workDirectory);
    }

    /** Returns the state after a slot. The caller closes it. */
    public Replay stateAfterSlot(long slot, Path workDirectory) throws IOException {
        Window window = catalog.windows().stream()
                .filter(each -> each.firstSlot() <= slot && slot <= each.lastSlot())
                .findFirst()
                .orElseThrow(() -> new ArchiveException("log index " + slot + " is not restorable"));
        return replay(new Target(window, slot, Target.ANY), workDirectory);
    }

    private Replay replay(Target target, Path workDirectory) throws IOException {
        Replay replay = Replay.towards(files, target, workDirectory, warnings);
        try {
            if (replay.view().revision() < target.revision()) {
                boolean _ = replay.advanceTo(
                        target.slot(), (_, outcome) -> Target.revisionAfter(outcome) < target.revision());
            }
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

    /**
     * Reports the changes of the keys with a prefix, in order. Fails if the points are in the wrong order.
     *
     * @param from the point after which they begin; empty for the start of the archive
     * @param to the point at which they end; empty for the end of the archive
     */
    public void changes(
            byte[] prefix,
            Optional<PointInTime> from,
            Optional<PointInTime> to,
            Clock clock,
            Path workDirectory,
            ChangeLog.Reader reader)
            throws IOException {
        Points points = new Points(files, catalog, clock);
        Window oldest = catalog.windows().getFirst();
        Target start = from.isPresent()
                ? points.start(from.get(), warnings)
                : new Target(oldest, oldest.firstSlot(), Target.ANY);
        Target end = to.isPresent()
                ? points.near(to.get())
                : Target.endOf(catalog.windows().getLast());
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
                Target end = points.near(to);
                backwards = points.millis(to) <= end.window().toMillis() && first > revisionAt(end, work);
            }
        } else if (to instanceof PointInTime.Revision(long last)) {
            Target start = points.near(from);
            backwards = points.millis(from) >= start.window().fromMillis() && revisionAt(start, work) > last;
        } else {
            backwards = points.millis(from) > points.millis(to);
        }
        if (backwards) {
            throw new ArchiveException("--from is after --to. Give the older point with --from");
        }
    }

    private long revisionAt(Target target, Path workDirectory) throws IOException {
        try (Replay replay = replay(target, workDirectory)) {
            return replay.view().revision();
        }
    }
}
