package dev.paxoskv.node.data.snapshot.etcd;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Reads the elements of a bucket in the order of their keys. It keeps one page for each level of the tree. */
final class BoltCursor {
    private static final int MAX_DEPTH = 32;

    private final BoltFile file;
    private final Deque<Place> path = new ArrayDeque<>();
    private long pagesRead;
    private byte @Nullable [] lastKey;

    private static final class Place {
        private final BoltPage page;
        private int index = -1;

        Place(BoltPage page) {
            this.page = page;
        }
    }

    /** A cursor before the first element below a page; no page stands for an empty bucket. */
    BoltCursor(BoltFile file, @Nullable BoltPage root) {
        this.file = file;
        if (root != null) {
            path.push(new Place(root));
        }
    }

    /** Moves to the next element. Returns false if there is none. */
    boolean next() throws IOException {
        while (!path.isEmpty()) {
            Place place = path.element();
            place.index++;
            if (place.index >= place.page.count()) {
                path.pop();
            } else if (place.page.isLeaf()) {
                checkOrder(place.page);
                return true;
            } else {
                descend(place.page.child(place.index));
            }
        }
        return false;
    }

    /** A page belongs to one place of one tree, so a cursor that reads more pages than there are goes in circles. */
    private void descend(long child) throws IOException {
        pagesRead++;
        if (path.size() >= MAX_DEPTH || pagesRead > file.pages()) {
            throw BoltFile.damaged("its pages refer to each other in a circle");
        }
        path.push(new Place(file.page(child)));
    }

    private void checkOrder(BoltPage page) {
        byte[] key = key();
        if (lastKey != null && Arrays.compareUnsigned(lastKey, key) >= 0) {
            throw page.damaged("keys that are not in order");
        }
        lastKey = key;
    }

    private Place place() {
        return path.element();
    }

    byte[] key() {
        return place().page.key(place().index);
    }

    byte[] value() {
        return place().page.value(place().index);
    }

    boolean isBucket() {
        return place().page.isBucket(place().index);
    }
}
