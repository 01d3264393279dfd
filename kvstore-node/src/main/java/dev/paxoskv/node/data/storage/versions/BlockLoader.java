package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.data.storage.LargeValues;
import dev.paxoskv.node.data.storage.versions.index.KeyIndex;
import dev.paxoskv.node.data.storage.versions.index.StoredVersion;
import dev.paxoskv.node.packed.PackedCache;

/**
 * Builds the index of a file after a start. Removes versions that are newer than the last checkpoint: a long command may
 * have written them before the process ended, and is applied again.
 */
final class BlockLoader {
    private final BlockFile file;
    private final Blocks blocks;
    private final KeyIndex index;

    BlockLoader(BlockFile file, Blocks blocks, KeyIndex index) {
        this.file = file;
        this.blocks = blocks;
        this.index = index;
    }

    /** Reads the heads of all blocks up to the last change of the last checkpoint. */
    void load(long lastChange) {
        long expected = file.size();
        long found = 0;
        for (Long number = file.next(0); number != null; number = file.next(number + 1)) {
            found++;
            if (number > lastChange) {
                file.remove(number);
            } else {
                add(number, cut(number, lastChange));
            }
        }
        if (found != expected) {
            throw file.damaged("it has " + expected + " blocks, but the heads of " + found);
        }
        blocks.continueAfter(lastChange);
    }

    /** Removes the versions of later changes from a block. Returns its head. */
    private byte[] cut(long number, long lastChange) {
        byte[] head = file.head(number);
        if (BlockFormat.lastChange(head) <= lastChange) {
            return head;
        }
        file.put(file.read(number).stream()
                .filter(each -> each.change() <= lastChange)
                .toList());
        return file.head(number);
    }

    private void add(long number, byte[] head) {
        int count = BlockFormat.count(head);
        int blockBytes = head.length - count * Integer.BYTES; // the head has the sizes of the values
        BlockUsage usage = new BlockUsage();
        for (int i = 0; i < count; i++) {
            StoredVersion stored = BlockFormat.stored(head, i);
            int valueBytes = BlockHead.valueBytes(stored);
            LargeValues.requireHeapFor(valueBytes);
            index.add(index.find(stored.key()), stored, valueBytes, PackedCache.NOWHERE);
            blockBytes += valueBytes;
            usage.add(stored.key().length, valueBytes);
        }
        long firstRevision = BlockFormat.info(head, 0).modRevision();
        blocks.restore(new Block(number, firstRevision, blockBytes, usage));
    }
}
