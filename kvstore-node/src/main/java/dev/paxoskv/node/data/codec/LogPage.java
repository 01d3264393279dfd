package dev.paxoskv.node.data.codec;

import dev.paxoskv.node.paxos.model.Entry;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A part of the log that a member has applied, for an archiver. All members have the same entries and hashes.
 *
 * <p>The binary form is big-endian: a format byte, the five numbers, the count of the entries, each entry after its length,
 * the count of the hashes, and each slot with its hash.
 *
 * @param cluster the id of the cluster
 * @param firstSlot the oldest slot that the member still has
 * @param appliedSlot the last slot that it has applied
 * @param millis a time of its clock: each write that was acknowledged before is in a slot up to {@code appliedSlot}. It is 0
 *     if the member did not ask the others
 * @param fromSlot the slot of the first entry
 * @param entries those of consecutive slots; none if {@code fromSlot} is not applied yet, or {@linkplain #isGone gone}
 * @param chainHashes the member's chain hash after some slots of this page, by slot
 */
public record LogPage(
        long cluster,
        long firstSlot,
        long appliedSlot,
        long millis,
        long fromSlot,
        List<Entry> entries,
        SortedMap<Long, Long> chainHashes) {

    private static final byte FORMAT = 1;
    private static final int FIXED_BYTES = 1 + 5 * Long.BYTES + 2 * Integer.BYTES;

    public LogPage {
        entries = List.copyOf(entries);
        chainHashes = Collections.unmodifiableSortedMap(new TreeMap<>(chainHashes));
    }

    /** Whether the member no longer has {@code fromSlot}. Another member may have it. */
    public boolean isGone() {
        return fromSlot < firstSlot;
    }

    /** The slot of the last entry; {@code fromSlot - 1} if there is none. */
    public long lastSlot() {
        return fromSlot + entries.size() - 1;
    }

    /** Returns the binary form. */
    public byte[] encode() {
        int size = FIXED_BYTES + chainHashes.size() * 2 * Long.BYTES;
        for (Entry entry : entries) {
            size = Math.addExact(size, Integer.BYTES + entry.size());
        }
        ByteBuffer out = ByteBuffer.allocate(size)
                .put(FORMAT)
                .putLong(cluster)
                .putLong(firstSlot)
                .putLong(appliedSlot)
                .putLong(millis)
                .putLong(fromSlot)
                .putInt(entries.size());
        entries.forEach(entry -> out.putInt(entry.size()).put(entry.encoded()));
        out.putInt(chainHashes.size());
        chainHashes.forEach((slot, hash) -> out.putLong(slot).putLong(hash));
        return out.array();
    }

    /**
     * Parses the binary form.
     *
     * @throws MalformedException if the bytes are not a complete page
     */
    public static LogPage decode(byte[] encoded) {
        ByteBuffer in = ByteBuffer.wrap(encoded);
        try {
            if (in.get() != FORMAT) {
                throw new MalformedException("a page of the log has an unknown format");
            }
            LogPage page = new LogPage(
                    in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), entries(in), hashes(in));
            if (in.hasRemaining()) {
                throw new MalformedException(in.remaining() + " unexpected bytes after a page of the log");
            }
            return page;
        } catch (BufferUnderflowException | IllegalArgumentException damaged) {
            throw new MalformedException("a page of the log is damaged or cut short", damaged);
        }
    }

    private static List<Entry> entries(ByteBuffer in) {
        List<Entry> entries = new ArrayList<>();
        for (int left = count(in); left > 0; left--) {
            byte[] entry = new byte[count(in)];
            in.get(entry);
            entries.add(Entry.decode(entry));
        }
        return entries;
    }

    private static SortedMap<Long, Long> hashes(ByteBuffer in) {
        SortedMap<Long, Long> hashes = new TreeMap<>();
        for (int left = count(in); left > 0; left--) {
            hashes.put(in.getLong(), in.getLong());
        }
        return hashes;
    }

    private static int count(ByteBuffer in) {
        int count = in.getInt();
        if (count < 0 || count > in.remaining()) {
            throw new BufferUnderflowException();
        }
        return count;
    }
}
