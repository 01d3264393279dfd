package dev.paxoskv.node.data.storage.versions;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The blocks in ascending order of their changes. Blocks are appended in place; all other changes create a new directory.
 * One thread writes. Any thread may search, and finds at least the blocks that existed when it got the directory.
 *
 * <p>The blocks are stored in parts. A new directory shares the parts that did not change, so that compaction can replace
 * single blocks of a large directory.
 */
final class BlockDirectory {
    private static final int PART_BLOCKS = 256;
    private static final int PART_WORDS = PART_BLOCKS * Block.WORDS;

    /** Arrays of this many blocks, which can have unused elements at the end. None is empty unless the directory is. */
    private final long[][] parts;

    /** The index of the first block of each part. */
    private final int[] starts;

    private volatile int size;
    private long contentBytes;

    BlockDirectory() {
        this(new long[1][PART_WORDS], new int[1], 0);
    }

    private BlockDirectory(long[][] parts, int[] starts, int size) {
        this.parts = parts;
        this.starts = starts;
        this.size = size;
    }

    int size() {
        return size;
    }

    /** The memory use, without the free end of the last part. */
    long bytes() {
        return ((parts.length - 1L) * PART_BLOCKS + size - starts[parts.length - 1]) * Block.WORDS * Long.BYTES;
    }

    /** The size of all blocks. Only for the writer. */
    long contentBytes() {
        return contentBytes;
    }

    Block get(int index) {
        int part = partOf(index);
        return new Block(parts[part], (index - starts[part]) * Block.WORDS);
    }

    private int partOf(int index) {
        int found = Arrays.binarySearch(starts, index);
        return found < 0 ? -found - 2 : found;
    }

    /** Returns the index of the first block of a part, or the number of blocks for the end of the last part. */
    private int startOf(int part) {
        return part < parts.length ? starts[part] : size;
    }

    /** Returns the index of the only block that can contain a change: the last one that starts at or before it, or -1. */
    int indexOf(long change) {
        return lastUpTo(change, Block.FIRST_CHANGE);
    }

    /** Returns the index of the last block that starts at or before a revision, or -1. */
    int indexOfRevision(long revision) {
        return lastUpTo(revision, Block.FIRST_REVISION);
    }

    private int lastUpTo(long limit, int field) {
        int part = 0;
        int endPart = parts.length;
        while (endPart - part > 1) {
            int middle = (part + endPart) >>> 1;
            if (parts[middle][field] <= limit) {
                part = middle;
            } else {
                endPart = middle;
            }
        }
        int from = 0;
        int to = startOf(part + 1) - starts[part];
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (parts[part][middle * Block.WORDS + field] <= limit) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return starts[part] + from - 1;
    }

    /** Adds the last block. Returns the directory to use from now on. */
    BlockDirectory append(Block block) {
        int end = size;
        int last = parts.length - 1;
        if (end - starts[last] == PART_BLOCKS) {
            return withParts(parts.length, parts.length, end, end, List.of(block));
        }
        block.copyTo(parts[last], end - starts[last]);
        contentBytes += block.bytes();
        size = end + 1;
        return this;
    }

    /** Returns a directory in which other blocks replace those from one index up to another one, at least one block. */
    BlockDirectory replace(int from, int to, List<Block> replacement) {
        int first = partOf(from);
        int end = partOf(to - 1) + 1;
        int count = startOf(end) - startOf(first) - (to - from) + replacement.size();
        if (first > 0 && count + startOf(first) - startOf(first - 1) <= PART_BLOCKS) {
            first--; // merges small parts
            count += startOf(first + 1) - startOf(first);
        }
        if (end < parts.length && count + startOf(end + 1) - startOf(end) <= PART_BLOCKS) {
            end++;
        }
        return withParts(first, end, from, to, replacement);
    }

    /** Returns a directory with copies of the parts from a first one up to an end, in which some blocks are replaced. */
    private BlockDirectory withParts(int first, int end, int from, int to, List<Block> replacement) {
        int start = startOf(first);
        int moreBlocks = replacement.size() - (to - from);
        int count = startOf(end) - start + moreBlocks;
        int added = Math.max(1, Math.ceilDiv(count, PART_BLOCKS));
        int shift = added - (end - first);
        long[][] newParts = Arrays.copyOf(parts, parts.length + shift);
        int[] newStarts = Arrays.copyOf(starts, newParts.length);
        for (int i = 0; i < added; i++) {
            newParts[first + i] = new long[PART_WORDS];
            newStarts[first + i] = start + i * PART_BLOCKS;
        }
        for (int i = 0; i < count; i++) {
            int index = start + i;
            long[] part = newParts[first + i / PART_BLOCKS];
            if (index >= from && index < from + replacement.size()) {
                replacement.get(index - from).copyTo(part, i % PART_BLOCKS);
            } else {
                get(index < from ? index : index - moreBlocks).copyTo(part, i % PART_BLOCKS);
            }
        }
        for (int i = end; i < parts.length; i++) {
            newParts[i + shift] = parts[i];
            newStarts[i + shift] = starts[i] + moreBlocks;
        }
        BlockDirectory changed = new BlockDirectory(newParts, newStarts, size + moreBlocks);
        changed.contentBytes = contentBytes
                + replacement.stream().mapToLong(Block::bytes).sum()
                - IntStream.range(from, to)
                        .mapToLong(index -> get(index).bytes())
                        .sum();
        return changed;
    }
}
