package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.data.storage.versions.index.StoredVersion;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * All versions in the order of their changes: the newest in an {@link OpenBlock}, all others in blocks of about 8 KiB.
 *
 * <p>One thread writes. Any thread may find versions of published changes.
 */
final class Blocks {
    private final BlockFile file;
    private final BlockCache cache;
    private final BlockSizes sizes;
    private volatile BlockDirectory directory = new BlockDirectory();
    private volatile OpenBlock open;

    /** Odd while the writer moves versions between blocks; changes each time. */
    private volatile int moves;

    /** An undo asks for the same revision, or a near one, for each key. */
    private volatile @Nullable Searched lastSearched;

    /** The content of a block, which stays the same until the next move. */
    private record Searched(long block, int moves, byte[] content) {}

    /** Creates blocks without versions; the next change is the first one. */
    Blocks(BlockFile file, BlockCache cache, BlockSizes sizes) {
        this.file = file;
        this.cache = cache;
        this.sizes = sizes;
        open = new OpenBlock(1, sizes);
    }

    /**
     * The position of a version: in an encoded block, or in memory.
     *
     * @param mayBeDead false if the index refers to it for certain. Exact only while compaction pauses
     * @param moves the count of moves when its block was read
     */
    record Found(byte[] block, int index, @Nullable StoredVersion inMemory, boolean mayBeDead, int moves) {
        private static final byte[] NO_BLOCK = {};

        /** The number of the change that wrote the version. */
        long change() {
            return inMemory == null ? BlockFormat.change(block, index) : inMemory.change();
        }

        static @Nullable Found inMemory(@Nullable StoredVersion stored) {
            return stored == null ? null : new Found(NO_BLOCK, 0, stored, true, 0);
        }

        /** Returns the position of a version in a block, or null if the block has fewer versions. */
        static @Nullable Found inBlock(byte[] block, int index, boolean mayBeDead, int moves) {
            return index < BlockFormat.count(block) ? new Found(block, index, null, mayBeDead, moves) : null;
        }

        /** Returns the next version, or null if it is not in the same block. */
        @Nullable Found nextInBlock() {
            return inMemory == null ? inBlock(block, index + 1, mayBeDead, moves) : null;
        }

        Version version() {
            return inMemory == null ? BlockFormat.version(block, index) : inMemory.version();
        }

        int subRevision() {
            return inMemory == null
                    ? BlockFormat.subRevision(block, index)
                    : inMemory.version().subRevision();
        }

        ByteBuffer value() {
            return inMemory == null
                    ? BlockFormat.value(block, index)
                    : ByteBuffer.wrap(inMemory.version().value());
        }

        byte[] key() {
            return inMemory == null ? BlockFormat.key(block, index) : inMemory.key();
        }

        VersionInfo info() {
            return inMemory == null
                    ? BlockFormat.info(block, index)
                    : inMemory.version().info();
        }
    }

    /**
     * Returns the version that a change wrote. The index must refer to it.
     *
     * @throws DamagedStateException if it cannot be read
     */
    Version version(long change) {
        Version version = find(change);
        if (version == null) {
            throw missing(change);
        }
        return version;
    }

    /**
     * Passes the block of a change to a function as in {@link BlockCache#read}, and does not cache it. Returns null if it is open,
     * and may do so while versions move.
     */
    <T> @Nullable T readUncached(long change, Function<ByteBuffer, @Nullable T> reader) {
        BlockDirectory searched = directory;
        int index = isOpen(change) ? -1 : searched.indexOf(change);
        if (index < 0) {
            return null;
        }
        Block block = searched.get(index);
        T cached = cache.read(block, reader);
        ByteBuffer content = cached == null ? file.borrow(block.firstChange()) : null;
        return content == null ? cached : reader.apply(content);
    }

    /** Returns the version that a published change wrote, or null if no block has it. */
    @Nullable Version find(long change) {
        while (true) {
            int movesBefore = moves;
            OpenBlock newest = open;
            if (change >= newest.firstChange) {
                StoredVersion stored = newest.get(change);
                return stored == null ? null : stored.version();
            }
            BlockDirectory searched = directory;
            int block = searched.indexOf(change);
            Version version = block < 0 ? null : versionIn(searched.get(block), change);
            if (version != null || !movedSince(movesBefore)) {
                return version;
            }
        }
    }

    private @Nullable Version versionIn(Block block, long change) {
        Version cached = cache.version(block, change);
        byte[] content = cached == null ? content(block, true) : null;
        return content == null ? cached : BlockFormat.versionOf(ByteBuffer.wrap(content), change);
    }

    /**
     * Returns the first version that is not before a change, or null if there is none.
     *
     * @throws DamagedStateException if it cannot be read
     */
    @Nullable Found findFrom(long change) {
        return findFrom(change, null, true);
    }

    /**
     * The same for a cursor.
     *
     * @param last the version of the change before, if it ends its block. That is not read again if a gap follows it
     * @param caches whether the blocks that it reads enter the cache
     */
    @Nullable Found findFrom(long change, @Nullable Found last, boolean caches) {
        while (true) {
            int movesBefore = moves;
            OpenBlock newest = open;
            if (change >= newest.firstChange) {
                return Found.inMemory(newest.get(change));
            }
            BlockDirectory searched = directory;
            Found found = null;
            boolean complete = true;
            boolean continues = last != null && last.inMemory == null && last.moves == movesBefore;
            int first = continues ? searched.indexOf(change - 1) + 1 : Math.max(0, searched.indexOf(change));
            for (int i = first; complete && found == null && i < searched.size(); i++) {
                Block block = searched.get(i);
                byte[] content = content(block, caches);
                complete = content != null;
                found = content == null
                        ? null
                        : Found.inBlock(
                                content,
                                BlockFormat.indexFrom(content, change),
                                block.usage().hasDead(),
                                movesBefore);
            }
            if (!movedSince(movesBefore)) {
                if (!complete) {
                    throw file.damaged("a block after change " + change + " is missing");
                }
                return found == null ? Found.inMemory(newest.get(newest.firstChange)) : found;
            }
        }
    }

    /**
     * Whether the writer has moved versions to other blocks during a search. If so, the caller must repeat the search,
     * because it may have missed versions. This applies even to a block that it found: the first of the new blocks can
     * have the number of an old one.
     */
    private boolean movedSince(int movesBefore) {
        boolean moved = movesBefore % 2 != 0 || movesBefore != moves;
        if (moved) {
            Thread.onSpinWait();
        }
        return moved;
    }

    /** Returns the content of a block, or null if the file no longer has it. */
    private byte @Nullable [] content(Block block, boolean caches) {
        byte[] content = cache.get(block);
        if (content == null) {
            content = file.get(block.firstChange());
            if (content != null && caches) {
                cache.add(block, content);
            }
        }
        return content;
    }

    /** The last change of all revisions up to the given one, or 0 if there is none. */
    long lastChange(long revision) {
        while (true) {
            int movesBefore = moves;
            long last = open.lastChange(revision);
            if (last != 0) {
                return last;
            }
            BlockDirectory searched = directory;
            int block = searched.indexOfRevision(revision);
            byte[] content = block < 0 ? null : contentToSearch(searched.get(block), movesBefore);
            if (!movedSince(movesBefore)) {
                if (block < 0) {
                    return 0;
                }
                if (content == null) {
                    throw missing(searched.get(block));
                }
                return lastChange(content, revision);
            }
        }
    }

    /** What it keeps during a move is never used, because the caller then searches again with another count. */
    private byte @Nullable [] contentToSearch(Block block, int movesBefore) {
        Searched last = lastSearched;
        if (last != null && last.block == block.firstChange() && last.moves == movesBefore) {
            return last.content;
        }
        byte[] content = content(block, true);
        if (content != null && content.length <= 2 * sizes.blockBytes()) {
            lastSearched = new Searched(block.firstChange(), movesBefore, content);
        }
        return content;
    }

    /** The last change of the revisions before the one that a change belongs to. */
    long lastChangeBeforeRevisionOf(long change) {
        Found found = findFrom(change);
        return found == null || found.change() != change
                ? change
                : lastChange(found.info().modRevision() - 1);
    }

    private static long lastChange(byte[] block, long revision) {
        int from = 0;
        int to = BlockFormat.count(block);
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (BlockFormat.info(block, middle).modRevision() <= revision) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return BlockFormat.change(block, from - 1);
    }

    private DamagedStateException missing(Block block) {
        return file.damaged("the block of changes from " + block.firstChange() + " on is missing");
    }

    DamagedStateException missing(long change) {
        return file.damaged("the version of change " + change + " is missing");
    }

    // --- writer ---

    /**
     * Like {@link #lastChange(long)}, but reads no values. Each start calls this, and a node can only repair damaged values
     * when it runs.
     */
    long lastChangeByHead(long revision) {
        long last = open.lastChange(revision);
        int block = last == 0 ? directory.indexOfRevision(revision) : -1;
        return block < 0 ? last : lastChange(file.head(directory.get(block).firstChange()), revision);
    }

    /** The blocks, without the newest versions. */
    BlockDirectory directory() {
        return directory;
    }

    /** Adds the newest version. Its change follows the previous one. */
    void append(StoredVersion stored) {
        if (sizes.needsOwnBlock(stored.size())) {
            seal();
        }
        open.append(stored);
        if (open.isFull()) {
            seal();
            file.limitMemory();
            cache.shrink(); // the newest versions may need a part of its memory
        }
    }

    /** Moves the newest versions into a block. */
    void seal() {
        OpenBlock full = open;
        if (!full.isEmpty()) {
            List<StoredVersion> versions = full.toList();
            directory = directory.append(write(versions, full.usage));
            open = new OpenBlock(versions.getLast().change() + 1, sizes);
        }
    }

    /** How much of the newest versions, which are in no block yet, the index refers to. */
    BlockUsage openUsage() {
        return open.usage;
    }

    /** Writes a block of versions to all of which the index refers. */
    private Block write(List<StoredVersion> versions) {
        BlockUsage usage = new BlockUsage();
        versions.forEach(each -> usage.add(each.key().length, each.version().value().length));
        return write(versions, usage);
    }

    private Block write(List<StoredVersion> versions, BlockUsage usage) {
        StoredVersion first = versions.getFirst();
        int bytes = file.put(versions);
        return new Block(first.change(), first.version().modRevision(), bytes, usage);
    }

    /** Writes all versions to the file, for a checkpoint. */
    void save() {
        if (!open.isEmpty()) {
            file.put(open.toList());
        }
    }

    /**
     * Returns the versions around a change: those of its block, or of the next one if the block is empty. Reads only the
     * head of the block, so do not use the values.
     */
    List<StoredVersion> containing(long change) {
        int block = directory.indexOf(change);
        while (block < directory.size()) {
            List<StoredVersion> versions = block < 0 ? List.of() : withoutValues(directory.get(block));
            if (!versions.isEmpty() && versions.getLast().change() >= change) {
                return versions;
            }
            block++;
        }
        return open.toList();
    }

    /** The versions of a block that the writer is about to replace. Caching it would only displace blocks that readers need. */
    List<StoredVersion> readToReplace(Block block) {
        byte[] cached = cache.get(block);
        return cached == null ? file.read(block.firstChange()) : BlockFormat.decode(cached);
    }

    /** The versions of a block from its head, so do not use the values. */
    List<StoredVersion> withoutValues(Block block) {
        return BlockFormat.decode(file.head(block.firstChange()));
    }

    /** Returns the key of each version in turn, from the newest one on. Keeps the head of one block at a time. */
    Supplier<byte[]> keysBackward() {
        return new Supplier<>() {
            private final List<StoredVersion> left = new ArrayList<>(open.toList());
            private int block = directory.size();

            @Override
            public byte[] get() {
                if (left.isEmpty()) {
                    block--;
                    left.addAll(withoutValues(directory.get(block)));
                }
                return left.removeLast().key();
            }
        };
    }

    /** Whether the version of a change is in no block yet. */
    boolean isOpen(long change) {
        return change >= open.firstChange;
    }

    /** Records that the index no longer refers to the version of this change. */
    void released(long change, int keyLength, int valueLength) {
        if (isOpen(change)) {
            open.usage.release(keyLength, valueLength);
        } else {
            directory.get(directory.indexOf(change)).release(keyLength, valueLength);
        }
    }

    /**
     * Replaces blocks with as many as their remaining versions need.
     *
     * @param from the index of the first block
     * @param to the index after the last one
     * @param kept the remaining versions
     */
    void replace(int from, int to, List<StoredVersion> kept) {
        move(() -> replaceNow(from, to, kept));
    }

    private void replaceNow(int from, int to, List<StoredVersion> kept) {
        removeFromFile(from, to);
        List<Block> blocks = new ArrayList<>();
        List<StoredVersion> next = new ArrayList<>();
        int bytes = 0;
        for (StoredVersion each : kept) {
            if (next.size() == sizes.blockVersions()
                    || (bytes > 0 && bytes + each.size() > sizes.blockBytes())
                    || !BlockFormat.fits(next, each.change())) {
                blocks.add(write(next));
                next = new ArrayList<>();
                bytes = 0;
            }
            next.add(each);
            bytes += each.size();
        }
        if (!next.isEmpty()) {
            blocks.add(write(next));
        }
        directory = directory.replace(from, to, blocks);
    }

    private void removeFromFile(int from, int to) {
        for (int i = from; i < to; i++) {
            cache.remove(directory.get(i));
            file.remove(directory.get(i).firstChange());
        }
    }

    /** Moves versions between blocks. Readers that may miss a version in the meantime search again. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // one writer
    private void move(Runnable change) {
        moves++;
        try {
            change.run();
        } finally {
            moves++;
        }
    }

    /** Removes the versions of the newest changes. The index must have referred to all of them. */
    void removeAbove(long lastChange) {
        move(() -> removeNow(lastChange));
    }

    private void removeNow(long lastChange) {
        if (lastChange + 1 < open.firstChange) {
            int index = directory.indexOf(lastChange + 1);
            Block last = directory.get(index);
            OpenBlock reopened = new OpenBlock(last.firstChange(), sizes);
            readToReplace(last).forEach(reopened::append);
            reopened.usage.releaseAll(last.usage());
            removeFromFile(index, directory.size());
            open = reopened.upTo(lastChange);
            directory = directory.replace(index, directory.size(), List.of());
            save(); // the last checkpoint may need them, and a long command can write the file to the disk at any time
        } else {
            open = open.upTo(lastChange);
        }
    }

    /** Restores a block after a start. Its versions are newer than those of all blocks before it. */
    void restore(Block block) {
        directory = directory.append(block);
    }

    /** Sets the last change, after all blocks are restored. */
    void continueAfter(long lastChange) {
        open = new OpenBlock(lastChange + 1, sizes);
    }
}
