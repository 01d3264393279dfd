package dev.paxoskv.node.tools.backup.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Stamp;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The content of a segment. The binary form is in {@code src-docs/internals/archive.md}.
 *
 * @param first the slot of the first entry
 * @param previous the {@link #link} of the slot before; empty if the archiver did not have that entry
 * @param entries at least one
 * @param chainHashes the chain hashes that a member had after some of these slots
 */
record LogSegment(
        ClusterId cluster, long first, String previous, List<Entry> entries, SortedMap<Long, Long> chainHashes) {
    /** More than an archiver writes; limits the memory of a reader. */
    static final int MOST_BYTES = 128 << 20;

    private static final byte[] MAGIC = "PaxosKV log\n".getBytes(UTF_8);
    private static final byte FORMAT = 1;
    private static final int HASH_BYTES = 32;

    /**
     * Returns the hash that chains a segment to the entry before it. It does not depend on where segments begin and end, so
     * the segments of two archivers fit together, and so do merged ones.
     */
    static String link(long slot, Entry entry) {
        MessageDigest digest = sha256();
        digest.update(ByteBuffer.allocate(Long.BYTES).putLong(slot).array());
        return HexFormat.of().formatHex(digest.digest(entry.encoded()));
    }

    /** Returns the stamp of an entry; 0 if it has none. */
    static long millis(Entry entry) {
        return entry instanceof Entry.Batch batch && batch.stamp() instanceof Stamp(long millis, long _) ? millis : 0;
    }

    long last() {
        return first + entries.size() - 1;
    }

    Entry entry(long slot) {
        return entries.get(Math.toIntExact(slot - first));
    }

    String link(long slot) {
        return slot == first - 1 ? previous : link(slot, entry(slot));
    }

    /** Whether this segment has the same history as one that it follows or overlaps, and that ends before it ends. */
    boolean continues(LogSegment earlier) {
        String own = link(earlier.last());
        return own.isEmpty() || own.equals(earlier.link(earlier.last()));
    }

    /** Joins segments of which each {@link #continues} the one before. */
    static LogSegment join(List<LogSegment> segments) {
        LogSegment start = segments.getFirst();
        List<Entry> entries = new ArrayList<>();
        SortedMap<Long, Long> hashes = new TreeMap<>();
        for (LogSegment segment : segments) {
            int known = Math.toIntExact(start.first + entries.size() - segment.first);
            entries.addAll(segment.entries.subList(known, segment.entries.size()));
            hashes.putAll(segment.chainHashes);
        }
        return new LogSegment(start.cluster, start.first, start.previous, entries, hashes);
    }

    Part.Segment part(long bytes) {
        long millis = entries.stream().mapToLong(LogSegment::millis).max().orElse(0);
        return new Part.Segment(first, last(), Math.max(0, millis), bytes);
    }

    /** The size of the binary form. */
    int size() {
        int size = MAGIC.length + 2 + 2 * Long.BYTES + previous.length() / 2 + 2 * Integer.BYTES + HASH_BYTES;
        size += chainHashes.size() * 2 * Long.BYTES;
        for (Entry entry : entries) {
            size += Integer.BYTES + entry.size();
        }
        return size;
    }

    byte[] encode() {
        byte[] link = HexFormat.of().parseHex(previous);
        ByteBuffer out = ByteBuffer.allocate(size()).put(MAGIC).put(FORMAT);
        out.putLong(cluster.value()).putLong(first).put((byte) link.length).put(link);
        out.putInt(entries.size());
        entries.forEach(entry -> out.putInt(entry.size()).put(entry.encoded()));
        out.putInt(chainHashes.size());
        chainHashes.forEach((slot, hash) -> out.putLong(slot).putLong(hash));
        return out.put(checksum(out.array())).array();
    }

    /**
     * Parses the binary form.
     *
     * @throws IllegalArgumentException with what is wrong
     */
    static LogSegment decode(byte[] file) {
        int end = file.length - HASH_BYTES;
        if (end <= MAGIC.length || !Arrays.equals(checksum(file), 0, HASH_BYTES, file, end, file.length)) {
            throw new IllegalArgumentException("it was truncated or changed: its SHA-256 is wrong");
        }
        ByteBuffer in = ByteBuffer.wrap(file, 0, end);
        try {
            if (!Arrays.equals(bytes(in, MAGIC.length), MAGIC) || in.get() != FORMAT) {
                throw new IllegalArgumentException("this version of PaxosKV does not know its format");
            }
            ClusterId cluster = new ClusterId(in.getLong());
            long first = in.getLong();
            String previous = HexFormat.of().formatHex(bytes(in, in.get()));
            List<Entry> entries = new ArrayList<>();
            for (int left = in.getInt(); left > 0; left--) {
                entries.add(Entry.decode(bytes(in, in.getInt())));
            }
            SortedMap<Long, Long> hashes = new TreeMap<>();
            for (int left = in.getInt(); left > 0; left--) {
                hashes.put(in.getLong(), in.getLong());
            }
            if (entries.isEmpty() || first < 1 || first > Long.MAX_VALUE - entries.size()) {
                throw new IllegalArgumentException("it has no valid range of log entries");
            }
            return new LogSegment(cluster, first, previous, entries, hashes);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("its lengths do not match its content", e);
        }
    }

    private static byte[] bytes(ByteBuffer in, int length) {
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    private static byte[] checksum(byte[] file) {
        MessageDigest digest = sha256();
        digest.update(file, 0, file.length - HASH_BYTES);
        return digest.digest();
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256", e);
        }
    }
}
