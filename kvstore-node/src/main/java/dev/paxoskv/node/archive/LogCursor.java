package dev.paxoskv.node.archive;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the log of an archive forwards, and checks that each segment continues the one before. Used by one thread. */
final class LogCursor {
    private static final int ATTEMPTS = 3;

    private final ArchiveFiles files;
    private List<Part.Segment> chain;
    private int index;
    private @Nullable LogSegment current;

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
                return files.read(chain.get(index));
            } catch (NoSuchFileException _) {
                chain = Catalog.of(files).chain();
                index = 0;
            }
        }
        throw new ArchiveException("the segment with log index " + slot + " is missing");
    }
}
