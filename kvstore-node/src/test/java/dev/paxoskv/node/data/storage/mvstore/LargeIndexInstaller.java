package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StateInstall;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.statemachine.store.StateView;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Installs two states whose indexes each take almost half of the heap of this process, and holds a view of each, as a watcher
 * does. Argument: the data directory.
 */
final class LargeIndexInstaller {
    private static final int KEY_BYTES = 1_000;
    private static final int INDEX_BYTES_OF_KEY = KEY_BYTES + 132;

    private LargeIndexInstaller() {}

    public static void main(String[] arguments) {
        long keys = Runtime.getRuntime().maxMemory() * 48 / 100 / INDEX_BYTES_OF_KEY;
        StorageOptions options = new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, 1, StorageListener.NONE);
        List<StateView> held = new ArrayList<>();
        try (NodeStorage storage = new MvStoreEngine().open(Path.of(arguments[0]), options)) {
            for (int slot = 1; slot <= 2; slot++) {
                try (StateInstall install = storage.install()) {
                    for (int key = 0; key < keys; key++) {
                        install.state().add(key(key), Workload.version(1L + key, new byte[slot]));
                    }
                    install.complete(slot, new TreeMap<>());
                }
                StateView view = storage.state().publish(0);
                if (view.enter() && view.size() == keys) {
                    held.add(view);
                }
            }
            KilledWriter.printLine("installed " + held.size());
        }
    }

    private static byte[] key(int number) {
        return ByteBuffer.allocate(KEY_BYTES).putInt(number).array();
    }
}
