package dev.paxoskv.node.tools.backup.archive;

import dev.paxoskv.node.data.codec.LogPage;
import java.io.IOException;
import java.io.InputStream;

/**
 * The cluster that is archived. One thread reads the log, and another one snapshots. An {@link IOException} is worth another
 * attempt; an {@link ArchiveException} is not.
 */
public interface ArchiveSource {
    /** Returns a page without entries, after a linearizable read. All later pages are of its cluster. */
    LogPage status() throws IOException;

    /**
     * Returns the log from a slot on, after a linearizable read, and asks the members to keep it. The page is {@linkplain
     * LogPage#isGone gone} only if no member has the slot, apart from those that have not answered for a while.
     */
    LogPage read(long from) throws IOException;

    /** Opens a snapshot with all slots of earlier pages. */
    InputStream snapshot() throws IOException;
}
