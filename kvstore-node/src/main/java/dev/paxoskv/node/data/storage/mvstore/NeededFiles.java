package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.mvstore.chunk.DiskFileStore;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.data.storage.mvstore.journal.Journal;
import dev.paxoskv.node.data.storage.mvstore.journal.Segment;
import dev.paxoskv.node.data.storage.mvstore.journal.Segments;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that the next start would find the store file and the journal. Writes and syncs cannot tell: they also succeed on an
 * open file that was deleted or replaced. Thread-safe.
 */
final class NeededFiles {
    private final Disk disk;
    private final DiskFileStore store;
    private final Journal journal;
    private final Segments segments;

    /** Only for the files that are being written. A copy of any other file is as good as its original. */
    private final Map<String, Object> identities = new HashMap<>();

    /** The store file and the last segment must be open. */
    NeededFiles(Disk disk, DiskFileStore store, Journal journal, Segments segments) throws IOException {
        this.disk = disk;
        this.store = store;
        this.journal = journal;
        this.segments = segments;
        for (String name : written()) {
            identities.put(name, disk.identity(name));
        }
    }

    private Set<String> written() {
        return Set.of(StoreFile.NAME, segments.last().name());
    }

    /** Returns the path of a file that was deleted, moved, replaced or overwritten. */
    synchronized Optional<String> missing() {
        Set<String> written = written();
        identities.keySet().retainAll(written);
        if (isMissing(StoreFile.NAME, true) || store.isOverwritten()) {
            return Optional.of(disk.path(StoreFile.NAME));
        }
        for (Segment segment : segments.all()) {
            // a checkpoint may have released the segment meanwhile
            if ((isMissing(segment.name(), written.contains(segment.name())) || isTruncated(segment))
                    && segment.base() >= segments.first().base()) {
                return Optional.of(disk.path(segment.name()));
            }
        }
        return journal.isOverwritten() ? Optional.of(disk.path(segments.last().name())) : Optional.empty();
    }

    /** A segment has its full size before it gets its name. */
    private boolean isTruncated(Segment segment) {
        try (Disk.File file = disk.open(segment.name(), Disk.Access.READ)) {
            return file.size() < segment.size();
        } catch (IOException _) {
            return false;
        }
    }

    private boolean isMissing(String name, boolean isWritten) {
        try {
            Object found = disk.identity(name);
            return isWritten && !found.equals(identities.computeIfAbsent(name, _ -> found));
        } catch (NoSuchFileException _) {
            return true;
        } catch (IOException _) {
            return false; // an error, such as a timeout of a network volume, proves nothing
        }
    }
}
