package dev.paxoskv.node.data.storage.memory;

import dev.paxoskv.node.data.storage.InstallChecks;
import dev.paxoskv.node.data.storage.LogReader;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StateDamage;
import dev.paxoskv.node.data.storage.StateInstall;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.versions.BlockSizes;
import dev.paxoskv.node.data.storage.versions.CompactHeapFile;
import dev.paxoskv.node.data.storage.versions.HeapStateFile;
import dev.paxoskv.node.data.storage.versions.StateWriter;
import dev.paxoskv.node.data.storage.versions.VersionStore;
import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.statemachine.store.StateSink;
import dev.paxoskv.node.statemachine.store.StateStore;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A member's storage in memory, which is lost with the object. */
final class MemoryStorage implements NodeStorage, LogReader {
    /** Memory is scarce if the blocks take this fraction of the memory for the data. */
    private static final int SCARCE_SHARE = 4;

    private volatile MemberId member = new MemberId(1 + new SecureRandom().nextLong(Long.MAX_VALUE));
    private VersionStore state;
    private final ConcurrentNavigableMap<Long, AcceptedEntry> log = new ConcurrentSkipListMap<>();
    private final StorageListener listener;
    private final LongSupplier nanoTime;
    private volatile Optional<Genesis> genesis = Optional.empty();
    private final AtomicLong journaledBytes = new AtomicLong();
    private volatile long truncatedUpTo;

    private long applied;
    private @Nullable MemoryInstall installing;

    MemoryStorage(StorageOptions options) {
        listener = options.listener();
        nanoTime = options.nanoTime();
        state = open(new CompactHeapFile(), nanoTime);
    }

    private static VersionStore open(HeapStateFile file, LongSupplier nanoTime) {
        return VersionStore.onHeap(file, MemoryPlan.ofProcess().dataBytes() / SCARCE_SHARE, nanoTime);
    }

    @Override
    public Optional<String> missingFile() {
        return Optional.empty();
    }

    @Override
    public MemberId member() {
        return member;
    }

    @Override
    public Optional<Genesis> genesis() {
        return genesis;
    }

    @Override
    public void form(Genesis formed, MemberId as) {
        if (genesis.isPresent() && !genesis.get().equals(formed)) {
            throw new StorageException("This member belongs to cluster "
                    + genesis.get().cluster() + " and cannot join cluster " + formed.cluster() + ". Start a new node.");
        }
        if (genesis.isEmpty()) {
            member = as;
        }
        genesis = Optional.of(formed);
    }

    @Override
    public Recovered recovered() {
        return Recovered.nothing();
    }

    @Override
    public void append(List<LogRecord> batch) {
        if (batch.isEmpty()) {
            return;
        }
        if (genesis.isEmpty()) {
            throw new IllegalStateException("votes and promises need a stored genesis");
        }
        long bytes = 0;
        for (LogRecord change : batch) {
            bytes += put(change);
        }
        journaledBytes.addAndGet(bytes);
        listener.journaled(batch.size(), bytes, 0);
    }

    private long put(LogRecord change) {
        return switch (change) {
            case LogRecord.Accepted(AcceptedEntry entry) -> put(entry);
            case LogRecord.Learned(AcceptedEntry entry) -> put(entry);
            // no node starts from this object again, so these are not needed
            case LogRecord.Promised promised -> 0;
            case LogRecord.ChosenUpTo chosenUpTo -> 0;
        };
    }

    private long put(AcceptedEntry entry) {
        log.put(entry.slot(), entry);
        if (entry.slot() <= truncatedUpTo) {
            log.remove(entry.slot());
        }
        return entry.entry().size();
    }

    @Override
    public LogReader log() {
        return this;
    }

    @Override
    public long firstSlot() {
        return truncatedUpTo + 1;
    }

    @Override
    public long lastSlot() {
        Map.Entry<Long, AcceptedEntry> last = log.lastEntry();
        return last == null ? truncatedUpTo : Math.max(last.getKey(), truncatedUpTo);
    }

    @Override
    public List<AcceptedEntry> read(long fromSlot, int maxBytes, long upToSlot) {
        List<AcceptedEntry> page = new ArrayList<>();
        if (fromSlot <= truncatedUpTo) {
            return page;
        }
        long bytes = 0;
        for (long slot = fromSlot; slot <= upToSlot; slot++) {
            AcceptedEntry entry = log.get(slot);
            if (entry == null) {
                break;
            }
            bytes += entry.entry().size();
            if (bytes > maxBytes && !page.isEmpty()) {
                break;
            }
            page.add(entry);
        }
        return page;
    }

    @Override
    public OptionalLong damaged() {
        return OptionalLong.empty();
    }

    @Override
    public boolean isDamaged(long slot) {
        return false;
    }

    @Override
    public long journaledBytes() {
        return journaledBytes.get();
    }

    @Override
    public boolean wantsCheckpoint() {
        return false;
    }

    @Override
    public StateStore state() {
        return state;
    }

    @Override
    public CompletableFuture<Void> checkpointLog() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public Optional<StateDamage> stateDamage() {
        return Optional.empty();
    }

    @Override
    public void scrub(IntConsumer onRead) {}

    @Override
    public long lastScrub() {
        return 0;
    }

    @Override
    public void scrubbed(long millis) {}

    @Override
    public byte[] revisionAges() {
        return new byte[0];
    }

    @Override
    public void saveRevisionAges(byte[] ages) {}

    @Override
    public CompletableFuture<Void> checkpoint(long appliedSlot) {
        applied = appliedSlot;
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void truncate(long upToSlot) {
        if (upToSlot > applied) {
            throw new IllegalArgumentException("the last checkpoint has applied index " + applied
                    + ", so later log entries are needed and cannot be" + " truncated up to " + upToSlot);
        }
        truncateTo(upToSlot);
    }

    private void truncateTo(long upToSlot) {
        truncatedUpTo = Math.max(truncatedUpTo, upToSlot);
        log.headMap(truncatedUpTo, true).clear();
    }

    @Override
    public StateInstall install() {
        requireNoInstallation();
        MemoryInstall begun = new MemoryInstall();
        installing = begun;
        return begun;
    }

    private void requireNoInstallation() {
        if (installing != null) {
            throw new IllegalStateException("a state is being installed");
        }
    }

    @Override
    public void close() {}

    private final class MemoryInstall implements StateInstall {
        private final HeapStateFile file = new CompactHeapFile();
        private final StateWriter writer = new StateWriter(file, file.heads(), BlockSizes.DEFAULT, new HeapStateFile());

        @Override
        public StateSink state() {
            requireOpen();
            return writer;
        }

        @Override
        public void complete(long slot, SortedMap<Long, Configuration> configurations) {
            requireOpen();
            InstallChecks.check(applied, slot, configurations);
            writer.finish(_ -> {});
            state = open(file, nanoTime);
            installing = null;
            truncateTo(slot);
            var _ = checkpoint(slot);
        }

        private void requireOpen() {
            if (!this.equals(installing)) {
                throw new IllegalStateException("the installation has ended");
            }
        }

        @Override
        public void close() {
            if (this.equals(installing)) {
                installing = null;
            }
        }
    }
}
