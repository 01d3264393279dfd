package dev.paxoskv.node.data.storage.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StateInstall;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.StorageSpace;
import dev.paxoskv.node.statemachine.store.StateStore;
import dev.paxoskv.node.statemachine.store.Version;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryEngineTest {
    private static final int KEYS = 100;

    /** More than the sort of an installation keeps in one run. */
    private static final int VERSIONS = 1_000;

    private static final int VALUE_BYTES = 10_000;

    private long now;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anInstalledStateHasItsHistoryUntilItIsCompacted(boolean inRevisionOrder) {
        StorageOptions options =
                new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, 1, StorageListener.NONE, () -> now);
        try (NodeStorage storage = new MemoryEngine().open(Path.of("unused"), options)) {
            try (StateInstall install = storage.install()) {
                if (inRevisionOrder) {
                    install.state().expectRevisionOrder(0);
                }
                for (int i = 1; i <= VERSIONS; i++) {
                    int revision = inRevisionOrder ? i : VERSIONS + 1 - i;
                    install.state().add(key(revision), version(revision));
                }
                install.complete(VERSIONS, new TreeMap<>());
            }
            storage.checkpoint(VERSIONS).join();
            StateStore state = storage.state();
            for (int revision = 1; revision <= VERSIONS; revision++) {
                assertThat(state.at(revision).get(key(revision))).isEqualTo(version(revision));
            }

            state.publish(VERSIONS);
            now += TimeUnit.MINUTES.toNanos(1);
            for (int steps = 0; state.compact(128); steps++) {
                assertThat(steps).isLessThan(VERSIONS);
            }
            assertThat(state.versionCount()).isEqualTo(KEYS);
            assertThat(state.get(key(VERSIONS))).isEqualTo(version(VERSIONS));
            assertThat(storage.space()).as("no quota").isSameAs(StorageSpace.UNLIMITED);
        }
    }

    private static byte[] key(int revision) {
        return new byte[] {(byte) (revision % KEYS)};
    }

    private static Version version(int revision) {
        return new Version(revision, 0, (revision - 1) % KEYS + 1, (revision - 1) / KEYS + 1, 0, new byte[VALUE_BYTES]);
    }
}
