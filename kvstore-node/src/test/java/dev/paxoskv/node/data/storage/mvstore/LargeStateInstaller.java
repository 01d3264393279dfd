package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StateInstall;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.TreeMap;

/**
 * Installs a state that is larger than the heap of this process. Arguments: the data directory, the number of keys, and the
 * size of each value in bytes.
 */
final class LargeStateInstaller {
    private static final int PRIME = 7919;

    private LargeStateInstaller() {}

    public static void main(String[] arguments) {
        int keys = Integer.parseInt(arguments[1]);
        int valueBytes = Integer.parseInt(arguments[2]);
        StorageOptions options = new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 4, StorageListener.NONE);
        try (NodeStorage storage = new MvStoreEngine().open(Path.of(arguments[0]), options)) {
            try (StateInstall install = storage.install()) {
                for (int key = 0; key < keys; key++) {
                    long revision = 1 + (long) key * PRIME % keys;
                    install.state()
                            .add(
                                    ByteBuffer.allocate(Integer.BYTES)
                                            .putInt(key)
                                            .array(),
                                    Workload.version(revision, new byte[valueBytes]));
                }
                install.complete(keys, new TreeMap<>());
            }
            KilledWriter.printLine("installed " + storage.state().size());
        }
    }
}
