package dev.paxoskv.node.data.snapshot.etcd;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;

/**
 * Writes a bbolt file to a stream: the reverse of {@link BoltFile}. The first two pages say where the root is and where the
 * file ends, and a stream cannot go back. So the content is created twice, the first time only to count its pages.
 */
final class BoltWriter {
    static final int PAGE_BYTES = 4096;

    private static final int META = 4;
    private static final int META_PAGES = 2;

    /** Like etcd's own files, the file has no list of free pages; bbolt finds them when it opens the file. */
    private static final long NO_FREE_LIST = -1;

    private static final byte[] ZEROS = new byte[PAGE_BYTES];

    private final OutputStream out;
    private long pages;

    /** Adds the elements of a bucket, the same ones at each call. */
    interface Content {
        void addTo(BoltTree bucket) throws IOException;
    }

    private BoltWriter(OutputStream out, long firstPage) {
        this.out = out;
        pages = firstPage;
    }

    /**
     * Writes a file, and returns its size.
     *
     * @param buckets by their names in ASCII
     */
    static long write(OutputStream out, SortedMap<String, Content> buckets) throws IOException {
        BoltWriter counted = new BoltWriter(OutputStream.nullOutputStream(), META_PAGES);
        long root = counted.buckets(buckets);
        BoltWriter file = new BoltWriter(out, 0);
        for (int transaction = 0; transaction < META_PAGES; transaction++) {
            file.page(META, 0, meta(root, counted.pages, transaction));
        }
        if (file.buckets(buckets) != root || file.pages != counted.pages) {
            throw new IllegalStateException("the content of the buckets has changed");
        }
        return file.pages * PAGE_BYTES;
    }

    /** Writes all buckets, and returns the root of the tree that names them. */
    private long buckets(SortedMap<String, Content> buckets) throws IOException {
        BoltTree names = new BoltTree(this, true);
        for (Map.Entry<String, Content> bucket : buckets.entrySet()) {
            BoltTree tree = new BoltTree(this, false);
            bucket.getValue().addTo(tree);
            names.add(
                    bucket.getKey().getBytes(US_ASCII),
                    buffer(BoltFile.BUCKET_BYTES).putLong(tree.finish()).array());
        }
        return names.finish();
    }

    private static byte[] meta(long root, long pages, long transaction) {
        byte[] bytes = new byte[BoltFile.META_BYTES];
        ByteBuffer page = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).position(BoltPage.HEADER_BYTES);
        page.putInt(BoltFile.MAGIC).putInt(BoltFile.FORMAT).putInt(PAGE_BYTES).putInt(0);
        page.putLong(root).putLong(0).putLong(NO_FREE_LIST).putLong(pages).putLong(transaction);
        page.putLong(BoltFile.checksum(bytes));
        return Arrays.copyOfRange(bytes, BoltPage.HEADER_BYTES, bytes.length);
    }

    /** Writes a page, which continues on further pages if the content needs them. Returns its number. */
    long page(int type, int elements, byte[] content) throws IOException {
        long number = pages;
        int bytes = BoltPage.HEADER_BYTES + content.length;
        int count = Math.ceilDiv(bytes, PAGE_BYTES);
        out.write(buffer(BoltPage.HEADER_BYTES)
                .putLong(number)
                .putShort((short) type)
                .putShort((short) elements)
                .putInt(count - 1)
                .array());
        out.write(content);
        out.write(ZEROS, 0, count * PAGE_BYTES - bytes);
        pages += count;
        return number;
    }

    private static ByteBuffer buffer(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
