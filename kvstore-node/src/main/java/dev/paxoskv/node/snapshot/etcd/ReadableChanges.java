package dev.paxoskv.node.snapshot.etcd;

import dev.paxoskv.node.statemachine.Keys;
import dev.paxoskv.node.statemachine.Version;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Selects the versions of a snapshot that etcd needs. At its start, etcd replays the changes of each key to count its version,
 * so they must have no gaps:
 *
 * <ul>
 *   <li>Versions that are compacted, but not yet freed, are left out.
 *   <li>A transaction of an imported snapshot may have deleted a key and created it again. The import kept only the put, so
 *       the deletion is added.
 * </ul>
 *
 * <p>Both depend on the next newer version of a key. A snapshot has all current versions before the history, each in the order
 * of the keys, so the keys of the current ones wait in a file. For one thread.
 */
final class ReadableChanges {
    private final ScratchFile currentKeys;
    private final ChangeSorter sorter;
    private long unread;
    private @Nullable DataInputStream in;
    private @Nullable Newer current;
    private @Nullable Newer previous;

    /** What an older version needs to know about the one that follows it. */
    private record Newer(byte[] key, long revision, int subRevision, boolean createsKey) {}

    ReadableChanges(ScratchFile currentKeys, ChangeSorter sorter) {
        this.currentKeys = currentKeys;
        this.sorter = sorter;
    }

    void live(byte[] key, Version version) throws IOException {
        sorter.add(key, version);
        DataOutputStream out = currentKeys.out();
        ScratchFile.writeBytes(out, key);
        out.writeLong(version.modRevision());
        out.writeInt(version.subRevision());
        out.writeBoolean(version.version() == 1);
        unread++;
    }

    /** Receives the versions of each key from the newest to the oldest. */
    void history(byte[] key, Version version, long compactRevision) throws IOException {
        Newer newer = (previous != null && Arrays.equals(previous.key(), key)) ? previous : currentOf(key);
        previous = new Newer(key, version.modRevision(), version.subRevision(), version.version() == 1);
        boolean superseded = newer != null && newer.revision() <= compactRevision;
        if (superseded || (version.isTombstone() && version.modRevision() < compactRevision)) {
            return;
        }
        sorter.add(key, version);
        if (newer != null && newer.createsKey() && !version.isTombstone()) {
            sorter.add(key, Version.tombstone(newer.revision(), newer.subRevision()));
        }
    }

    /** Returns the current version of a key; null if it does not exist. Keys must ascend. */
    private @Nullable Newer currentOf(byte[] key) throws IOException {
        if (in == null) {
            in = currentKeys.from(0);
        }
        DataInputStream keys = in;
        while (unread > 0 && (current == null || Keys.compare(current.key(), key) < 0)) {
            current = new Newer(ScratchFile.readBytes(keys), keys.readLong(), keys.readInt(), keys.readBoolean());
            unread--;
        }
        return (current != null && Arrays.equals(current.key(), key)) ? current : null;
    }
}
