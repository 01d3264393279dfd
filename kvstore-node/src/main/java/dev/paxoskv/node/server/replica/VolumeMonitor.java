package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.Effect.Role;
import dev.paxoskv.node.paxos.PaxosNode;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.space.MeasuringPace;
import dev.paxoskv.node.server.replica.space.SpaceQuota;
import dev.paxoskv.node.server.replica.space.SpaceStatus.State;
import dev.paxoskv.node.server.replica.thread.Mailbox;
import dev.paxoskv.node.server.replica.thread.Worker;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The space thread: measures the volume and the memory at least once per second, and keeps the
 * reserve filled. Transfers the leadership to a voter with space if this member has no space, or a damaged state. With a
 * damaged state, a leader could not let leases expire.
 */
final class VolumeMonitor implements Worker.Task {
    /** The pause before another transfer, after a failed one or after this member was elected again. */
    private static final long TRANSFER_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final SpaceQuota guard;
    private final FileCheck files;
    private final BooleanSupplier lacksState;
    private final MemberId self;
    private final Supplier<PaxosNode.Status> protocol;
    private final LongSupplier leaseBytes;
    private final Consumer<MemberId> transfer;
    private final LongSupplier nanoTime;
    /** Always empty: only for the pause between two measurements, which {@link #wake} ends. */
    private final Mailbox<Void> pause = new Mailbox<>(0);

    private final MeasuringPace pace = new MeasuringPace();

    private long nextTransfer;

    /**
     * Creates a keeper.
     *
     * @param guard receives the measurements
     * @param files runs before each measurement
     * @param lacksState whether the state of this member is damaged or not loaded
     * @param self this member
     * @param protocol the state of the core
     * @param leaseBytes the memory of the leases
     * @param transfer requests a leadership transfer to a member
     * @param nanoTime a monotonic clock
     */
    VolumeMonitor(
            SpaceQuota guard,
            FileCheck files,
            BooleanSupplier lacksState,
            MemberId self,
            Supplier<PaxosNode.Status> protocol,
            LongSupplier leaseBytes,
            Consumer<MemberId> transfer,
            LongSupplier nanoTime) {
        this.guard = guard;
        this.files = files;
        this.lacksState = lacksState;
        this.self = self;
        this.protocol = protocol;
        this.leaseBytes = leaseBytes;
        this.transfer = transfer;
        this.nanoTime = nanoTime;
        this.nextTransfer = nanoTime.getAsLong();
    }

    @Override
    public void runOnce(long waitNanos) {
        files.run();
        PaxosNode.Status now = protocol.get();
        List<MemberId> members = now.latest().members().stream().map(Member::id).toList();
        guard.measureMemory(leaseBytes.getAsLong());
        guard.measure(self, members, now.latest().voters());
        if (now.role() == Role.LEADER && (guard.status().state() != State.OK || lacksState.getAsBoolean())) {
            leaveLeadership(now);
        }
        guard.keepReserve();
        var _ = pause.take(pace.pauseNanos(guard.status(), waitNanos));
    }

    /** This member writes to its log, which can end a long pause. Thread-safe. */
    void writing(List<Effect.Persist> requests) {
        long bytes = 0;
        for (Effect.Persist request : requests) {
            for (LogRecord record : request.records()) {
                bytes += switch (record) {
                    case LogRecord.Accepted(var accepted) -> accepted.entry().size();
                    case LogRecord.Learned(var chosen) -> chosen.entry().size();
                    case LogRecord.Promised _, LogRecord.ChosenUpTo _ -> 0;
                };
            }
        }
        if (pace.writing(guard.status(), bytes, guard.isStalled())) {
            wake();
        }
    }

    @Override
    public void wake() {
        pause.wake();
    }

    private void leaveLeadership(PaxosNode.Status now) {
        long time = nanoTime.getAsLong();
        if (time - nextTransfer < 0) {
            return;
        }
        successor(now).ifPresent(member -> {
            nextTransfer = time + TRANSFER_NANOS;
            transfer.accept(member);
        });
    }

    /** Returns the reachable voter with space that has the most progress. */
    private Optional<MemberId> successor(PaxosNode.Status now) {
        List<MemberId> withRoom = guard.othersWithRoom(self, now.latest().voters());
        return now.progress().entrySet().stream()
                .filter(peer -> peer.getValue().caughtUp() && withRoom.contains(peer.getKey()))
                .max(Comparator.comparingLong(peer -> peer.getValue().chosenUpTo()))
                .map(Map.Entry::getKey);
    }
}
