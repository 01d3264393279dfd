package dev.paxoskv.node.storage.mvstore.chunk;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.Page;
import org.jspecify.annotations.Nullable;

/**
 * Reads one value of a map from its leaf page in the file, into a buffer that the thread reuses. MVStore itself allocates twice
 * the size of a page, and caches it. During a scan, those pages displace the inner ones, and live just long enough for the garbage
 * collector to copy them.
 *
 * <p>Depends on the format of pages in MVStore 2.4. Whatever it does not expect, it leaves to MVStore.
 */
public final class LeafReader {
    /** Holds the page of any block that has more than one version. */
    private static final int REUSED_BYTES = 24 << 10;

    private static final ThreadLocal<ByteBuffer> BUFFER =
            ThreadLocal.withInitial(() -> ByteBuffer.allocate(REUSED_BYTES));

    private LeafReader() {}

    /**
     * Returns the value of a key, which is valid until the next call on this thread; null if the caller must ask the map. The
     * caller registers its use of the store's version, and verifies the value.
     */
    public static @Nullable ByteBuffer value(MVMap<Long, byte[]> map, long key) {
        if (map.isClosed() || !(map.getStore().getFileStore() instanceof DiskFileStore file)) {
            return null;
        }
        long leaf = savedLeaf(map.getRootPage(), key);
        int length = DataUtils.getPageMaxLength(leaf);
        if (!DataUtils.isPageSaved(leaf) || length == DataUtils.PAGE_LARGE) {
            return null;
        }
        ByteBuffer page = length <= REUSED_BYTES ? BUFFER.get().clear().limit(length) : ByteBuffer.allocate(length);
        try {
            return file.readSavedPage(leaf, page) && readHeader(page, leaf, map.getId()) ? find(page, key) : null;
        } catch (BufferUnderflowException | IllegalArgumentException | IndexOutOfBoundsException damaged) {
            return null;
        }
    }

    /** Returns the position of the leaf for a key, or 0 if it is in memory. */
    private static long savedLeaf(Page<Long, byte[]> root, long key) {
        Page<Long, byte[]> page = root;
        while (!page.isLeaf()) {
            int child = childFor(page, key);
            long position = page.getChildPagePos(child);
            if (DataUtils.isPageSaved(position) && DataUtils.isLeafPosition(position)) {
                return position;
            }
            page = page.getChildPage(child);
        }
        return 0;
    }

    private static int childFor(Page<Long, byte[]> inner, long key) {
        int from = 0;
        int to = inner.getKeyCount();
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (inner.getKey(middle) <= key) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return from;
    }

    /** Limits the buffer to the page, and returns whether it is the expected one. */
    private static boolean readHeader(ByteBuffer page, long position, int map) {
        int length = page.getInt();
        int check = DataUtils.getCheckValue(DataUtils.getPageChunkId(position))
                ^ DataUtils.getCheckValue(DataUtils.getPageOffset(position))
                ^ DataUtils.getCheckValue(length);
        if (length > page.limit() || page.getShort() != (short) check) {
            return false;
        }
        page.limit(length);
        var _ = DataUtils.readVarInt(page); // the number of the page
        return DataUtils.readVarInt(page) == map;
    }

    private static @Nullable ByteBuffer find(ByteBuffer page, long key) {
        int keys = DataUtils.readVarInt(page);
        if (page.get() != DataUtils.PAGE_TYPE_LEAF) {
            return null;
        }
        int index = -1;
        for (int i = 0; i < keys; i++) {
            index = DataUtils.readVarLong(page) == key ? i : index;
        }
        int length = 0;
        for (int i = 0; i <= index; i++) {
            page.position(page.position() + length);
            length = DataUtils.readVarInt(page);
        }
        return index < 0 ? null : page.slice(page.position(), length);
    }
}
