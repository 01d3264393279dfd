package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.data.snapshot.FrameSource;

/**
 * A consistent snapshot of the store on this node. It contains every write that was acknowledged before the request, and no
 * later ones. The node continues to serve requests.
 *
 * <p>A node keeps few snapshots at a time, and each uses space while it is open. The caller must close it, even if the
 * receiver disconnects.
 */
public interface SnapshotHandle extends FrameSource {}
