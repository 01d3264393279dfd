package dev.paxoskv.node.data.snapshot.etcd;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Writes the B+ tree of a bucket from its leaves upward. It keeps the elements of about one page for each level. Each page but
 * the root gets at least two elements, because bbolt stops when it rebalances below a branch with fewer.
 */
final class BoltTree {
    private static final int LEAST_ELEMENTS = 2;
    private static final int BUCKET_FLAG = 1;
    private static final byte[] NO_BYTES = new byte[0];

    private final BoltWriter file;
    private final boolean ofBuckets;
    private final List<Level> levels = new ArrayList<>();
    private byte[] lastKey = NO_BYTES;

    /** An element of a leaf has a value, and one of a branch has a child. */
    private record Element(byte[] key, byte[] value, long child) {
        int bytes() {
            return BoltPage.ELEMENT_BYTES + key.length + value.length;
        }
    }

    /** The elements that have no page yet. */
    private static final class Level {
        private final List<Element> elements = new ArrayList<>();
        private int bytes = BoltPage.HEADER_BYTES;
    }

    /** Creates an empty tree. If {@code ofBuckets} is set, its values describe buckets. */
    BoltTree(BoltWriter file, boolean ofBuckets) {
        this.file = file;
        this.ofBuckets = ofBuckets;
        levels.add(new Level());
    }

    /** Adds an element. Keys must ascend, and must not be empty. */
    void add(byte[] key, byte[] value) throws IOException {
        if (Arrays.compareUnsigned(lastKey, key) >= 0) {
            throw new IllegalArgumentException("the keys of a bucket must ascend");
        }
        lastKey = key;
        add(0, new Element(key, value, 0));
    }

    private void add(int height, Element element) throws IOException {
        if (height == levels.size()) {
            levels.add(new Level());
        }
        Level level = levels.get(height);
        level.elements.add(element);
        level.bytes += element.bytes();
        while (level.bytes > BoltWriter.PAGE_BYTES) {
            int count = Math.max(LEAST_ELEMENTS, fitting(level.elements));
            if (level.elements.size() - count < LEAST_ELEMENTS) {
                return;
            }
            moveToPage(height, count);
        }
    }

    /** Returns how many of the first elements fit in one page. */
    private static int fitting(List<Element> elements) {
        int count = 0;
        int bytes = BoltPage.HEADER_BYTES;
        while (count < elements.size() && bytes + elements.get(count).bytes() <= BoltWriter.PAGE_BYTES) {
            bytes += elements.get(count).bytes();
            count++;
        }
        return count;
    }

    private void moveToPage(int height, int count) throws IOException {
        Level level = levels.get(height);
        List<Element> first = level.elements.subList(0, count);
        Element parent = new Element(first.getFirst().key(), NO_BYTES, write(height == 0, first));
        level.bytes -= bytes(first);
        first.clear();
        add(height + 1, parent);
    }

    /** Writes the remaining pages, and returns the number of the root. */
    long finish() throws IOException {
        int height = 0;
        while (height < levels.size() - 1) {
            moveToPage(height, levels.get(height).elements.size());
            height++;
        }
        return write(height == 0, levels.get(height).elements);
    }

    private long write(boolean leaf, List<Element> elements) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(bytes(elements)).order(ByteOrder.LITTLE_ENDIAN);
        int data = elements.size() * BoltPage.ELEMENT_BYTES;
        for (Element element : elements) {
            int offset = data - content.position();
            if (leaf) {
                content.putInt(ofBuckets ? BUCKET_FLAG : 0).putInt(offset);
                content.putInt(element.key().length).putInt(element.value().length);
            } else {
                content.putInt(offset).putInt(element.key().length).putLong(element.child());
            }
            content.put(data, element.key()).put(data + element.key().length, element.value());
            data += element.key().length + element.value().length;
        }
        return file.page(leaf ? BoltPage.LEAF : BoltPage.BRANCH, elements.size(), content.array());
    }

    private static int bytes(List<Element> elements) {
        return elements.stream().mapToInt(Element::bytes).sum();
    }
}
