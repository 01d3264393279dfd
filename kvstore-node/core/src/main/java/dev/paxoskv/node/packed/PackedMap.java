package dev.paxoskv.node.packed;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A sorted map from bytes to bytes: a B+tree whose {@linkplain Page pages} lie in large arrays. A change copies the pages on its
 * path that a snapshot can see. One thread uses the map itself; others read {@linkplain #freeze() snapshots}. Do not modify a key
 * after you have passed it.
 */
public final class PackedMap extends PackedView {
    /** A page is searched from its start, and copied for a change, so it is small. */
    public static final int MOST_ROWS = 40;

    /** The limit for the rows without the first key. A page with up to three rows may be larger. */
    private static final int MOST_BYTES = 4096;

    private final Pages pages;
    private final Patch patch = new Patch();
    private int root;
    private long count;

    /** The position of the last key in each level, from its leaf up to the root. */
    private Page[] path = {};

    /** The key of the path while that is valid, so that a change after a read needs no second search. */
    private byte @Nullable [] located;

    private boolean present;

    /** Creates a map whose rows never end. */
    public PackedMap() {
        this((_, _) -> Lifetimes.ALIVE);
    }

    public PackedMap(Lifetimes lifetimes) {
        this(lifetimes, new Pages());
    }

    PackedMap(Lifetimes lifetimes, Pages pages) {
        super(pages.slabs, lifetimes);
        this.pages = pages;
        root = pages.write(0, 0, patch);
    }

    @Override
    int root() {
        return root;
    }

    @Override
    public long count() {
        return count;
    }

    /** The memory of the map and its open snapshots, without the first MiB of free space. */
    public long bytes() {
        pages.collect();
        return Math.max(slabs.usedBytes(), slabs.bytes() - Slabs.IDLE_BYTES);
    }

    /** Returns the current state, in constant time. Until it is closed, it keeps its pages, which is at most a copy of the map. */
    public Snapshot freeze() {
        Snapshot snapshot = new Snapshot(this);
        pages.keepFor(snapshot);
        return snapshot;
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return locate(key) ? path[0].value() : null;
    }

    private boolean locate(byte[] key) {
        if (!Arrays.equals(key, located)) {
            int levels = open(root).level() + 1;
            if (path.length != levels) {
                path = new Page[levels];
                Arrays.setAll(path, _ -> new Page());
            }
            int address = root;
            for (int level = levels - 1; level > 0; level--) {
                path[level].open(slabs, address).seekFloor(key);
                address = path[level].child();
            }
            present = path[0].open(slabs, address).seek(key);
            located = key;
        }
        return present;
    }

    /** Adds or replaces a row. */
    public void put(byte[] key, byte[] value) {
        boolean replaces = locate(key);
        Page leaf = path[0];
        long end = lifetimes.endOf(value, 0);
        long moreAlive = (end == Lifetimes.ALIVE ? 1 : 0) - (replaces ? leaf.alive(lifetimes) : 0);
        putRow(leaf, key, value, replaces);
        relink(0, moreAlive, end);
        rebalance(false);
    }

    /** Changes a page in which the key was just sought. */
    private void putRow(Page page, byte[] key, byte[] value, boolean replaces) {
        patch.clear().add(key, page.sharedWithPrevious, value);
        if (!replaces && page.at < page.end) {
            patch.addMoved(page, page.sharedWithCurrent, key);
        }
        pages.splice(page, page.at, page.nextAt, patch, replaces ? 0 : 1);
    }

    /** Removes a row. Returns false if there is none. */
    public boolean remove(byte[] key) {
        if (!locate(key)) {
            return false;
        }
        Page leaf = path[0];
        long alive = leaf.alive(lifetimes);
        int from = leaf.at;
        patch.clear();
        if (leaf.next()) {
            patch.addMoved(leaf, Math.min(leaf.sharedWithPrevious, leaf.shared), key);
        }
        pages.splice(leaf, from, leaf.nextAt, patch, -1);
        relink(0, -alive, 0);
        rebalance(true);
        return true;
    }

    /** Updates the links above a page of the path that has changed. */
    private void relink(int changed, long moreAlive, long end) {
        for (int level = changed + 1; level < path.length; level++) {
            Page page = path[level];
            if (!pages.isPrivate(page)) {
                copy(page);
            }
            Page.updateLink(page.bytes, page.valueAt, path[level - 1].address, moreAlive, end);
        }
        root = path[path.length - 1].address;
        count += moreAlive;
        located = null;
    }

    private void copy(Page page) {
        pages.splice(page, page.at, page.at, patch.clear(), 0);
    }

    /** Splits the pages of the path that are too large, and after a removal merges those that are too small. */
    private void rebalance(boolean removed) {
        int top = path.length - 1;
        for (int level = 0; level < top; level++) {
            Page page = path[level];
            boolean small =
                    removed && (page.count() < 2 || (page.count() < MOST_ROWS / 4 && sizeOf(page) < MOST_BYTES / 4));
            if (!small && !isTooLarge(page.count(), sizeOf(page))) {
                return;
            }
            if (small || sizeOf(page) > MOST_BYTES) {
                regroup(level, small ? 2 : 1);
            } else {
                halve(level);
            }
        }
        Page page = path[top];
        if (isTooLarge(page.count(), sizeOf(page))) {
            root = write(top + 1, writeSplit(top, Page.NO_BYTES, take(root)));
        } else if (top > 0 && page.count() == 1) {
            root = Page.childOf(take(root).getFirst());
        }
    }

    private static int sizeOf(Page page) {
        return page.first() ? page.end - page.at - page.keyLength() : 0;
    }

    private static boolean isTooLarge(int rows, int bytes) {
        return rows > MOST_ROWS || (rows >= 4 && bytes > MOST_BYTES);
    }

    /** Splits a page of the path that has too many rows. This is frequent, so it unpacks neither them nor those of the parent. */
    private void halve(int level) {
        Page page = path[level];
        int moved = page.count() - page.count() / 2;
        page.first();
        for (int kept = page.count() - moved; kept > 0; kept--) {
            page.next();
        }
        byte[] first = page.row().key();
        byte[] limit = level == 0 ? Arrays.copyOf(first, page.shared + 1) : first;
        patch.clear().addMoved(page, 0, first);
        patch.addFollowing(page);
        int right = pages.write(level, moved, patch);
        pages.splice(page, page.at, page.end, patch.clear(), -moved);

        Page parent = path[level + 1];
        assert pages.isPrivate(parent) : "a snapshot sees the parent of a changed page";
        byte[] link = page.link(lifetimes);
        System.arraycopy(link, 0, parent.bytes, parent.valueAt, link.length);
        parent.seek(limit);
        putRow(parent, limit, open(right).link(lifetimes), false);
        relink(level + 1, 0, 0);
    }

    /** Replaces a page of the path, or this one and a neighbor, by as many as their rows need. */
    private void regroup(int level, int replaced) {
        Page parent = path[level + 1];
        List<Row> links = take(parent.address);
        int index = 0;
        while (Page.childOf(links.get(index)) != path[level].address) {
            index++;
        }
        int from = Math.min(index, links.size() - replaced);
        List<Row> group = links.subList(from, from + replaced);
        List<Row> rows = new ArrayList<>();
        group.forEach(link -> rows.addAll(take(Page.childOf(link))));
        List<Row> written = writeSplit(level, group.getFirst().key(), rows);
        group.clear();
        group.addAll(written);
        parent.open(slabs, write(level + 1, links));
        relink(level + 1, 0, 0);
    }

    /** Returns the rows of a page that leaves the tree. */
    private List<Row> take(int address) {
        List<Row> rows = open(address).rows();
        pages.retire(address);
        return rows;
    }

    private int write(int level, List<Row> rows) {
        return pages.write(level, rows.size(), patch.clear().add(rows));
    }

    /** Writes rows to one page or more, and returns the rows for their parent. */
    private List<Row> writeSplit(int level, byte[] lowerLimit, List<Row> rows) {
        int bytes = patch.clear().add(rows).size - rows.getFirst().key().length;
        if (!isTooLarge(rows.size(), bytes)) {
            return List.of(new Row(
                    lowerLimit, open(pages.write(level, rows.size(), patch)).link(lifetimes)));
        }
        int half = rows.size() / 2;
        byte[] limit = rows.get(half).key();
        if (level == 0) { // the shortest key that separates the halves
            limit = Arrays.copyOf(limit, Arrays.mismatch(rows.get(half - 1).key(), limit) + 1);
        }
        List<Row> links = new ArrayList<>(writeSplit(level, lowerLimit, rows.subList(0, half)));
        links.addAll(writeSplit(level, limit, rows.subList(half, rows.size())));
        return List.copyOf(links);
    }

    /**
     * If more than an eighth of the memory is free, moves the pages out of one array. It goes back to the garbage collector when
     * the older snapshots are closed. Call this regularly.
     *
     * @return whether there was something to do
     */
    public boolean shrink() {
        pages.collect();
        Slab slab = slabs.sparsest(1);
        if (slab == null) {
            return false;
        }
        slabs.drain(slab);
        for (int address : slab.addresses()) {
            if (slab.taken.get(Slab.slot(address))) {
                move(open(address));
            }
        }
        return true;
    }

    /** Copies a page, unless only snapshots have it. */
    private void move(Page page) {
        int level = page.level();
        locate(page.first() ? page.row().key() : Page.NO_BYTES);
        if (level < path.length && path[level].address == page.address) {
            copy(path[level]);
            relink(level, 0, 0);
        }
    }
}
