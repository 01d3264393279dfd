package dev.paxoskv.node.tools.backup.archive;

import static dev.paxoskv.node.tools.backup.archive.ArchivedCluster.put;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes archives, damages them, and reads them. */
class ArchiveTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir
    private Path work;

    private final ArchivedCluster cluster = ArchivedCluster.withId(1);
    private final MemoryArchiveStore store = new MemoryArchiveStore();
    private final ArchiveFiles files = new ArchiveFiles(store, new ClusterId(1));
    private final Archiving archiving = new Archiving(cluster, store);

    private final List<String> warnings = new ArrayList<>();

    @BeforeEach
    void begin() throws IOException {
        archiving.step();
    }

    private Archive archive() throws IOException {
        return Archive.open(store, Optional.empty(), warnings::add);
    }

    private static PointInTime time(long millis) {
        return new PointInTime.Time(Instant.ofEpochMilli(millis));
    }

    private String valueAt(PointInTime point) throws IOException {
        try (Replay state = archive().stateAt(point, cluster.clock(), work)) {
            KeyValue found = state.view().get("k".getBytes(UTF_8));
            return found == null ? "none" : new String(found.value(), UTF_8);
        }
    }

    private void assertRejected(PointInTime point, String reason) {
        assertThatThrownBy(() -> valueAt(point))
                .isInstanceOf(ArchiveException.class)
                .hasMessageContaining(reason);
        assertThat(work).isEmptyDirectory();
    }

    private void assertLatestIsRestorable() throws IOException {
        try (Replay state = archive().latest(work)) {
            assertThat(state.stateHash()).isEqualTo(cluster.stateHash(cluster.slot()));
        }
    }

    /** Writes the values 1, 2 and so on, a second apart, at the revisions 2, 3 and so on. */
    private void writeValues(int count) throws IOException {
        for (int i = 1; i <= count; i++) {
            archiving.write(put("k", Integer.toString(i)));
        }
    }

    private String segment(int index) throws IOException {
        return files.path(Catalog.of(files).segments().get(index).name());
    }

    @Test
    void stateAtATimeHasExactlyTheEarlierWrites() throws IOException {
        writeValues(3);

        assertThat(valueAt(time(ArchivedCluster.START + 1000))).isEqualTo("none");
        assertThat(valueAt(time(ArchivedCluster.START + 1001))).isEqualTo("1");
        assertThat(valueAt(new PointInTime.Ago(Duration.ofMillis(500)))).isEqualTo("2");
        assertThat(work).isEmptyDirectory();
    }

    @Test
    void restoresARevisionInsideABatch() throws IOException {
        archiving.write(put("k", "1"), put("k", "2"), put("k", "3"));

        assertThat(valueAt(new PointInTime.Revision(1))).isEqualTo("none");
        assertThat(valueAt(new PointInTime.Revision(3))).isEqualTo("2");
        assertRejected(new PointInTime.Revision(5), "after the newest restorable revision, 4");
    }

    @Test
    void namesATransactionThatOnlyPutsOneKeyAPut() throws IOException {
        archiving.write(
                new Operation.Txn(
                        List.of(), List.of(put("k", "1"), Operation.Range.of("k".getBytes(UTF_8))), List.of()),
                new Operation.Txn(List.of(), List.of(put("k", "2"), put("other", "2")), List.of()));
        List<String> requests = new ArrayList<>();
        archive()
                .changes(
                        "k".getBytes(UTF_8),
                        Optional.empty(),
                        Optional.empty(),
                        cluster.clock(),
                        work,
                        new ChangeLog.Reader() {
                            @Override
                            public boolean changed(ChangeLog.Change change) {
                                return requests.add(change.request());
                            }

                            @Override
                            public void skipped(Gap gap) {
                                requests.add(gap.text());
                            }
                        });
        assertThat(requests).containsExactly("put", "txn");
    }

    @Test
    void rejectsTimesOutsideTheWindow() throws IOException {
        writeValues(1);
        cluster.pass(MINUTE);

        assertRejected(
                time(ArchivedCluster.START - 1),
                "before the oldest restorable time, " + Times.local(ArchivedCluster.START));
        assertRejected(time(cluster.now() + 1), "is in the future");
        assertRejected(
                time(cluster.now()), "after the newest restorable time, " + Times.local(ArchivedCluster.START + 1000));
    }

    @Test
    void windowGrowsWhileTheClusterIsIdle() throws IOException {
        writeValues(1);
        cluster.pass(MINUTE);
        archiving.step();

        assertThat(valueAt(time(cluster.now()))).isEqualTo("1");
        assertThat(archiving.archiver().status().toMillis()).isEqualTo(cluster.now());
    }

    @Test
    void recordsAGapIfTheMembersHaveDroppedTheLog() throws IOException {
        writeValues(2);
        cluster.pass(MINUTE);
        cluster.write(put("k", "lost"));
        cluster.write(put("k", "3"));
        cluster.dropLog();
        archiving.step();
        archiving.write(put("k", "4"));

        assertRejected(time(ArchivedCluster.START + 30_000), "had dropped this part of the log");
        assertRejected(new PointInTime.Revision(4), "is in the gap");
        assertThat(valueAt(new PointInTime.Revision(3))).isEqualTo("2");
        assertThat(archive().verify(work).problems()).isEmpty();
        assertThat(archiving.archiver().status().gaps()).isEqualTo(1);
        assertLatestIsRestorable();
    }

    @Test
    void reportsAMissingSegmentAndTakesANewSnapshot() throws IOException {
        writeValues(3);
        store.delete(segment(1));

        assertThat(archive().verify(work).problems()).singleElement().asString().contains("are missing");
        assertThatThrownBy(() -> archive().latest(work)).hasMessageContaining("ends with a gap");
        assertRejected(new PointInTime.Revision(4), "are missing");
        assertThat(valueAt(new PointInTime.Revision(2))).isEqualTo("1");

        cluster.pass(MINUTE);
        archiving.step();
        assertLatestIsRestorable();
    }

    @Test
    void reportsTheLossOfTheNewestSegment() throws IOException {
        writeValues(2);
        store.delete(segment(1));

        assertThatThrownBy(() -> archive().latest(work)).hasMessageContaining("are missing");
    }

    @Test
    void withoutTheHeadOnlyANamedPointIsRestored() throws IOException {
        writeValues(2);
        store.delete(segment(1));
        store.put(files.path(Head.NAME), "2 0 0\n".getBytes(UTF_8));
        assertThatThrownBy(() -> archive().latest(work)).hasMessageContaining("head is missing or damaged");
        store.delete(files.path(Head.NAME));
        assertThatThrownBy(() -> archive().latest(work)).hasMessageContaining("head is missing or damaged");
        assertThat(archive().verify(work).problems()).containsExactly(Head.LOST);
        assertThat(valueAt(new PointInTime.Revision(2))).isEqualTo("1");

        new Archiving(cluster, store).step();
        assertLatestIsRestorable();
    }

    @Test
    void headKeepsShowingALossUntilTheLogIsCopiedAgain() throws IOException {
        for (int i = 0; i < 60; i++) {
            cluster.write(put("k", "v"));
        }
        archiving.step();
        store.delete(segment(1));
        store.delete(segment(0));
        Archiving next = new Archiving(cluster, store);
        assertThat(next.archiver().copyLog()).as("has more").isTrue();
        assertThatThrownBy(() -> archive().latest(work)).hasMessageContaining("are missing");
        next.step();
        assertThat(archive().catalog().gaps()).isEmpty();
        assertLatestIsRestorable();
    }

    @Test
    void startsFromTheSnapshotBeforeADamagedOne() throws IOException {
        writeForHours(1);
        writeValues(2);
        String newest = files.path(archive().catalog().snapshots().get(1).name());
        byte[] intact = Objects.requireNonNull(store.files().get(newest));
        for (int position : List.of(0, intact.length / 2, intact.length - 1)) {
            byte[] changed = intact.clone();
            changed[position] ^= 1;
            for (byte[] damaged : List.of(changed, Arrays.copyOf(intact, position))) {
                store.put(newest, damaged);
                warnings.clear();
                assertLatestIsRestorable();
                assertThat(warnings).singleElement().asString().contains(newest, "the snapshot before it");
            }
        }
        Verification verified = archive().verify(work);
        assertThat(verified.problems()).singleElement().asString().contains(newest);
        assertThat(verified.commands()).isEqualTo(5);
    }

    @Test
    void replacesTheOnlySnapshotIfItIsDamaged() throws IOException {
        writeValues(1);
        String only = files.path(archive().catalog().snapshots().getFirst().name());
        store.put(only, new byte[100]);
        assertRejected(new PointInTime.Revision(2), only);
        cluster.pass(MINUTE);
        archiving.step();
        assertThat(archiving.events()).anyMatch(event -> event.contains(only));
        assertLatestIsRestorable();
    }

    @Test
    void findsEveryChangedByteAndEveryTruncationOfASegment() throws IOException {
        writeValues(1);
        Part.Segment part = Catalog.of(files).segments().getFirst();
        byte[] intact = files.read(part).encode();
        for (int i = 0; i < intact.length; i++) {
            byte[] changed = intact.clone();
            changed[i] ^= 1;
            for (byte[] damaged : List.of(changed, Arrays.copyOf(intact, i))) {
                store.put(segment(0), damaged);
                assertThatThrownBy(() -> files.read(part)).hasMessageContaining("truncated or changed");
            }
        }
        assertRejected(new PointInTime.Revision(2), segment(0));
        assertThat(archive().verify(work).problems()).hasSize(1);
    }

    @Test
    void findsAChangedSegmentWithAValidChecksum() throws IOException {
        writeValues(3);
        ArchivedCluster other = ArchivedCluster.withId(1);
        for (String value : List.of("1", "other")) {
            other.pass(Duration.ofSeconds(1));
            other.write(put("k", value));
        }
        LogSegment real = files.read(Catalog.of(files).segments().get(1));
        List<Entry> entries = other.read(3).entries();

        var _ = files.put(new LogSegment(real.cluster(), 3, real.previous(), entries, real.chainHashes()));
        assertRejected(new PointInTime.Revision(4), "the cluster recorded another hash");

        var _ = files.put(new LogSegment(real.cluster(), 3, real.previous(), entries, new TreeMap<>()));
        assertRejected(new PointInTime.Revision(4), "does not continue the segment before it");
    }

    @Test
    void keepsClustersApart() throws IOException {
        writeValues(1);
        Archiving other = new Archiving(ArchivedCluster.withId(2), store);
        other.step();
        other.write(put("k", "other"));

        assertThatThrownBy(this::archive).hasMessageContaining("several clusters");
        assertThatThrownBy(() -> Archive.open(store, Optional.of(new ClusterId(3)), warnings::add))
                .hasMessageContaining("no archive of cluster 0000000000000003");
        store.put(
                segment(0), Objects.requireNonNull(store.files().get(segment(0).replace("1/log", "2/log"))));
        assertThatThrownBy(() -> Archive.open(store, Optional.of(new ClusterId(1)), warnings::add)
                        .latest(work))
                .hasMessageContaining("it belongs to cluster 0000000000000002");
    }

    @Test
    void refusesToContinueAnotherHistoryWithTheSameId() throws IOException {
        writeValues(2);
        Set<String> before = Set.copyOf(store.files().keySet());
        ArchivedCluster other = ArchivedCluster.withId(1);
        for (int i = 0; i < 4; i++) {
            assertThatThrownBy(new Archiving(other, store)::step).hasMessageContaining("with the same id");
            other.write(put("k", "other"));
        }
        assertThat(store.files().keySet()).isEqualTo(before);
    }

    @Test
    void continuesAfterAFullBucketWithoutAGap() throws IOException {
        writeValues(1);
        long restorable = cluster.now();
        store.failWhen(() -> true);
        assertThatThrownBy(() -> archiving.write(put("k", "2"))).isInstanceOf(IOException.class);
        assertThat(archiving.archiver().status().toMillis()).isEqualTo(restorable);

        store.failWhen(() -> false);
        archiving.write(put("k", "3"));
        assertThat(archive().catalog().gaps()).isEmpty();
        assertLatestIsRestorable();
    }

    @Test
    void aFailureToTidyUpLastsUntilARoundSucceeds() throws IOException {
        Archiver archiver = archiving.archiver();
        cluster.pass(HOUR.plus(MINUTE)); // the claim of the retention must be renewed
        assertThat(archiver.copyLog()).isFalse();
        AtomicInteger attempts = new AtomicInteger();
        store.failWhen(() -> attempts.incrementAndGet() > 0);
        for (int call = 0; call < 3; call++) {
            assertThatThrownBy(archiver::maintain).hasMessageContaining("full");
            cluster.pass(Duration.ofSeconds(1));
        }
        assertThat(attempts).hasValue(1);

        store.failWhen(() -> false);
        cluster.pass(MINUTE);
        archiver.maintain();
        archiver.maintain();
    }

    @Test
    void retentionFreesAFullBucketForANewArchiver() throws IOException {
        writeForHours(2);
        store.limitTo(store.files().size());
        cluster.pass(HOUR.multipliedBy(3));
        cluster.write(put("k", "waits"));
        Archiving next = new Archiving(cluster, store);
        assertThatThrownBy(next.archiver()::copyLog).hasMessageContaining("full");
        for (int round = 0; round < 2; round++) {
            next.archiver().maintain();
            cluster.pass(MINUTE);
        }
        next.step();
        assertThat(archive().catalog().gaps()).isEmpty();
        assertLatestIsRestorable();
    }

    @Test
    void mergesSmallSegmentsWhileAReaderUsesThem() throws IOException {
        writeValues(20);
        Archive opened = archive();
        for (int round = 0; round < 2; round++) {
            cluster.pass(MINUTE);
            archiving.step();
        }

        assertThat(archive().catalog().segments()).hasSize(1);
        try (Replay state = opened.stateAt(time(ArchivedCluster.START + 5500), cluster.clock(), work)) {
            assertThat(state.stateHash()).isEqualTo(cluster.stateHash(6));
        }
    }

    private void writeForHours(int hours) throws IOException {
        for (int i = 0; i < 3 * hours; i++) {
            cluster.pass(Duration.ofMinutes(20));
            archiving.write(put("k", Long.toString(cluster.now())));
        }
    }

    @Test
    void retentionKeepsWhatItsOldestPointNeeds() throws IOException {
        writeForHours(6);
        Duration retention = Archiving.OPTIONS.retention();

        assertThat(Long.parseLong(valueAt(new PointInTime.Ago(retention))))
                .isCloseTo(cluster.now() - retention.toMillis(), Assertions.within(HOUR.toMillis() / 3 + 1000));
        assertRejected(new PointInTime.Ago(retention.plus(HOUR).plus(HOUR)), "before the oldest restorable time");
        assertThat(archive().catalog().segments().getFirst().first()).isGreaterThan(2);
        Verification verified = archive().verify(work);
        assertThat(verified.problems()).isEmpty();
        assertThat(verified.hashes()).isEqualTo(verified.commands() + verified.snapshots() - 1);
    }

    @Test
    void longerRetentionOfTwoArchiversAppliesUntilADayAfterItStops() throws IOException {
        Archiving longer = new Archiving(cluster, store, new Archiver.Options(Duration.ofDays(7), HOUR));
        longer.step();
        writeForHours(23);
        longer.step();
        writeForHours(23);
        assertThat(valueAt(time(ArchivedCluster.START))).isEqualTo("none");
        assertThat(archiving.events())
                .filteredOn(event -> event.contains("keeps points longer"))
                .hasSize(1);

        writeForHours(3);
        assertRejected(new PointInTime.Ago(Duration.ofHours(5)), "before the oldest restorable time");
        assertThat(store.list(files.path(Part.Claim.DIRECTORY))).hasSize(1);
        assertLatestIsRestorable();
    }

    @Test
    void retentionKeepsASnapshotWhoseSuccessorIsDamaged() throws IOException {
        writeForHours(2);
        List<Part.Snapshot> snapshots = archive().catalog().snapshots();
        store.put(files.path(snapshots.get(1).name()), new byte[100]);
        writeForHours(2);
        cluster.pass(Duration.ofMinutes(20));
        archiving.step();

        assertThat(archive().catalog().snapshots()).contains(snapshots.getFirst());
        assertThat(archiving.events())
                .anyMatch(event -> event.contains(snapshots.get(1).name()));
        assertThat(archive().verify(work).problems()).hasSize(1);
    }

    @Test
    void timesAroundAJumpOfTheLeadersClockAreUncertainButRevisionsWork() throws IOException {
        for (Duration jump : List.of(HOUR, HOUR.negated())) {
            for (boolean noticed : List.of(true, false)) {
                archiving.write(put("k", "before"));
                cluster.shiftLeaderClock(jump, noticed);
                cluster.pass(MINUTE);
                archiving.write(put("k", "during"));
                long revision = cluster.revision();
                long during = cluster.now() + 1;
                cluster.pass(MINUTE);
                cluster.shiftLeaderClock(jump.negated(), noticed);
                archiving.write(put("k", "after"));

                assertThat(valueAt(new PointInTime.Revision(revision))).isEqualTo("during");
                assertRejected(time(during), "a clock jumped");
                assertRejected(time(during - 30_000), "a clock jumped");
                cluster.pass(HOUR.plus(MINUTE));
                archiving.write(put("k", "later"));
                archiving.write(put("k", "last"));
                assertThat(valueAt(time(cluster.now()))).isEqualTo("later");
            }
        }
    }

    @Test
    void noticesANewLeaderWhoseClockIsBehindAfterALongPause() throws IOException {
        writeValues(1);
        cluster.pass(HOUR.multipliedBy(2));
        archiving.step();
        cluster.shiftLeaderClock(HOUR.negated(), false);
        archiving.write(put("k", "mistake"));
        assertRejected(new PointInTime.Ago(MINUTE), "a clock jumped");
    }
}
