package dev.paxoskv.node.tools.backup.archive;

import dev.paxoskv.node.platform.input.PointInTime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Past keys and their changes, from an archive or from a snapshot. Methods throw an {@link UnreachablePointException} for a
 * point that it does not have, and a {@link LocationException} if the work directory cannot be written.
 */
public sealed interface Backup permits Archive, LoadedSnapshot {
    /** Returns "archive" or "snapshot", for messages. */
    String kind();

    /** Names the store from which it comes, such as "cluster 00000000000000ab" or "etcd". */
    String origin();

    /** Names its oldest point. */
    String start();

    /** Says in a sentence where it ends, so that users do not take a stale one for complete. */
    String end();

    /** Returns the keys of a point, or for null its newest ones. The caller closes them. */
    PastKeys keysAt(@Nullable PointInTime point, Clock clock, Path workDirectory) throws IOException;

    /**
     * Reports the changes of the keys with a prefix, in order. Fails if the points are in the wrong order.
     *
     * @param from the point after which they begin; empty for the start of the backup
     * @param to the point at which they end; empty for the end of the backup
     */
    void changes(
            byte[] prefix,
            Optional<PointInTime> from,
            Optional<PointInTime> to,
            Clock clock,
            Path workDirectory,
            ChangeLog.Reader reader)
            throws IOException;
}
