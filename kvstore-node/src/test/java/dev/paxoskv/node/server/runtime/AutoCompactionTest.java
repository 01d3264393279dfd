package dev.paxoskv.node.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageEngines;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.RevisionTimes;
import dev.paxoskv.node.statemachine.command.FollowOperation.ApplyRevisions;
import dev.paxoskv.node.statemachine.command.FollowOperation.Phase;
import dev.paxoskv.node.statemachine.command.FollowOperation.Report;
import dev.paxoskv.node.statemachine.command.FollowOperation.SetFollowState;
import dev.paxoskv.node.statemachine.command.FollowOperation.Written;
import dev.paxoskv.node.statemachine.command.Operation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AutoCompactionTest {
    private static final int RETENTION_MINUTES = 5;

    private final LocalKeyValueService service = new LocalKeyValueService();
    private boolean full;
    private long nanoTime;
    private long millis = 1_800_000_000_000L;

    @TempDir
    Path directory;

    private NodeStorage storage;
    private AutoCompaction compaction;

    @BeforeEach
    void start() {
        storage = StorageEngines.named(StorageEngines.DEFAULT)
                .open(directory, new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, StorageListener.NONE));
        compaction = new AutoCompaction(
                service,
                () -> full,
                storage,
                Duration.ofMinutes(RETENTION_MINUTES),
                0,
                Duration.ZERO,
                () -> nanoTime,
                () -> millis);
    }

    @AfterEach
    void stop() {
        compaction.close();
        storage.checkpoint(0).join();
        storage.close();
    }

    /** The clock of another process has another origin. */
    @ParameterizedTest
    @ValueSource(longs = {-1_000, 0, 1_000})
    void compactsAlthoughNoProcessRunsForTheRetentionTime(long clockChangeMinutes) {
        service.lead(true);
        for (int run = 0; run < 4; run++) {
            writeEachMinute(2);
            stop();
            nanoTime += Duration.ofMinutes(clockChangeMinutes).toNanos();
            start();
        }

        assertThat(view().compactRevision()).isPositive().isEqualTo(view().revision() - RETENTION_MINUTES);
    }

    @Test
    void followerDoesNotCompact() {
        service.lead(false);
        writeEachMinute(4 * RETENTION_MINUTES);

        assertThat(view().compactRevision()).isZero();
    }

    @Test
    void compactsAlthoughNoLeadershipLastsForTheRetentionTime() {
        for (int term = 0; term < 4; term++) {
            service.lead(false);
            writeEachMinute(2);
            service.lead(true);
            writeEachMinute(2);
        }

        assertThat(view().compactRevision()).isEqualTo(view().revision() - RETENTION_MINUTES);
    }

    /** The monotonic clock is twice as fast as the wall clock here. */
    @Test
    void keepsTheRevisionOfTheRetentionTimeAgo() {
        for (int write = 0; write < 30; write++) {
            millis += 30_000;
            service.dateWrites(millis);
            writeEachMinute(1);
        }

        long ago = millis - Duration.ofMinutes(RETENTION_MINUTES).toMillis();
        assertThat(view().compactRevision()).isEqualTo(view().revision() - 2 * RETENTION_MINUTES - 1);
        assertThat(view().times().at(ago)).isEqualTo(new RevisionTimes.Found(view().compactRevision()));
    }

    @ParameterizedTest
    @ValueSource(longs = {-3_600_000, 3_600_000})
    void aWallClockThatJumpsNeitherHastensNorStopsIt(long jump) {
        for (int minute = 0; minute < 20; minute++) {
            millis += 60_000 + (minute == 3 ? jump : 0);
            service.dateWrites(millis);
            writeEachMinute(1);
            assertThat(view().compactRevision())
                    .isLessThanOrEqualTo(Math.max(0, view().revision() - RETENTION_MINUTES));
        }

        assertThat(view().compactRevision()).isGreaterThanOrEqualTo(view().revision() - RETENTION_MINUTES - 1);
    }

    @Test
    void onlyAFullClusterCompactsTheDeletionsOfItsLastRevision() {
        service.lead(true);
        writeEachMinute(1);
        service.write(new Operation.DeleteRange(new byte[] {1}, new byte[0], false))
                .join();
        long deleted = view().revision();
        service.write(new Operation.Compact(deleted)).join();
        waitMinutes(5);
        assertThat(view().revision()).isEqualTo(deleted);
        full = true;
        waitMinutes(5);
        assertThat(view().compactRevision()).isEqualTo(view().revision()).isEqualTo(deleted + 1);

        writeEachMinute(1);
        service.write(new Operation.Compact(deleted + 2)).join();
        waitMinutes(5);
        assertThat(view().revision()).as("after a put").isEqualTo(deleted + 2);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 7, 1000})
    void aCopyKeepsHalfAnHourAndAllThatEtcdHas(long compactedInEtcd) {
        service.follow();
        service.write(new Report(millis, 0, 0, List.of(), 0, "", compactedInEtcd))
                .join();
        for (long revision = 1; revision <= 57; revision++) {
            millis += 60_000;
            service.dateWrites(millis);
            Written put = new Written(new byte[1], new byte[1], 0, 2, revision);
            service.write(new ApplyRevisions(
                            Phase.FOLLOWING, 0, 1, revision, List.of(), List.of(List.of(put)), List.of()))
                    .join();
            waitMinutes(1);
        }
        long expected = Math.min(compactedInEtcd, 58 - 31);
        assertThat(view().compactRevision()).isEqualTo(expected);

        service.write(new SetFollowState(Phase.FOLLOWING, 0, Phase.SEALED, 0)).join();
        service.write(new SetFollowState(Phase.SEALED, 1, Phase.SEALED, 58)).join();
        service.write(new SetFollowState(Phase.SEALED, 1, Phase.LIVE, 58)).join();
        waitMinutes(4 + RETENTION_MINUTES);
        assertThat(view().compactRevision()).isEqualTo(expected);
        waitMinutes(1);
        assertThat(view().compactRevision()).isGreaterThan(expected);
    }

    private void waitMinutes(int minutes) {
        for (int minute = 0; minute < minutes; minute++) {
            nanoTime += Duration.ofMinutes(1).toNanos();
            compaction.look();
        }
    }

    private void writeEachMinute(int minutes) {
        for (int minute = 0; minute < minutes; minute++) {
            nanoTime += Duration.ofMinutes(1).toNanos();
            service.write(Operation.Put.of(new byte[] {1}, new byte[] {2})).join();
            compaction.look();
        }
    }

    private ReadView view() {
        return service.read(Consistency.STALE).join();
    }
}
