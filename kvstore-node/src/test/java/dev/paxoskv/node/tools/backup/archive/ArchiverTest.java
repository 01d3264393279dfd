package dev.paxoskv.node.tools.backup.archive;

import static dev.paxoskv.node.tools.backup.archive.ArchivedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.platform.input.PointInTime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an archiver keeps, reports and uploads. */
class ArchiverTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Archiver.Options BUCKET = new Archiver.Options(Duration.ofDays(1), HOUR, true, true);

    @TempDir
    private Path work;

    private final ArchivedCluster cluster = ArchivedCluster.withId(1);
    private final MemoryArchiveStore store = new MemoryArchiveStore();
    private final ArchiveFiles files = new ArchiveFiles(store, new ClusterId(1));

    private void write(Archiving archiving, int count, Duration pause) throws IOException {
        archiving.step();
        for (int i = 0; i < count; i++) {
            cluster.pass(pause);
            archiving.write(put("k", "v"));
        }
    }

    @Test
    void keepsTheLogOfAMissingSnapshotAndReportsItUntilItExpires() throws IOException {
        Archiving archiving = new Archiving(cluster, store);
        write(archiving, 1, HOUR);
        String oldest = files.path(Catalog.of(files).snapshots().getFirst().name());
        byte[] away = Objects.requireNonNull(store.files().remove(oldest));
        write(archiving, 3, MINUTE);
        assertThat(Archiving.open(store).verify(work).problems())
                .isEqualTo(archiving.archiver().health().damage())
                .singleElement()
                .asString()
                .contains("the oldest snapshot");
        assertThat(archiving.events())
                .filteredOn(event -> event.contains("is missing"))
                .hasSize(1);

        store.put(oldest, away);
        assertThat(Archiving.open(store).verify(work).problems()).isEmpty();
        assertThat(Catalog.of(files).windows())
                .singleElement()
                .extracting(RestoreWindow::firstSlot)
                .isEqualTo(1L);

        store.delete(oldest);
        write(archiving, 5, HOUR);
        assertThat(archiving.archiver().health().damage()).isEmpty();
        assertThat(Catalog.of(files).starts())
                .containsExactly(
                        new Part.Start(Catalog.of(files).snapshots().getFirst().slot()));
    }

    @Test
    void steadySkewIsReportedAndOnlyItsChangeIsInDoubt() throws IOException {
        Archiving slow = new Archiving(
                cluster, store, Archiving.OPTIONS, Clock.offset(cluster.clock(), Duration.ofSeconds(-15)));
        write(slow, 3, MINUTE);
        try (Replay state =
                Archiving.open(store).stateAt(new PointInTime.Ago(Duration.ofSeconds(30)), cluster.clock(), work)) {
            assertThat(state.view().revision()).isEqualTo(3);
        }
        assertThat(slow.archiver().health().skewMillis()).isEqualTo(15_000);
        assertThat(slow.archiver().health().doubts()).isZero();
        assertThat(slow.events())
                .filteredOn(event -> event.contains("15 s behind"))
                .hasSize(1);

        cluster.shiftLeaderClock(MINUTE, false);
        write(slow, 3, MINUTE);
        assertThat(slow.archiver().health().doubts()).isOne();
    }

    @Test
    void snapshotIsOverdueOnlyFromTheFirstWriteThatNeedsIt() throws IOException {
        Archiving archiving = new Archiving(cluster, store);
        Archiver archiver = archiving.archiver();
        archiving.step();
        cluster.pass(Duration.ofDays(1));
        archiving.step();
        cluster.write(put("k", "v"));
        assertThat(archiver.copyLog()).isFalse();
        cluster.pass(MINUTE);
        assertThat(archiver.health().snapshotOverdue()).isEqualTo(MINUTE);
        archiver.maintain();
        assertThat(archiver.health().snapshotOverdue()).isZero();
    }

    @Test
    void bucketGetsFewHeadsAndLittleLogTwice() throws IOException {
        write(new Archiving(cluster, store, BUCKET), 960, Duration.ZERO);
        assertThat(store.written())
                .filteredOn(file -> file.name().contains("/heads/"))
                .hasSize(97);
        assertThat(store.written())
                .filteredOn(file -> file.name().endsWith("/head"))
                .hasSize(1);
        // One segment and a merge each minute would upload the first entry 17 times.
        assertThat(store.written())
                .filteredOn(file -> file.name().contains(Names.of("log", 2)))
                .hasSizeBetween(2, 8);
    }

    @Test
    void hourlyHeadsContinueASingleOneAndRevealALoss() throws IOException {
        write(new Archiving(cluster, store), 1, MINUTE);
        Archiving archiving = new Archiving(cluster, store, BUCKET);
        write(archiving, 4, HOUR);
        write(archiving, 1, MINUTE);
        assertThat(store.list(files.path(Heads.DIRECTORY))).hasSize(2);
        assertThat(Archiving.open(store).verify(work).problems()).isEmpty();

        files.delete(Catalog.of(files).segments().getLast());
        assertThatThrownBy(() -> Archiving.open(store).latest(work)).hasMessageContaining("are missing");
        store.files().keySet().removeIf(name -> name.contains("/heads/"));
        assertThatThrownBy(() -> Archiving.open(store).latest(work)).hasMessageContaining(Head.LOST);
    }
}
