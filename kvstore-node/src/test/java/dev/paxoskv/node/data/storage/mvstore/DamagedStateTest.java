package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StateInstall;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.simulation.Tier;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import dev.paxoskv.node.statemachine.store.StateView;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that damaged state blocks are detected and never served, and that the log stays usable. */
@Tag("ci")
class DamagedStateTest {
    private static final int STEPS = 700;
    private static final int TRIALS = Tier.size(40, 200);
    private static final byte[] FIRST = {};

    /** Writes to the file after 1.5 MiB of unsaved changes. */
    private static final StorageOptions LITTLE_MEMORY =
            new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, 1, StorageListener.NONE, System::nanoTime);

    private final SimulatedDisk disk = new SimulatedDisk();
    private final List<String> damagedLogs = new ArrayList<>();
    private long slots;
    private StateView expected = States.after(0);

    /** Writes more than the cache holds, in several checkpoints that all versions of the file need. */
    @BeforeEach
    void write() {
        try (NodeStorage storage = open(disk)) {
            storage.form(Workload.GENESIS);
            for (int step = 1; step <= STEPS; step++) {
                storage.append(Workload.batch(step));
                if (step % 100 == 0) {
                    Workload.applyAll(storage);
                    storage.checkpoint(storage.log().lastSlot()).join();
                }
            }
            slots = storage.log().lastSlot();
        }
        expected = States.after(slots);
    }

    /** A disk returns wrong bytes, or fails to read a sector. */
    enum Fault {
        WRONG_BYTE,
        UNREADABLE_BLOCK;

        void apply(SimulatedDisk disk, int position) {
            switch (this) {
                case WRONG_BYTE -> disk.damage(StoreFile.NAME, position);
                case UNREADABLE_BLOCK -> disk.makeUnreadable(StoreFile.NAME, position);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void detectsDamageOrHoldsAllData(Fault fault) {
        Random random = new Random(11);
        int size = disk.content(StoreFile.NAME).length;
        int found = 0;
        int foundAfterStart = 0;
        for (int trial = 0; trial < TRIALS; trial++) {
            SimulatedDisk damaged = disk.copy();
            int position = random.nextInt(size);
            damagedLogs.clear();
            found += damageWhileOpen(damaged, fault, position) ? 1 : 0;
            if (damagedLogs.isEmpty()) {
                foundAfterStart += startAndReplace(damaged) ? 1 : 0;
            }
        }
        assertThat(found).isGreaterThan(TRIALS / 20);
        assertThat(foundAfterStart).isGreaterThan(TRIALS / 20);
    }

    /** Returns whether a scrub finds that the state must be replaced. Otherwise the state must be readable. */
    private boolean damageWhileOpen(SimulatedDisk on, Fault fault, int position) {
        try (NodeStorage storage = open(on)) {
            fault.apply(on, position);
            storage.scrub(read -> {});
            boolean found = storage.stateDamage().isPresent();
            try {
                assertThat(States.differences(expected, storage.state())).isEmpty();
            } catch (DamagedStateException notServed) {
                assertThat(found).as("found at %d: %s", position, notServed).isTrue();
            }
            return found;
        }
    }

    /** Returns whether a start or a scrub finds damage in the state. The log must be complete, and a new state must be installable. */
    private boolean startAndReplace(SimulatedDisk damaged) {
        boolean found;
        try (NodeStorage storage = open(damaged)) {
            assertThat(storage.state().size() == 0)
                    .isEqualTo(storage.stateDamage().isPresent());
            assertThat(storage.log().lastSlot()).isEqualTo(slots);
            storage.scrub(read -> {});
            found = storage.stateDamage().isPresent();
            if (found) {
                storage.checkpointLog().join();
                try (StateInstall install = storage.install()) {
                    Workload.install(slots, install);
                }
                assertThat(storage.stateDamage()).isEmpty();
            }
            assertComplete(storage);
        }
        try (NodeStorage storage = open(damaged)) {
            assertThat(storage.stateDamage()).isEmpty();
            assertComplete(storage);
            storage.checkpoint(slots).join();
        }
        return found;
    }

    private void assertComplete(NodeStorage storage) {
        Workload.applyAll(storage); // the start may have taken an older checkpoint
        assertThat(States.differences(expected, storage.state())).isEmpty();
    }

    /** The installation is durable before its index is loaded, so the member cannot return to its old state. */
    @Test
    void anInstalledStateThatCannotBeLoadedIsReplacedAgain() {
        try (NodeStorage storage = open(disk)) {
            try (StateInstall install = storage.install()) {
                for (int key = 1; key <= 200; key++) {
                    install.state()
                            .add(ByteBuffer.allocate(1_000).putInt(key).array(), Workload.version(key, new byte[1]));
                }
                install.complete(slots, new TreeMap<>(), _ -> {});
            }
            assertThatExceptionOfType(CancellationException.class).isThrownBy(() -> storage.load(() -> true));
            assertThat(storage.isLoaded()).isFalse();
            assertThat(States.differences(expected, storage.state())).isEmpty();

            disk.setHook(new SimulatedDisk.Hook() {
                @Override
                public void before(SimulatedDisk.Operation operation, String file) {}

                @Override
                public void beforeRead(String file) throws IOException {
                    throw new IOException("Input/output error");
                }
            });
            storage.scrub(_ -> {}); // empties the cache
            storage.load(() -> false);
            disk.setHook((_, _) -> {});
            assertThat(storage.stateDamage()).isPresent();

            try (StateInstall install = storage.install()) {
                Workload.install(slots, install);
            }
            assertThat(storage.stateDamage()).isEmpty();
        }
        try (NodeStorage storage = open(disk)) {
            assertComplete(storage);
        }
    }

    @Test
    void doesNotUseDiscardedStateAfterRestart() {
        try (NodeStorage storage = open(disk)) {
            List<Integer> copies = copiesOfAValue();
            copies.forEach(at -> disk.damage(StoreFile.NAME, at));
            storage.scrub(read -> {});
            assertThat(storage.stateDamage()).isPresent();
            storage.checkpointLog().join();
            copies.forEach(at -> disk.damage(StoreFile.NAME, at)); // flips the bits back
        }
        try (NodeStorage storage = open(disk)) {
            assertThat(storage.stateDamage())
                    .hasValueSatisfying(damage -> assertThat(damage.applied()).isEqualTo(slots));
            assertThat(storage.state().size()).isZero();
        }
    }

    /** The damage may have interrupted a change, which the writes of the installation would save. */
    @ParameterizedTest
    @CsvSource({"1, false", "100, true"})
    void anInstallationGivesUpADamagedStateWhenItWritesToTheFile(int values, boolean givenUp) {
        try (NodeStorage storage = openWithLittleMemory();
                StateInstall install = storage.install()) {
            List<Integer> copies = copiesOfAValue();
            copies.forEach(at -> disk.damage(StoreFile.NAME, at));
            storage.scrub(_ -> {});
            assertThat(storage.stateDamage()).isPresent();
            copies.forEach(at -> disk.damage(StoreFile.NAME, at)); // flips the bits back
            addLargeValues(install, values);
        }
        try (NodeStorage storage = open(disk)) {
            assertThat(storage.stateDamage().isPresent()).isEqualTo(givenUp);
        }
    }

    /** The error may be temporary, and the transfer may never be complete. */
    @Test
    void anAbandonedInstallationKeepsAStateThatCouldNotBeLoaded() {
        try (NodeStorage storage = DataDirectory.openUnloaded(disk, () -> {}, LITTLE_MEMORY, SafeFileStore::new)) {
            disk.setHook(new SimulatedDisk.Hook() {
                @Override
                public void before(SimulatedDisk.Operation operation, String file) {}

                @Override
                public void beforeRead(String file) throws IOException {
                    throw new IOException("Input/output error");
                }
            });
            storage.load(() -> false);
            disk.setHook((_, _) -> {});
            assertThat(storage.stateDamage()).isPresent();
            try (StateInstall install = storage.install()) {
                addLargeValues(install, 100);
            }
            storage.checkpointLog().join();
        }
        try (NodeStorage storage = open(disk)) {
            assertThat(storage.stateDamage()).isEmpty();
            assertComplete(storage);
        }
    }

    private static void addLargeValues(StateInstall install, int count) {
        install.state().expectRevisionOrder(0);
        for (int key = 1; key <= count; key++) {
            install.state().add(new byte[] {(byte) key}, Workload.version(key, new byte[30_000]));
        }
    }

    private NodeStorage openWithLittleMemory() {
        return DataDirectory.open(disk, () -> {}, LITTLE_MEMORY, SafeFileStore::new);
    }

    /** Returns the offsets of all copies of an old version's value. A block is rewritten until it is full. */
    private List<Integer> copiesOfAValue() {
        byte[] value = aLargeValue();
        byte[] content = disk.content(StoreFile.NAME);
        List<Integer> found = new ArrayList<>();
        for (int at = 0; at + value.length <= content.length; at++) {
            if (content[at] == value[0] && Arrays.equals(content, at, at + value.length, value, 0, value.length)) {
                found.add(at);
            }
        }
        assertThat(found).isNotEmpty();
        return found;
    }

    private byte[] aLargeValue() {
        VersionCursor versions = expected.versions(FIRST, Long.MAX_VALUE, null);
        do {
            assertThat(versions.next()).isTrue();
        } while (versions.version().value().length < 400);
        return versions.version().value();
    }

    private NodeStorage open(SimulatedDisk on) {
        StorageListener listener = new StorageListener() {
            @Override
            public void fileDamaged(String file, long position, boolean log) {
                if (log) {
                    damagedLogs.add(file + " at " + position);
                }
            }
        };
        AutoCloseable noLock = () -> {};
        return DataDirectory.open(
                on, noLock, new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, listener), SafeFileStore::new);
    }
}
