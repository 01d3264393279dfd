package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.data.storage.versions.index.Changes;
import dev.paxoskv.node.data.storage.versions.index.KeyEntry;
import dev.paxoskv.node.data.storage.versions.index.KeyIndex;
import dev.paxoskv.node.data.storage.versions.index.StoredVersion;
import java.util.ArrayList;
import java.util.List;

/**
 * Frees space in small steps between commands.
 *
 * <p>First it <em>trims</em> the index. It visits the versions up to a horizon in the order of their changes, and
 * removes from the index what each of them superseded. Then it removes blocks to which the index no longer refers. It
 * also <em>rewrites</em> runs of blocks that are {@linkplain BlockUsage#isWasteful wasteful}. A rewrite can release the
 * deletions that hid its dead values, so passes over the blocks repeat until one of them releases nothing.
 *
 * <p>While the member has no space, a <em>thorough</em> pass follows, which rewrites every block with a dead version. Copies
 * use space twice until later checkpoints free the old blocks, so their size between two checkpoints is limited then.
 *
 * <p>The deletions of the compacted revision itself stay until the next compaction: a watcher may start at that revision.
 */
final class Compaction {
    /** A step ends after blocks with this many bytes, so that it stays short. */
    private static final long MOST_STEP_BYTES = 2 << 20;

    /** A step ends after it has examined this many blocks without finding work. */
    private static final int MOST_STEP_BLOCKS = 4096;

    private static final long UNLIMITED = Long.MAX_VALUE;

    private final Blocks blocks;
    private final KeyIndex index;
    private final BlockSizes sizes;

    /** All versions up to this change are trimmed. */
    private long trimmed;

    /** The horizon of the last step. */
    private long horizon;

    /** The highest {@link #limit} so far. */
    private long reached;

    /** The deletions after this change stay. */
    private long keptDeletions;

    private Pass pass = Pass.NONE;

    /** The index of the next block that the pass examines. */
    private int nextBlock;

    /** Whether there may be wasteful runs that the current pass does not find. */
    private boolean passDue;

    /** The same for any dead versions, which a thorough pass frees. */
    private boolean thoroughPassDue;

    /** Whether a run must wait for the next checkpoint, because of {@link #mostCopiedBytes}. */
    private boolean postponed;

    /** The size of the copies since the last checkpoint. */
    private long copiedBytes;

    private volatile long mostCopiedBytes = UNLIMITED;

    /** A visit of all blocks. */
    private enum Pass {
        NONE,
        USUAL,
        THOROUGH
    }

    Compaction(Blocks blocks, KeyIndex index, BlockSizes sizes) {
        this.blocks = blocks;
        this.index = index;
        this.sizes = sizes;
    }

    /** See {@link VersionStore#reclaim}. Thread-safe. */
    void reclaim(boolean urgent, long copyBytes) {
        mostCopiedBytes = urgent ? copyBytes : UNLIMITED;
    }

    /**
     * Returns how far compaction may go, as a number that is greater if it may remove more.
     *
     * @param horizon the last change whose predecessors may be removed
     * @param isOlder whether it is before the compacted revision, which is empty, so that no watcher needs its revision
     */
    static long limit(long horizon, boolean isOlder) {
        return 2 * horizon + (isOlder ? 1 : 0);
    }

    /** A checkpoint has started. */
    void saved() {
        copiedBytes = 0;
        passDue |= postponed;
        thoroughPassDue |= postponed;
        postponed = false;
    }

    /**
     * Does a part of the work.
     *
     * @param limit see {@link #limit}
     * @param maxVersions the approximate maximum number of versions to visit
     * @return whether there is more to do for this horizon
     */
    boolean step(long limit, int maxVersions) {
        if (limit > reached) {
            trimmed = Math.min(trimmed, keptDeletions); // visits the deletions that stayed
            reached = limit;
            horizon = limit / 2;
            // the last change always stays, because reads find the end of a revision in the blocks
            keptDeletions = limit % 2 == 1 ? horizon - 1 : blocks.lastChangeBeforeRevisionOf(horizon);
        }
        if (trimmed < horizon) {
            trim(maxVersions);
            return true;
        }
        if (pass == Pass.NONE && !beginPass()) {
            return false;
        }
        continuePass();
        return true;
    }

    private void trim(int maxVersions) {
        long visited = 0;
        long bytes = 0;
        while (trimmed < horizon && visited < maxVersions && bytes < MOST_STEP_BYTES) {
            List<StoredVersion> versions = blocks.containing(trimmed + 1);
            for (StoredVersion each : versions) {
                bytes += each.size();
                if (each.change() > trimmed && each.change() <= horizon) {
                    KeyEntry entry = index.find(each.key());
                    boolean mayFree =
                            entry.hasChange(each.change() - 1) || each.version().isTombstone();
                    visited += mayFree ? Math.max(1, trim(each.key(), entry)) : 1;
                }
            }
            trimmed = versions.isEmpty()
                    ? horizon
                    : Math.min(horizon, versions.getLast().change());
        }
    }

    /** Returns the number of versions that it has removed from the index. */
    private long trim(byte[] key, KeyEntry entry) {
        long before = index.versionCount();
        index.trim(key, entry, horizon, keptDeletions, removed -> {
            blocks.released(Changes.number(removed), key.length, Changes.valueBytes(removed));
            passDue = true;
            thoroughPassDue = true;
        });
        return before - index.versionCount();
    }

    /** Returns false if no pass is due. */
    private boolean beginPass() {
        if (passDue) {
            passDue = false;
            pass = Pass.USUAL;
        } else if (thoroughPassDue && !postponed && mayBeThorough()) {
            thoroughPassDue = false;
            pass = Pass.THOROUGH;
        } else {
            return false;
        }
        nextBlock = 0;
        if (needsRewrite(blocks.openUsage())) {
            blocks.seal();
        }
        return true;
    }

    /** Whether the member has no space for more data, but enough for the copy of a run. */
    private boolean mayBeThorough() {
        long most = mostCopiedBytes;
        return most != UNLIMITED && most >= (long) sizes.runBlocks() * sizes.blockBytes();
    }

    private boolean needsRewrite(BlockUsage usage) {
        return pass == Pass.THOROUGH ? usage.hasDead() : usage.isWasteful();
    }

    /** Examines the next runs, up to the first one that changes. */
    private void continuePass() {
        if (pass == Pass.THOROUGH && !mayBeThorough()) {
            thoroughPassDue = true;
            pass = Pass.NONE;
            return;
        }
        int limit = nextBlock + MOST_STEP_BLOCKS;
        boolean changed = false;
        while (!changed && nextBlock < Math.min(limit, blocks.directory().size())) {
            changed = rewriteNextRun();
        }
        if (nextBlock >= blocks.directory().size()) {
            pass = Pass.NONE;
        }
    }

    /**
     * Removes the blocks of the next run that are completely dead. If the run needs it, rewrites those that are partly dead.
     * Other blocks stay: a large value is a block by itself and is never copied.
     *
     * @return whether a block was removed or rewritten
     */
    private boolean rewriteNextRun() {
        int from = nextBlock;
        int end = endOfRun(from);
        boolean copies = decideToCopy(partlyDead(from, end));
        boolean changed = false;
        while (from < end) {
            int to = from;
            while (to < end && isReplaced(blocks.directory().get(to).usage(), copies)) {
                to++;
            }
            int before = blocks.directory().size();
            if (to > from) {
                rewrite(from, to);
                changed = true;
            }
            int removed = before - blocks.directory().size();
            end -= removed;
            from = to - removed + 1;
        }
        nextBlock = end;
        return changed;
    }

    private int endOfRun(int from) {
        BlockDirectory directory = blocks.directory();
        int end = from;
        long bytes = 0;
        while (end < directory.size() && end - from < sizes.runBlocks() && bytes < MOST_STEP_BYTES) {
            bytes += directory.get(end).bytes();
            end++;
        }
        return end;
    }

    /** Returns the sum of the blocks that have both live and dead versions. */
    private BlockUsage partlyDead(int from, int end) {
        BlockUsage sum = new BlockUsage();
        for (int i = from; i < end; i++) {
            BlockUsage usage = blocks.directory().get(i).usage();
            if (usage.hasLive() && usage.hasDead()) {
                sum.addAll(usage);
            }
        }
        return sum;
    }

    /** Returns whether to copy the live versions of a run now. The first run after a checkpoint never waits. */
    private boolean decideToCopy(BlockUsage run) {
        if (!needsRewrite(run)) {
            return false;
        }
        if (copiedBytes > 0 && copiedBytes + run.liveBytes() > mostCopiedBytes) {
            postponed = true;
            return false;
        }
        copiedBytes += run.liveBytes();
        return true;
    }

    private static boolean isReplaced(BlockUsage block, boolean copies) {
        return !block.hasLive() || (copies && block.hasDead());
    }

    private void rewrite(int from, int to) {
        List<StoredVersion> kept = new ArrayList<>();
        List<byte[]> cleaned = new ArrayList<>();
        int live = 0;
        for (int i = from; i < to; i++) {
            Block block = blocks.directory().get(i);
            live += block.usage().liveVersions();
            for (StoredVersion each :
                    block.usage().hasLive() ? blocks.readToReplace(block) : blocks.withoutValues(block)) {
                KeyEntry entry = index.find(each.key());
                if (entry.hasChange(each.change())) {
                    kept.add(each);
                } else if (!each.version().isTombstone() && index.dropBuried(each.key(), entry)) {
                    cleaned.add(each.key());
                }
            }
        }
        assert kept.size() == live : "a rewrite keeps " + kept.size() + " of " + live + " live versions";
        index.shared(); // a reader that misses a version asks the index whether it was compacted
        blocks.replace(from, to, kept);
        for (byte[] key : cleaned) {
            trim(key, index.find(key));
        }
    }
}
