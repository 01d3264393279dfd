package dev.paxoskv.node.data.storage.memory;

import dev.paxoskv.node.data.storage.HeldDirectory;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.OfflineLog;
import dev.paxoskv.node.data.storage.StorageEngine;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageOptions;
import java.nio.file.Path;

/**
 * Keeps everything in memory, for tests and demonstrations. It uses no files: every open creates a new member, whose data is
 * lost with the process. A cluster of such members survives only as long as a majority of them is running.
 */
public final class MemoryEngine implements StorageEngine {

    @Override
    public String name() {
        return "memory";
    }

    @Override
    public NodeStorage open(Path directory, StorageOptions options) {
        return new MemoryStorage(options);
    }

    @Override
    public OfflineLog openOffline(Path directory) {
        throw new StorageException("The storage engine \"memory\" stores no data that could be inspected offline.");
    }

    @Override
    public HeldDirectory hold(Path directory) {
        throw new StorageException("The storage engine \"memory\" stores no data for offline tools.");
    }
}
