package dev.paxoskv.node.server.replica.space;

import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageSpace;
import dev.paxoskv.node.data.storage.StorageSpace.Usage;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.peers.MemberSpace;
import dev.paxoskv.node.server.replica.peers.SpaceExchange;
import dev.paxoskv.node.server.replica.space.SpaceStatus.State;
import dev.paxoskv.node.statemachine.command.RequestSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;

/**
 * Knows whether this member and its cluster have space for more data. One thread calls {@link #measure} several times per
 * second; any thread may read the result, which costs one field access.
 *
 * <p>This class does not affect how commands are applied. A write that adds data is rejected before it is proposed, so all
 * members still apply the same log in the same way.
 */
public final class SpaceQuota implements SpaceExchange {
    private static final Logger LOG = Logger.getLogger(SpaceQuota.class);

    /** The size of the reserve file, as a fraction of the reserve. */
    private static final int RESERVE_FILE_SHARE = 4;

    /**
     * A full member has space again when this fraction of the reserve is free beyond the quota. This prevents frequent
     * changes.
     */
    private static final int RECOVERED_SHARE = 4;

    /** The same for memory, as a fraction of its limit: leases expire all the time. */
    private static final int RECOVERED_SHARE_OF_MEMORY = 64;

    /** After this time the other members know that this one is full: they get a report at least every second. */
    private static final long KNOWN_NANOS = Duration.ofSeconds(3).toNanos();

    private final StorageSpace storage;
    private final LongSupplier directoryBytes;
    private final SpaceLimits limits;
    private final DataQuota data;
    private final LongSupplier nanoTime;
    private final PeerSpaceReports others;
    private volatile SpaceStatus status = SpaceStatus.UNLIMITED;
    private volatile DataMemory memory;
    private volatile long storedBytes;
    private volatile boolean lacksQuorum;
    private volatile boolean lags;
    private long fullSince;
    private boolean missesData;
    private volatile boolean lacksMemory;
    private volatile RequestSize largestRequest = RequestSize.DEFAULT;
    private volatile Expendable expendable = Expendable.NONE;

    /**
     * Creates a guard without measurements, which reports that there is space.
     *
     * @param storage the space on the volume
     * @param directoryBytes measures the size of the data directory; may wait for the disk
     * @param limits how much of the volume may be used
     * @param nanoTime a monotonic clock
     */
    public SpaceQuota(StorageSpace storage, LongSupplier directoryBytes, SpaceLimits limits, LongSupplier nanoTime) {
        this.storage = storage;
        this.directoryBytes = directoryBytes;
        this.limits = limits;
        this.data = new DataQuota(limits.dataBytes(), storage::readableBytes, nanoTime);
        this.nanoTime = nanoTime;
        this.others = new PeerSpaceReports(nanoTime);
        this.memory = new DataMemory(0, 0, limits.memoryBytes());
    }

    /** Sets the files that give way to the data. */
    public void shareWith(Expendable files) {
        expendable = files;
    }

    /** Decides on a write that adds data. */
    public boolean admitsData() {
        return !lacksQuorum && data.admit();
    }

    public DataQuota data() {
        return data;
    }

    /** The last measurement. */
    public SpaceStatus status() {
        return status;
    }

    /** The last measurement of the memory. */
    public DataMemory memory() {
        return memory;
    }

    /** Whether the index and the leases have reached their limit. */
    public boolean lacksMemory() {
        return lacksMemory;
    }

    /** The last measured size of the data directory. */
    public long storedBytes() {
        return storedBytes;
    }

    /**
     * Whether no quorum of voters has space for more data: then writes that add data are rejected. Members that are down
     * count as members without space. But as long as no member is full, no write is rejected for lack of space.
     */
    public boolean rejectsData() {
        return lacksQuorum;
    }

    /**
     * Whether this member cannot store more of the log: a write waits for space, or the remaining space is needed for
     * recovery. Then it neither votes on data nor leads, and lags until there is space.
     */
    public boolean isStalled() {
        return lags || storage.isWaiting();
    }

    /** The other voters that are reachable and have space. */
    public List<MemberId> othersWithRoom(MemberId self, Collection<MemberId> voters) {
        return others.withRoom(without(self, voters));
    }

    private static List<MemberId> without(MemberId self, Collection<MemberId> voters) {
        return voters.stream().filter(id -> !id.equals(self)).toList();
    }

    @Override
    public MemberSpace own() {
        SpaceStatus now = status;
        return new MemberSpace(
                now.state() != State.OK, now.usedBytes(), largestRequest.bytes(), largestRequest.operations());
    }

    /** Tells the other members the largest request that this one allows. */
    public void allow(RequestSize size) {
        largestRequest = size;
    }

    /** The largest write that all of these members allow. Each member takes writes of the default size. */
    public RequestSize agreedRequest(Collection<MemberId> members) {
        return others.allowed(largestRequest, members).atLeast(RequestSize.DEFAULT);
    }

    @Override
    public void heard(MemberId from, MemberSpace space) {
        others.heard(from, space);
    }

    /**
     * Measures the memory of the data. It takes effect with the next {@link #measure}.
     *
     * @param leaseBytes the memory of the leases, which the storage does not know
     */
    public void measureMemory(long leaseBytes) {
        DataMemory now = new DataMemory(storage.indexBytes(), leaseBytes, limits.memoryBytes());
        long recovered = lacksMemory ? now.limitBytes() / RECOVERED_SHARE_OF_MEMORY : 0;
        lacksMemory = now.usedBytes() > now.limitBytes() - recovered;
        memory = now;
    }

    /**
     * Measures the volume, and evaluates the reports of other members. May wait for the disk.
     *
     * <p>When less than half of the reserve is left, this member lags in two cases. The other members may still send data,
     * because they do not know yet that this one is full. Or they have a quorum without this member, and their data does not
     * fit now. If this member stored more, it could not catch up after deletions. So it still lags when that quorum is lost, if
     * their data never fits. A member that never lagged has all data, and deletions may need its vote.
     *
     * @param self this member
     * @param members the members, including learners
     * @param voters the voters among them
     */
    public void measure(MemberId self, Collection<MemberId> members, Collection<MemberId> voters) {
        data.review();
        storedBytes = directoryBytes.getAsLong();
        Usage usage;
        try {
            usage = storage.usage();
        } catch (StorageException unreadable) {
            LOG.debugf("%s; keeping the last measurement", unreadable.getMessage());
            return;
        }
        if (usage.free() == Long.MAX_VALUE) {
            return; // a storage engine without a volume
        }
        others.retain(members);
        long free = usage.free() + expendable.bytes();
        Room room = Room.of(
                new Usage(free, usage.reusable(), usage.reserve()), storedBytes, limits, storage.deletionBytes());
        expendable.yieldTo(free + usage.reserve() - room.reserve());
        boolean full = storage.isWaiting() || lacksMemory || isFull(room);
        if (full && status.state() == State.OK) {
            fullSince = nanoTime.getAsLong();
        }
        List<MemberId> roomy = othersWithRoom(self, voters);
        List<MemberId> fullMembers = new ArrayList<>(others.full());
        if (full) {
            fullMembers.add(self);
        }
        int majority = voters.size() / 2 + 1;
        boolean selfCounts = !full && voters.contains(self);
        lacksQuorum = !fullMembers.isEmpty() && roomy.size() + (selfCounts ? 1 : 0) < majority;
        boolean outvoted = roomy.size() >= majority && others.leastUsedBytes(roomy) > room.capacity() - room.reserve();
        boolean neverFits = others.leastUsedBytes(voters) > room.capacity();
        missesData = room.isScarce() && (outvoted || (missesData && neverFits));
        lags = missesData || (room.isScarce() && mayReceiveData(without(self, voters)));
        storage.reclaim(full);
        show(new SpaceStatus(
                isStalled() ? State.STALLED : full ? State.NO_SPACE : State.OK,
                usage.free(),
                room.used(),
                room.quota(),
                room.reserve(),
                fullMembers));
    }

    private boolean isFull(Room room) {
        long recovered = status.state() == State.OK ? 0 : room.reserve() / RECOVERED_SHARE;
        return room.used() > room.quota() - recovered;
    }

    /**
     * Whether other members may still send data, because they do not know yet that this one is full. That data could use up
     * the reserve, and then not even deletions would work.
     */
    private boolean mayReceiveData(List<MemberId> otherVoters) {
        return !otherVoters.isEmpty() && nanoTime.getAsLong() - fullSince < KNOWN_NANOS;
    }

    private void show(SpaceStatus next) {
        State before = status.state();
        status = next;
        if (next.state() == before) {
            return;
        }
        switch (next.state()) {
            case OK -> LOG.infof("there is space for more data again: %s", text(next));
            case NO_SPACE -> LOG.warnf("no space for more data: %s", lacksMemory ? advice(memory) : advice(next));
            case STALLED ->
                LOG.errorf(
                        "the volume is full, so this member is lagging: %s. Enlarge the volume, or free space on it",
                        text(next));
        }
    }

    private static String advice(DataMemory used) {
        return String.format(
                "the index uses %d MiB and leases use %d MiB of the heap, and their limit is %d MiB."
                        + " Delete keys and compact, revoke leases, or give the node a heap of at least %d MiB",
                used.indexBytes() >> 20,
                used.leaseBytes() >> 20,
                used.limitBytes() >> 20,
                used.neededHeapBytes() >> 20);
    }

    private static String advice(SpaceStatus space) {
        return text(space) + ". 'paxoskv diagnose' says whether to compact, delete keys, or enlarge the volume";
    }

    private static String text(SpaceStatus space) {
        return String.format(
                "%d MiB used of %d MiB, %d MiB free on the volume",
                space.usedBytes() >> 20, space.quotaBytes() >> 20, space.freeBytes() >> 20);
    }

    /** Refills the reserve file, if it was used and there is space. May wait for the disk. */
    public void keepReserve() {
        SpaceStatus now = status;
        if (now.state() == State.OK && now.reserveBytes() > 0) {
            storage.keepReserve(now.reserveBytes() / RESERVE_FILE_SHARE);
        }
    }

    /**
     * Whether another member's state may use more of this volume: half of the reserve must remain. Space inside the
     * files counts if the state would be written there, because an abandoned installation may leave them at their size.
     *
     * @return false also if the volume cannot be read
     */
    public boolean hasRoomToInstall() {
        try {
            // the space for deletions is free again when the other state has replaced the current one
            long reserve = status.reserveBytes() - storage.deletionBytes();
            Usage usage = storage.usage();
            return usage.free() >= reserve / 2
                    || (usage.free() + usage.reusable() >= reserve / 2 && storage.hasRoomInsideFiles());
        } catch (StorageException unreadable) {
            return false;
        }
    }

    /**
     * The volume as this member can use it, in bytes.
     *
     * @param used the size of its data
     * @param capacity the maximum size of its data if nothing else grows
     * @param reserve the reserve: the configured one, and space for a deletion of all keys
     * @param quota the limit for its data
     */
    private record Room(long used, long capacity, long reserve, long quota) {
        /** Whether less than half of the reserve is left. */
        boolean isScarce() {
            return capacity - used < reserve / 2;
        }

        static Room of(Usage usage, long stored, SpaceLimits limits, long deletionBytes) {
            long used = Math.max(0, stored - usage.reusable() - usage.reserve());
            long capacity = stored + usage.free();
            long reserve = limits.reserveOn(capacity) + deletionBytes;
            return new Room(used, capacity, reserve, Math.min(limits.quotaBytes(), capacity - reserve));
        }
    }
}
