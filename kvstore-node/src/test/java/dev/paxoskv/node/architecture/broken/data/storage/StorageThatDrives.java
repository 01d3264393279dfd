package dev.paxoskv.node.architecture.broken.data.storage;

import dev.paxoskv.node.architecture.broken.server.replica.Driver;

/** Breaks the table and creates a cycle: storage uses the replica. */
public final class StorageThatDrives {
    public Driver driver() {
        return new Driver();
    }
}
