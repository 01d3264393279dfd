package dev.paxoskv.node.data.storage;

import dev.paxoskv.node.paxos.model.AcceptedEntry;
import java.util.List;
import java.util.OptionalLong;

/**
 * Reads the log: all entries that {@link NodeStorage#append} has made durable, the newest per slot. A read may wait for the
 * disk. Thread-safe, even during an append.
 */
public interface LogReader {

    /** The first slot that the log can have: the one after the last truncated slot, or 1. */
    long firstSlot();

    /** The highest slot with an entry; {@code firstSlot() - 1} if there is none. There may be gaps below it. */
    long lastSlot();

    /**
     * Returns entries of consecutive slots.
     *
     * @param fromSlot the first slot
     * @param maxBytes the maximum total size of the encoded entries; the first entry is always included
     * @param upToSlot the last slot to return
     * @return the entries from {@code fromSlot} on, up to the first gap, truncated slot or damaged entry; none if
     *     {@code fromSlot} itself is one of these
     * @throws StorageException if the file cannot be read
     */
    List<AcceptedEntry> read(long fromSlot, int maxBytes, long upToSlot);

    /**
     * The lowest slot whose entry is known to be damaged. It is reported until a record of that slot is appended
     * ({@link dev.paxoskv.node.paxos.model.LogRecord.Learned} repairs a chosen one) or the slot is truncated.
     */
    OptionalLong damaged();

    /** Whether the entry of this slot is known to be damaged. */
    boolean isDamaged(long slot);
}
