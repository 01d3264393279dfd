package dev.paxoskv.node.tools.backup.archive;

import dev.paxoskv.node.data.snapshot.SnapshotSink;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * The result of a replay of a whole archive. From each snapshot it replays to the next one, which must have the same state.
 * After a problem it continues with the next snapshot.
 *
 * @param snapshots the number of intact snapshots
 * @param commands the number of replayed commands
 * @param replayTime the time for them, with the reading of their segments
 * @param hashes the number of hashes that were equal to those of the cluster
 * @param problems the damage that was found, for users
 */
public record Verification(int snapshots, long commands, Duration replayTime, long hashes, List<String> problems) {
    static Verification of(ArchiveFiles files, Catalog catalog, Path workDirectory) throws IOException {
        Run run = new Run(files, workDirectory);
        for (RestoreWindow window : catalog.windows()) {
            run.verify(window);
        }
        run.problems.addAll(catalog.losses());
        return new Verification(run.snapshots, run.commands, run.replayTime, run.hashes, List.copyOf(run.problems));
    }

    private static final class Run {
        private final ArchiveFiles files;
        private final Path workDirectory;
        private final List<String> problems = new ArrayList<>();
        private int snapshots;
        private long commands;
        private Duration replayTime = Duration.ZERO;
        private long hashes;

        Run(ArchiveFiles files, Path workDirectory) {
            this.files = files;
            this.workDirectory = workDirectory;
        }

        void verify(RestoreWindow window) throws IOException {
            List<Part.Snapshot> bases = intact(window.snapshots());
            OptionalLong expected = OptionalLong.empty();
            for (int i = 0; i < bases.size(); i++) {
                boolean isLast = i + 1 == bases.size();
                try (Replay replay = Replay.of(files, window, bases.get(i), workDirectory)) {
                    snapshots++;
                    if (expected.isPresent()) {
                        compare(bases.get(i), expected.getAsLong(), replay.stateHash());
                    }
                    advance(
                            replay,
                            isLast ? window.lastSlot() : bases.get(i + 1).slot());
                    expected = isLast ? OptionalLong.empty() : OptionalLong.of(replay.stateHash());
                } catch (ArchiveException damage) {
                    problems.add(String.valueOf(damage.getMessage()));
                    expected = OptionalLong.empty();
                }
            }
        }

        /** A restore starts before a damaged snapshot, so the log after that one must be replayed too. */
        private List<Part.Snapshot> intact(List<Part.Snapshot> all) throws IOException {
            List<Part.Snapshot> intact = new ArrayList<>();
            for (Part.Snapshot snapshot : all) {
                try {
                    files.read(snapshot, SnapshotSink.NONE);
                    intact.add(snapshot);
                } catch (DamagedFileException damage) {
                    problems.add(String.valueOf(damage.getMessage()));
                }
            }
            return intact;
        }

        private void compare(Part.Snapshot snapshot, long replayed, long loaded) {
            if (replayed == loaded) {
                hashes++;
            } else {
                problems.add(files.path(snapshot.name()) + " has another state than the replay up to its log index");
            }
        }

        private void advance(Replay replay, long slot) throws IOException {
            long start = System.nanoTime();
            try {
                replay.advanceTo(slot);
            } finally {
                replayTime = replayTime.plusNanos(System.nanoTime() - start);
                commands += replay.commands();
                hashes += replay.comparedHashes();
            }
        }
    }
}
