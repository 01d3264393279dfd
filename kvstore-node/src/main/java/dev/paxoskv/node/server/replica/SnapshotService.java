package dev.paxoskv.node.server.replica;

import java.util.concurrent.CompletableFuture;

/** Snapshots of the whole store while it is in use. Thread-safe; no call blocks. */
public interface SnapshotService {

    /**
     * Takes a snapshot. This is linearizable and needs a quorum; reading the snapshot does not. Only a node whose files are
     * missing returns its last state instead, so a caller that needs all writes makes a linearizable read first.
     *
     * @return the snapshot. The caller closes it, even if it is no longer needed when it arrives, unless the caller has
     *     canceled the future before. Fails with a {@code RequestException}: {@code OVERLOADED} if too many callers wait
     *     for the open snapshots to be closed
     */
    CompletableFuture<SnapshotHandle> snapshot();
}
