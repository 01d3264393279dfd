package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.data.storage.versions.index.KeyEntry;
import dev.paxoskv.node.data.storage.versions.index.KeyIndex;
import dev.paxoskv.node.data.storage.versions.index.StoredVersion;
import dev.paxoskv.node.packed.PackedCache;
import dev.paxoskv.node.statemachine.store.LazyBytes;
import dev.paxoskv.node.statemachine.store.PinnedView;
import dev.paxoskv.node.statemachine.store.StateStore;
import dev.paxoskv.node.statemachine.store.StateView;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The state store: all versions in the order of their changes, packed into blocks, and an index of all keys in memory. A
 * write appends to the last block and updates the index; it never reads or rewrites a block.
 *
 * <p>Each change of a key has a number, counted from 1 in each data directory. A view is the last change that it
 * shows.
 */
public final class VersionStore implements StateStore {
    /** The name of the entry with the last change of the last checkpoint. */
    private static final String META = "versions";

    /** Most of the cache is for the newest versions of keys. Blocks that were read get the rest, but at least this fraction. */
    private static final int LEAST_SHARE_OF_BLOCKS = 4;

    private final StateFile file;
    private final Blocks blocks;
    private final KeyIndex index;
    private final PackedCache newest;
    private final BlockCache blockCache;
    private final Values values;
    private final Compaction compaction;
    private final OpenViews views;
    private final AtomicInteger pinned = new AtomicInteger();
    private final LongAdder entered = new LongAdder();
    private long lastChange;
    private volatile long indexBytes;
    private volatile long deletionBytes;
    private volatile long currentBytes;
    private volatile long historyBytes;

    /** The {@linkplain Compaction#limit limit} for the compacted revision that {@link #publish} was called with. */
    private long horizon;

    private long horizonRevision;

    /** The horizon of the last checkpoint: after a crash, later commands are applied again and read the same versions. */
    private long savedHorizon;

    /** The last change of the compacted revision. It is beyond the horizon while changes are kept for the undo history. */
    private long compactedChange;

    private long compactedRevision;
    private long markedChange;

    /**
     * Opens the state of the last checkpoint in a file. Reads the heads of all blocks to build the index.
     *
     * @param file the blocks, and the entries with names
     * @param heads the {@linkplain BlockHead heads} of the blocks, by the same numbers
     * @param cacheBytes the maximum memory for versions and blocks
     * @param sizes how to pack versions
     * @param nanoTime a monotonic clock
     * @throws dev.paxoskv.node.statemachine.store.DamagedStateException if a block is damaged
     */
    public VersionStore(StateFile file, StateFile heads, long cacheBytes, BlockSizes sizes, LongSupplier nanoTime) {
        this.file = file;
        BlockFile stored = new BlockFile(file, heads);
        PackedCache kept = new PackedCache(() -> cacheBytes - cacheBytes / LEAST_SHARE_OF_BLOCKS);
        newest = kept;
        blockCache = new BlockCache(() -> cacheBytes - kept.bytes());
        blocks = new Blocks(stored, blockCache, sizes);
        values = new Values(blocks, newest);
        byte[] saved = file.meta(META);
        lastChange = saved == null ? 0 : ByteBuffer.wrap(saved).getLong();
        index = new KeyIndex(lastChange);
        compaction = new Compaction(blocks, index, sizes);
        views = new OpenViews(nanoTime);
        new BlockLoader(stored, blocks, index).load(lastChange);
    }

    /**
     * Opens a state whose blocks are on the heap. It has no cache, which would only hold second copies. Because no start reads
     * it again, it must not be {@linkplain #save saved}, and compaction frees every dead version without waiting for that.
     *
     * @param scarceBytes above this size of the blocks, views from before a compaction expire early
     */
    public static VersionStore onHeap(HeapStateFile file, long scarceBytes, LongSupplier nanoTime) {
        VersionStore store = new VersionStore(file, file.heads(), 0, BlockSizes.DEFAULT, nanoTime);
        store.savedHorizon = Long.MAX_VALUE;
        store.reclaim(true, Long.MAX_VALUE - 1); // the highest value means that nothing is urgent
        store.views.shortenLifeWhile(() -> file.bytes() > scarceBytes);
        return store;
    }

    /** Writes everything to the file, for a checkpoint. */
    public void save() {
        blocks.save();
        saveLastChange(file, lastChange);
        savedHorizon = horizon;
        compaction.saved();
    }

    static void saveLastChange(StateFile file, long lastChange) {
        file.putMeta(META, ByteBuffer.allocate(Long.BYTES).putLong(lastChange).array());
    }

    /**
     * Sets whether saving space has priority over writing less: then compaction frees every dead version. Thread-safe.
     *
     * @param copyBytes while it has priority, the approximate maximum that compaction copies between two checkpoints
     */
    public void reclaim(boolean urgent, long copyBytes) {
        compaction.reclaim(urgent, copyBytes);
    }

    /** Another state has replaced this one: its views expire. */
    public void retire() {
        views.retire();
    }

    /**
     * Frees the memory of the index for that of another state, even if views are still held. From now on, a read of keys
     * returns the correct result or throws a {@link dev.paxoskv.node.statemachine.store.DamagedStateException}. The file does not
     * change, and the store must not be written any more.
     */
    public void discardIndex() {
        index.discard();
        blockCache.clear();
        newest.clear();
        indexBytes = 0;
    }

    /** Asserts that the index and the blocks agree. Visits the whole index, so only tests call it. Reads no file. */
    public void checkInvariants() {
        BlockDirectory directory = blocks.directory();
        int[] live = new int[directory.size() + 1]; // the last one is the open block
        index.checkInvariants(change -> {
            assert change <= lastChange : "the index has change " + change + " of " + lastChange;
            live[blocks.isOpen(change) ? directory.size() : directory.indexOf(change)]++;
        });
        for (int i = 0; i < live.length; i++) {
            BlockUsage usage = i < directory.size() ? directory.get(i).usage() : blocks.openUsage();
            assert usage.liveVersions() == live[i] : "block " + i + " miscounts its " + live[i] + " live versions";
        }
    }

    /** Whether a view of a retired store may still be read. */
    public boolean isInUse() {
        return pinned.get() > 0 || views.areOpen();
    }

    /** The approximate memory use of the index of all keys. Thread-safe. */
    public long indexBytes() {
        return indexBytes;
    }

    /** The memory use of the cached values and blocks. Thread-safe. */
    long cacheBytes() {
        return newest.bytes() + blockCache.bytes();
    }

    /** The approximate size of the blocks that a deletion of all keys would write. Thread-safe. */
    public long deletionBytes() {
        return deletionBytes;
    }

    /** The approximate size of the current versions in the file. Thread-safe. */
    public long currentBytes() {
        return currentBytes;
    }

    /** The approximate size of the current versions and of the history that is not compacted. Thread-safe. */
    public long readableBytes() {
        return currentBytes + historyBytes;
    }

    @Override
    public void put(byte[] key, Version version) {
        KeyEntry entry = index.find(key);
        lastChange++;
        StoredVersion stored = new StoredVersion(lastChange, key, version);
        index.add(entry, stored, version.value().length, values.add(entry, stored));
    }

    @Override
    public void mark() {
        markedChange = lastChange;
        index.mark();
    }

    @Override
    public void commit() {
        index.commit();
    }

    @Override
    public void rollback() {
        index.rollback(blocks.keysBackward());
        blocks.removeAbove(markedChange);
        lastChange = markedChange;
    }

    @Override
    public boolean compact(int maxVersions) {
        boolean more = pinned.get() == 0 && compaction.step(Math.min(savedHorizon, views.horizon()), maxVersions);
        more |= index.shrink();
        more |= newest.shrink();
        more |= blockCache.shrink();
        measure(); // a cluster that rejects writes publishes nothing
        return more;
    }

    private void measure() {
        indexBytes = index.bytes() + blocks.directory().bytes();
        deletionBytes = index.deletionBytes();
        currentBytes = index.currentBytes();
        long stored = blocks.directory().contentBytes() + blocks.openUsage().liveBytes();
        long old = index.versionCount() - index.size();
        // Compacted versions stay for a while. Each later change keeps at most two: itself, and the one before it.
        long readable = Math.min(old, 2 * (lastChange - compactedChange));
        historyBytes = old == 0 ? 0 : (long) (Math.max(0, stored - currentBytes) * ((double) readable / old));
    }

    @Override
    public byte @Nullable [] meta(String name) {
        return file.meta(name);
    }

    @Override
    public void putMeta(String name, LazyBytes value) {
        file.putMeta(name, value);
    }

    @Override
    public void putMeta(String name, byte[] value) {
        file.putMeta(name, value);
    }

    @Override
    public StateView publish(long compactRevision) {
        return publish(compactRevision, compactRevision);
    }

    @Override
    public StateView publish(long compactRevision, long keptRevision) {
        if (compactRevision > compactedRevision) {
            compactedRevision = compactRevision;
            compactedChange = blocks.lastChangeByHead(compactRevision);
        }
        if (keptRevision > horizonRevision) {
            horizonRevision = keptRevision;
            long last = blocks.lastChangeByHead(keptRevision);
            assert last <= lastChange : "compacted up to change " + last + " of " + lastChange;
            horizon = Compaction.limit(last, last > 0 && last == blocks.lastChangeByHead(keptRevision - 1));
        }
        StateView view = new PublishedView(views.publish(horizon));
        measure();
        return view;
    }

    @Override
    public PinnedView pin() {
        pinned.incrementAndGet();
        return new PinnedView(new VersionView(values, index.shared(), origin()), pinned::decrementAndGet);
    }

    @Override
    public long heldViews() {
        return entered.sum() + pinned.get();
    }

    /** Returns the current state for this thread. Later writes do not change it. */
    private VersionView view() {
        return new VersionView(values, index, origin());
    }

    private VersionView.Origin origin() {
        return new VersionView.Origin(lastChange, index.size(), index.versionCount());
    }

    @Override
    public @Nullable Version get(byte[] key) {
        KeyEntry entry = index.find(key);
        return entry.isLive() ? values.version(entry, entry.number()) : null;
    }

    @Override
    public @Nullable VersionInfo info(byte[] key) {
        KeyEntry entry = index.find(key);
        return entry.isLive() ? entry.info() : null;
    }

    @Override
    public VersionCursor range(byte[] from, byte @Nullable [] to) {
        return view().range(from, to);
    }

    @Override
    public long count(byte[] from, byte @Nullable [] to) {
        return view().count(from, to);
    }

    @Override
    public long size() {
        return index.size();
    }

    @Override
    public StateView at(long revision) {
        return view().at(revision);
    }

    @Override
    public VersionCursor versions(byte[] from, long fromRevision, byte @Nullable [] to) {
        return view().versions(from, fromRevision, to);
    }

    @Override
    public VersionCursor changes(long fromRevision, int fromSubRevision) {
        return view().changes(fromRevision, fromSubRevision);
    }

    @Override
    public long changesSince(long revision) {
        return view().changesSince(revision);
    }

    @Override
    public long versionCount() {
        return index.versionCount();
    }

    private final class PublishedView extends VersionView {
        private final OpenViews.Group group;

        PublishedView(OpenViews.Group group) {
            super(values, index.shared(), origin());
            this.group = group;
        }

        @Override
        public boolean enter() {
            boolean readable = group.enter();
            if (readable) {
                entered.increment();
            }
            return readable;
        }

        @Override
        public void exit() {
            group.exit();
            entered.decrement();
        }
    }
}
