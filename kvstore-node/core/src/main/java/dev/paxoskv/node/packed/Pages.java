package dev.paxoskv.node.packed;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Writes the pages of one map, and reuses their space when no {@link Snapshot} can see them. Not thread-safe.
 *
 * <p>Each snapshot ends an epoch. A page that leaves the tree is visible to the snapshots that were taken since its epoch. The
 * newest of them keeps it, and when that one is closed, the one before it. So a snapshot keeps only the pages of its own tree,
 * however long it stays open.
 */
class Pages {
    final Slabs slabs = new Slabs();

    /** The snapshots that were open at the last look, from the oldest to the newest. */
    private final List<Keeper> keepers = new ArrayList<>();

    private long epoch;

    private static final class Keeper {
        private final Snapshot snapshot;
        private final long epoch;
        private int[] pages = new int[8];
        private int count;

        Keeper(Snapshot snapshot, long epoch) {
            this.snapshot = snapshot;
            this.epoch = epoch;
        }

        void keep(int page) {
            if (count == pages.length) {
                pages = Arrays.copyOf(pages, 2 * count);
            }
            pages[count++] = page;
        }
    }

    /** Keeps the pages that are in the tree now until a snapshot is closed. */
    void keepFor(Snapshot snapshot) {
        collect();
        keepers.add(new Keeper(snapshot, epoch++));
    }

    /** Frees the pages that only closed snapshots could see. */
    void collect() {
        for (int i = keepers.size() - 1; i >= 0; i--) {
            if (isUnused(keepers.get(i).snapshot)) {
                Keeper closed = keepers.remove(i);
                for (int page = 0; page < closed.count; page++) {
                    passOn(closed.pages[page], i - 1);
                }
            }
        }
    }

    boolean isUnused(Snapshot snapshot) {
        return snapshot.isClosed();
    }

    /** A page has left the tree. */
    void retire(int page) {
        passOn(page, keepers.size() - 1);
    }

    private void passOn(int page, int keeper) {
        Slab slab = slabs.of(page);
        if (sees(keeper, Words.getLong(slab.bytes, slab.offset(page)))) {
            keepers.get(keeper).keep(page);
        } else {
            free(page);
        }
    }

    private boolean sees(int keeper, long pageEpoch) {
        return keeper >= 0 && pageEpoch <= keepers.get(keeper).epoch;
    }

    /** Whether no snapshot sees a page of the tree, so that it can be changed in place. */
    boolean isPrivate(Page page) {
        return !sees(keepers.size() - 1, page.epoch());
    }

    void free(int page) {
        slabs.free(page);
    }

    /** Writes a new page, and returns its address. */
    int write(int level, int count, Patch rows) {
        int address = slabs.allocate(Page.HEADER_BYTES + rows.size);
        Slab slab = slabs.of(address);
        int start = slab.offset(address);
        writeHeader(slab.bytes, start, level, count, rows.size);
        System.arraycopy(rows.bytes, 0, slab.bytes, start + Page.HEADER_BYTES, rows.size);
        Words.putLong(slab.bytes, start, epoch);
        return address;
    }

    private static void writeHeader(byte[] bytes, int start, int level, int count, int size) {
        Words.putInt(bytes, start + Page.SIZE, size);
        bytes[start + Page.COUNT] = (byte) count;
        bytes[start + Page.LEVEL] = (byte) level;
    }

    /** Replaces the rows between two positions, in place or in a copy. The page then stands at the first of the new rows. */
    void splice(Page page, int from, int to, Patch rows, int moreRows) {
        int before = from - page.start;
        int size = before + rows.size + page.end - to;
        int old = page.address;
        Slab slab = slabs.of(old);
        int address = old;
        if (!isPrivate(page) || slab.draining || Slabs.slotBytes(size) != slab.slotBytes) {
            address = slabs.allocate(size);
            slab = slabs.of(address);
            System.arraycopy(page.bytes, page.start, slab.bytes, slab.offset(address), before);
            Words.putLong(slab.bytes, slab.offset(address), epoch);
        }
        int start = slab.offset(address);
        System.arraycopy(page.bytes, to, slab.bytes, start + before + rows.size, page.end - to);
        System.arraycopy(rows.bytes, 0, slab.bytes, start + before, rows.size);
        writeHeader(slab.bytes, start, page.level(), page.count() + moreRows, size - Page.HEADER_BYTES);
        if (address != old) {
            retire(old);
        }
        page.open(slabs, address).moveTo(start + before);
    }
}
