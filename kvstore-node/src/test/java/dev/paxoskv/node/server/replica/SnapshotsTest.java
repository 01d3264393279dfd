package dev.paxoskv.node.server.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.data.snapshot.FramePosition;
import dev.paxoskv.node.data.snapshot.FrameSource;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.peers.SnapshotServer.SnapshotUnavailableException;
import dev.paxoskv.node.server.replica.space.SpaceStatus;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SnapshotsTest {
    private static final MemberId PEER = new MemberId(2);
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final StateMachine machine = new StateMachine(new MemoryStateStore(), Limits.DEFAULT);
    private long now;
    private long firstLogSlot = 1;
    private long nextId = 100;
    private SpaceStatus space = SpaceStatus.UNLIMITED;
    private int captures;

    /** Completes when the applier has time for captures. */
    private CompletableFuture<Void> applier = CompletableFuture.completedFuture(null);

    private final Snapshots snapshots = new Snapshots(
            new Genesis(
                    new ClusterId(7),
                    64,
                    new Configuration(1, List.of(new Member(new MemberId(1), "n1", Member.Role.VOTER, "p", "h", "g")))),
            Limits.DEFAULT,
            () -> nextId++,
            () -> firstLogSlot,
            () -> space,
            () -> now,
            Duration.ofSeconds(60));

    SnapshotsTest() {
        machine.finishSlot(10);
        snapshots.madeBy(() -> {
            captures++;
            return applier.thenApply(_ -> new Capture(machine.capture(), new TreeMap<>()));
        });
    }

    private CompletableFuture<SnapshotHandle> backup() {
        CompletableFuture<SnapshotHandle> answer = new CompletableFuture<>();
        snapshots.forBackup(answer);
        return answer;
    }

    @Test
    void membersShareSnapshotWhileLogContinuesFromIt() {
        FrameSource first = open(0);
        machine.finishSlot(20);
        assertThat(open(0).header().capture()).isEqualTo(first.header().capture());
        assertThat(captures).isEqualTo(1);
        assertThat(snapshots.wantedLog().above()).isEqualTo(10);
        firstLogSlot = 12;
        assertThat(open(0).header().slot()).isEqualTo(20);
        assertThat(captures).isEqualTo(2);
    }

    @Test
    void newTransferGetsRecentSnapshot() {
        for (int i = 0; i < 2; i++) {
            open(0).close();
            now += 30 * SECOND;
            snapshots.closeUnused();
        }
        machine.finishSlot(20);
        assertThat(open(0).header().slot()).isEqualTo(10);
        now += SECOND;
        FrameSource second = open(0);
        assertThat(second.header().slot()).isEqualTo(20);
        now += 61 * SECOND;
        assertThat(open(0).header().capture())
                .as("no other capture is possible")
                .isEqualTo(second.header().capture());
    }

    @Test
    void resumesTransferUntilItWasIdleTooLong() {
        FrameSource first = open(0);
        long capture = first.header().capture();
        first.close();
        now += 59 * SECOND;
        snapshots.closeUnused();
        FrameSource again = open(capture);
        assertThat(again.header().capture()).isEqualTo(capture);
        now += 59 * SECOND;
        again.read(FramePosition.START);
        now += 59 * SECOND;
        snapshots.closeUnused();
        again.read(FramePosition.START);
        now += 61 * SECOND;
        snapshots.closeUnused();
        assertThat(snapshots.wantedLog().above())
                .as("the receiver may still install it")
                .isEqualTo(10);
        now += 60 * 4 * 4 * SECOND;
        snapshots.closeUnused();
        assertThat(snapshots.wantedLog()).isEqualTo(LogTail.Wanted.NOTHING);
        assertThatExceptionOfType(CompletionException.class)
                .isThrownBy(() -> open(capture))
                .withCauseInstanceOf(SnapshotUnavailableException.class);
    }

    @Test
    void limitsSnapshotsForMembers() {
        FrameSource first = open(0);
        firstLogSlot = 12;
        machine.finishSlot(20);
        open(0);
        firstLogSlot = 22;
        machine.finishSlot(30);
        assertThatThrownBy(() -> open(0)).hasMessageContaining("retry later");
        first.close();
        assertThat(open(0).header().slot()).isEqualTo(30);
    }

    @Test
    void closesBackupsThatAreNoLongerWanted() {
        applier = new CompletableFuture<>();
        backup().cancel(false);
        backup().cancel(false);
        applier.complete(null);
        backup().join();
        backup().join();
    }

    @Test
    void limitsBackupsAndDoesNotShareThemWithMembers() {
        SnapshotHandle backup = backup().join();
        assertThatThrownBy(() -> open(backup.header().capture())).hasMessageContaining("capture is closed");
        backup().join().close();
        SnapshotHandle second = backup().join();
        backup().cancel(false);
        CompletableFuture<SnapshotHandle> third = backup();
        assertThat(third).isNotDone();
        second.close();
        third.join();
        assertThat(captures).isEqualTo(4);
        var waiting = Stream.generate(this::backup).limit(1025).toList();
        assertThat(waiting.getLast().exceptionNow()).hasMessageContaining("limit maintenance");
        waiting.forEach(each -> each.cancel(false));
        backup.close();
        backup.close();
        backup().join();
        assertThat(backup()).isNotDone();
    }

    private void measure(SpaceStatus.State state, long usedBytes) {
        space = new SpaceStatus(state, 0, usedBytes, 0, 0, List.of());
    }

    /** Reads one frame each minute. Returns whether the snapshot stays open. */
    private boolean canBeReadFor(int minutes, SnapshotHandle snapshot) {
        try {
            FramePosition second = snapshot.read(FramePosition.START).next();
            for (int i = 0; i < minutes; i++) {
                now += 60 * SECOND;
                snapshots.closeUnused();
                snapshot.read(second);
            }
            return true;
        } catch (IllegalStateException closed) {
            return false;
        }
    }

    @Test
    void closesSnapshotOfSlowReaderWhenThereIsNoSpace() {
        measure(SpaceStatus.State.OK, 1000);
        SnapshotHandle backup = backup().join();
        assertThat(canBeReadFor(100, backup)).isTrue();
        measure(SpaceStatus.State.NO_SPACE, 1000);
        assertThat(canBeReadFor(1, backup)).isFalse();
        assertThat(canBeReadFor(1, backup().join())).as("a new snapshot").isTrue();
    }

    @Test
    void closesSnapshotWhenDataHasDoubled() {
        long gibibyte = 1L << 30;
        SnapshotHandle backup = backup().join();
        measure(SpaceStatus.State.OK, 5 * gibibyte);
        assertThat(canBeReadFor(1, backup)).isTrue();
        measure(SpaceStatus.State.OK, 10 * gibibyte);
        assertThat(canBeReadFor(1, backup)).isTrue();
        measure(SpaceStatus.State.OK, 10 * gibibyte + 1);
        assertThat(canBeReadFor(1, backup)).isFalse();
    }

    @Test
    void rejectsReadsAndOpensAfterClose() {
        FrameSource open = open(0);
        FramePosition second = open.read(FramePosition.START).next();
        snapshots.close();
        assertThatThrownBy(() -> open.read(second)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> open(0)).hasMessageContaining("stopping");
    }

    private FrameSource open(long capture) {
        return snapshots.open(PEER, capture).join();
    }
}
