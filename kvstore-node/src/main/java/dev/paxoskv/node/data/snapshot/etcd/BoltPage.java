package dev.paxoskv.node.data.snapshot.etcd;

import dev.paxoskv.node.data.snapshot.SnapshotException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A page of a bbolt file: a branch, whose elements refer to other pages, or a leaf, whose elements have values. Behind a
 * header of 16 bytes stands an element of 16 bytes for each key, which says where its key is.
 */
final class BoltPage {
    static final int HEADER_BYTES = 16;
    static final int ELEMENT_BYTES = 16;
    static final int BRANCH = 1;
    static final int LEAF = 2;

    private static final int FLAGS_AT = 8;
    private static final int COUNT_AT = 10;
    private static final int UNSIGNED_SHORT = 0xffff;

    private final String name;
    private final ByteBuffer bytes;
    private final boolean leaf;
    private final int count;

    /**
     * Checks the header.
     *
     * @param name how errors call the page
     * @param content the whole page, not modified
     */
    BoltPage(String name, byte[] content) {
        this.name = name;
        bytes = ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN);
        if (content.length < HEADER_BYTES) {
            throw damaged("only " + content.length + " bytes");
        }
        int type = bytes.getShort(FLAGS_AT);
        if (type != BRANCH && type != LEAF) {
            throw damaged("the unexpected type " + type);
        }
        leaf = type == LEAF;
        count = bytes.getShort(COUNT_AT) & UNSIGNED_SHORT;
        if (count > (content.length - HEADER_BYTES) / ELEMENT_BYTES) {
            throw damaged(count + " elements, for which it is too short");
        }
    }

    boolean isLeaf() {
        return leaf;
    }

    int count() {
        return count;
    }

    byte[] key(int index) {
        int element = element(index);
        int field = leaf ? element + Integer.BYTES : element;
        return slice(element, bytes.getInt(field), bytes.getInt(field + Integer.BYTES));
    }

    /** The page below an element of a branch. */
    long child(int index) {
        return bytes.getLong(element(index) + 2 * Integer.BYTES);
    }

    /** Whether the value of an element of a leaf describes a bucket. */
    boolean isBucket(int index) {
        return (bytes.getInt(element(index)) & 1) != 0;
    }

    /** The value of an element of a leaf. It stands behind the key. */
    byte[] value(int index) {
        int element = element(index);
        long position = (bytes.getInt(element + Integer.BYTES) & 0xffffffffL)
                + (bytes.getInt(element + 2 * Integer.BYTES) & 0xffffffffL);
        return slice(element, position, bytes.getInt(element + 3 * Integer.BYTES));
    }

    private static int element(int index) {
        return HEADER_BYTES + index * ELEMENT_BYTES;
    }

    private byte[] slice(int element, long position, int length) {
        long start = element + position;
        if (position < 0 || length < 0 || start + length > bytes.capacity()) {
            throw damaged("an element that is not inside it");
        }
        byte[] slice = new byte[length];
        bytes.get((int) start, slice);
        return slice;
    }

    SnapshotException damaged(String how) {
        return BoltFile.damaged(name + " has " + how);
    }
}
