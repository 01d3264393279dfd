package dev.paxoskv.node.tools.backup.archive;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Reads the log of an archive forwards, and checks that each segment continues the one before. Used by one thread. */
final class LogCursor {
    private static final int ATTEMPTS = 3;

    private final ArchiveFiles files;
    private List<Part.Segment> chain;
    private int index;
    private @Nullable LogSegment current;
    private @Nullable Ahead ahead;

    /** The next segment is read and checked while the caller uses this one, which hides the latency of a bucket. */
    private record Ahead(Part.Segment part, CompletableFuture<Optional<LogSegment>> content) {}

    LogCursor(ArchiveFiles files, List<Part.Segment> chain) {
        this.files = files;
        this.chain = chain;
    }

    /** Returns the segment with a slot, which is not before that of the last call. */
    LogSegment segmentOf(long slot) throws IOException {
        LogSegment before = current;
        if (before != null && slot <= before.last()) {
            return before;
        }
        LogSegment next = read(slot);
        if (before != null && next.first() <= before.last() + 1 && !next.continues(before)) {
            throw files.unusable(
                    chain.get(index), "it does not continue the segment before it: the log entries differ");
        }
        current = next;
        ahead = index + 1 < chain.size() ? readAhead(chain.get(index + 1)) : null;
        return next;
    }

    /** An archiver may have merged the segment into a larger one since the listing. */
    private LogSegment read(long slot) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            while (index < chain.size() && chain.get(index).last() < slot) {
                index++;
            }
            if (index == chain.size() || chain.get(index).first() > slot) {
                break;
            }
            try {
                return take(chain.get(index));
            } catch (NoSuchFileException _) {
                chain = Catalog.of(files).chain();
                index = 0;
            }
        }
        throw new ArchiveException("the segment with log index " + slot + " is missing");
    }

    private Ahead readAhead(Part.Segment part) {
        return new Ahead(part, CompletableFuture.supplyAsync(() -> tryToRead(part), Thread::startVirtualThread));
    }

    private Optional<LogSegment> tryToRead(Part.Segment part) {
        try {
            return Optional.of(files.read(part));
        } catch (IOException | ArchiveException _) {
            return Optional.empty(); // the caller may never need it; if it does, it reads it again
        }
    }

    private LogSegment take(Part.Segment part) throws IOException {
        Optional<LogSegment> early =
                ahead != null && ahead.part().equals(part) ? ahead.content().join() : Optional.empty();
        return early.isPresent() ? early.get() : files.read(part);
    }
}
