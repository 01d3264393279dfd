package dev.paxoskv.node.architecture.broken.server.replica;

import dev.paxoskv.node.architecture.broken.data.storage.StorageThatDrives;

/** The other half of the cycle. The table permits this use of storage. */
public final class Driver {
    public StorageThatDrives storage() {
        return new StorageThatDrives();
    }
}
