package dev.paxoskv.node.data.snapshot.etcd;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.paxoskv.node.data.snapshot.SnapshotException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a bbolt file, in which etcd keeps its data: a B+ tree of pages for each bucket. One of the first two pages says
 * where the tree of all buckets begins. It reads a page at a time and keeps none, so the file can be larger than the memory.
 *
 * <p>A damaged file leads to a {@link SnapshotException}, never to an endless loop or a large allocation.
 */
final class BoltFile {
    static final int MAGIC = 0xED0CDAED;
    static final int FORMAT = 2;
    private static final int LEAST_PAGE_BYTES = 1 << 10;
    private static final int MOST_PAGE_BYTES = 64 << 10;

    /** The most bytes of a page with large values. etcd puts no more than a few values on such a page. */
    private static final int MAX_LARGE_PAGE_BYTES = 64 << 20;

    private static final int MAGIC_AT = BoltPage.HEADER_BYTES;
    private static final int FORMAT_AT = MAGIC_AT + 4;
    private static final int PAGE_BYTES_AT = MAGIC_AT + 8;
    private static final int ROOT_AT = MAGIC_AT + 16;
    private static final int PAGES_AT = MAGIC_AT + 40;
    private static final int TRANSACTION_AT = MAGIC_AT + 48;
    private static final int CHECKSUM_AT = MAGIC_AT + 56;
    static final int META_BYTES = CHECKSUM_AT + Long.BYTES;

    /** The first bytes of a file, which contain both of its descriptions. */
    static final int START_BYTES = MOST_PAGE_BYTES + META_BYTES;

    private static final int OVERFLOW_AT = 12;

    /** A bucket's value: the number of its first page and a counter. Behind them stands the page itself if that is 0. */
    static final int BUCKET_BYTES = 16;

    private final FileChannel channel;
    private final int pageBytes;
    private final long pages;
    private final long root;

    private BoltFile(FileChannel channel, ByteBuffer meta) throws IOException {
        this.channel = channel;
        pageBytes = meta.getInt(PAGE_BYTES_AT);
        pages = channel.size() / pageBytes;
        root = meta.getLong(ROOT_AT);
    }

    /** Returns the size of the pages that a file with these first bytes uses; -1 if it is no bbolt file. */
    static long usedBytes(byte[] start) {
        ByteBuffer meta = newestMeta(start);
        return meta == null ? -1 : Math.clamp(meta.getLong(PAGES_AT), 0, 1L << 40) * meta.getInt(PAGE_BYTES_AT);
    }

    /**
     * Opens a file.
     *
     * @throws SnapshotException if it does not begin as a bbolt file
     */
    static BoltFile open(FileChannel channel) throws IOException {
        ByteBuffer start = ByteBuffer.allocate((int) Math.min(START_BYTES, channel.size()));
        ByteBuffer meta = read(channel, start, 0) ? newestMeta(start.array()) : null;
        if (meta == null) {
            throw invalidStart();
        }
        return new BoltFile(channel, meta);
    }

    static SnapshotException invalidStart() {
        return damaged("its first two pages are invalid");
    }

    /** The valid one of the first two pages with the later transaction; null if none is valid. */
    private static @Nullable ByteBuffer newestMeta(byte[] start) {
        ByteBuffer newest = meta(start, 0);
        if (newest != null) {
            ByteBuffer second = meta(start, newest.getInt(PAGE_BYTES_AT));
            return second != null && second.getLong(TRANSACTION_AT) > newest.getLong(TRANSACTION_AT) ? second : newest;
        }
        for (int at = LEAST_PAGE_BYTES; at <= MOST_PAGE_BYTES && newest == null; at *= 2) {
            newest = meta(start, at);
        }
        return newest;
    }

    private static @Nullable ByteBuffer meta(byte[] start, int position) {
        if (position + META_BYTES > start.length) {
            return null;
        }
        ByteBuffer meta = ByteBuffer.wrap(Arrays.copyOfRange(start, position, position + META_BYTES))
                .order(ByteOrder.LITTLE_ENDIAN);
        if (meta.getInt(MAGIC_AT) != MAGIC
                || meta.getInt(FORMAT_AT) != FORMAT
                || meta.getLong(CHECKSUM_AT) != checksum(meta.array())) {
            return null;
        }
        int size = meta.getInt(PAGE_BYTES_AT);
        return size < LEAST_PAGE_BYTES || size > MOST_PAGE_BYTES ? null : meta;
    }

    /** FNV-1a over what stands before the checksum. */
    static long checksum(byte[] meta) {
        long hash = 0xcbf29ce484222325L;
        for (int i = MAGIC_AT; i < CHECKSUM_AT; i++) {
            hash = (hash ^ (meta[i] & 0xff)) * 0x100000001b3L;
        }
        return hash;
    }

    /** The number of pages of the file. */
    long pages() {
        return pages;
    }

    /** The keys and values of a bucket, in the order of the keys. None if the bucket does not exist. */
    BoltCursor bucket(String name) throws IOException {
        BoltCursor buckets = new BoltCursor(this, page(root));
        while (buckets.next()) {
            if (Arrays.equals(buckets.key(), name.getBytes(US_ASCII))) {
                return open(name, buckets);
            }
        }
        return new BoltCursor(this, null);
    }

    /** Fails unless the file has all these buckets. */
    void requireBuckets(List<String> names) throws IOException {
        List<String> missing = new ArrayList<>(names);
        BoltCursor buckets = new BoltCursor(this, page(root));
        while (buckets.next()) {
            missing.remove(new String(buckets.key(), US_ASCII));
        }
        if (!missing.isEmpty()) {
            throw damaged("it lacks these buckets: " + String.join(", ", missing));
        }
    }

    /** The value of a key in a bucket; null if there is none. Reads the whole bucket, so it is for small ones. */
    byte @Nullable [] find(String bucket, String key) throws IOException {
        BoltCursor all = bucket(bucket);
        while (all.next()) {
            if (Arrays.equals(all.key(), key.getBytes(US_ASCII))) {
                return all.value();
            }
        }
        return null;
    }

    private BoltCursor open(String name, BoltCursor found) throws IOException {
        byte[] value = found.value();
        if (!found.isBucket() || value.length < BUCKET_BYTES) {
            throw damaged("\"" + name + "\" is not a bucket");
        }
        long first = ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN).getLong();
        return new BoltCursor(
                this,
                first != 0
                        ? page(first)
                        : new BoltPage(
                                "the bucket \"" + name + "\"", Arrays.copyOfRange(value, BUCKET_BYTES, value.length)));
    }

    /** Reads a page, with the pages behind it that belong to it. */
    BoltPage page(long number) throws IOException {
        if (number < 2 || number >= pages) {
            throw damaged("it refers to page " + number + " of " + pages);
        }
        ByteBuffer page = ByteBuffer.allocate(pageBytes).order(ByteOrder.LITTLE_ENDIAN);
        readPage(page, number, 0);
        long overflow = page.getInt(OVERFLOW_AT) & 0xffffffffL;
        if (page.getLong(0) != number || overflow >= pages - number) {
            throw damaged("page " + number + " has an invalid header");
        }
        if (overflow > 0) {
            long size = (overflow + 1) * pageBytes;
            if (size > MAX_LARGE_PAGE_BYTES) {
                throw damaged("page " + number + " has " + size + " bytes; at most " + MAX_LARGE_PAGE_BYTES
                        + " are supported");
            }
            page = ByteBuffer.allocate((int) size).put(page.rewind());
            readPage(page, number, pageBytes);
        }
        return new BoltPage("page " + number, page.array());
    }

    private void readPage(ByteBuffer page, long number, int from) throws IOException {
        if (!read(channel, page, number * pageBytes + from)) {
            throw damaged("page " + number + " is cut short");
        }
    }

    /** Fills a buffer; returns false if the file ends before that. */
    static boolean read(FileChannel channel, ByteBuffer into, long position) throws IOException {
        long at = position;
        while (into.hasRemaining()) {
            int read = channel.read(into, at);
            if (read < 0) {
                return false;
            }
            at += read;
        }
        return true;
    }

    static SnapshotException damaged(String how) {
        return new SnapshotException(
                "the etcd snapshot is damaged: " + how + ". Use another copy, or save the snapshot again");
    }
}
