package dev.paxoskv.node.packed;

import org.jspecify.annotations.Nullable;

/** The reads of a map. Keys are ordered by their unsigned bytes. Each read takes logarithmic time, and returns copies. */
public abstract sealed class PackedView implements Cursor.Source permits PackedMap, Snapshot {
    final Slabs slabs;
    final Lifetimes lifetimes;

    PackedView(Slabs slabs, Lifetimes lifetimes) {
        this.slabs = slabs;
        this.lifetimes = lifetimes;
    }

    abstract int root();

    /** The number of rows that have not ended. */
    public abstract long count();

    final Page open(int address) {
        return new Page().open(slabs, address);
    }

    /** Returns the value of a key, or null. */
    public byte @Nullable [] get(byte[] key) {
        Page page = open(root());
        while (page.level() > 0) {
            page.seekFloor(key);
            page.descend(slabs);
        }
        return page.seek(key) ? page.value() : null;
    }

    /** Returns the last row that is not after a key, or null. */
    public @Nullable Row floor(byte[] key) {
        return floor(root(), key);
    }

    private @Nullable Row floor(int address, byte[] key) {
        Page page = open(address);
        if (!page.seekFloor(key)) {
            return null;
        }
        if (page.level() == 0) {
            return page.row();
        }
        Row row = floor(page.child(), key);
        if (row != null) {
            return row;
        }
        page.seek(page.row().key());
        return page.previousAt >= 0 && page.moveTo(page.previousAt) ? floor(page.child(), key) : null;
    }

    /** Returns the number of rows in a range that have not ended; {@code to} is exclusive, or null for no end. */
    public long count(byte[] from, byte @Nullable [] to) {
        return Math.max(0, (to == null ? count() : countBefore(to)) - countBefore(from));
    }

    private long countBefore(byte[] key) {
        long count = 0;
        Page page = open(root());
        while (page.level() > 0) {
            page.seekFloor(key);
            count += aliveBefore(page);
            page.descend(slabs);
        }
        page.seek(key);
        return count + aliveBefore(page);
    }

    private long aliveBefore(Page page) {
        int limit = page.at;
        long count = 0;
        for (page.first(); page.at < limit; page.next()) {
            count += page.alive(lifetimes);
        }
        return count;
    }

    /** Returns a cursor over all rows of a range; {@code to} is exclusive, or null for no end. */
    public Cursor cursor(byte[] from, byte @Nullable [] to) {
        return new Cursor(this, from, to, Cursor.ALL);
    }

    @Override
    public boolean fill(Cursor cursor) {
        return fill(root(), cursor);
    }

    private boolean fill(int address, Cursor cursor) {
        Page page = open(address);
        if (page.level() == 0) {
            return cursor.take(page);
        }
        page.seekFloor(cursor.from());
        do {
            if ((page.alive(lifetimes) > 0 || page.lastEnd(lifetimes) > cursor.time()) && fill(page.child(), cursor)) {
                return true;
            }
        } while (page.next());
        return false;
    }
}
