package dev.paxoskv.node.architecture.broken.server.api.rest;

import dev.paxoskv.node.architecture.broken.data.storage.StorageThatDrives;

/** Breaks the table: a route uses storage without the replica. */
final class RouteThatStores {
    StorageThatDrives storage() {
        return new StorageThatDrives();
    }
}
