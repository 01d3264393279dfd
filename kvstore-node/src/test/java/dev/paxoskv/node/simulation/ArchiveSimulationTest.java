package dev.paxoskv.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.codec.OperationCodec;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.simulation.clients.Operations;
import dev.paxoskv.node.tools.backup.archive.ArchiveStore;
import dev.paxoskv.node.tools.backup.archive.ArchivedCluster;
import dev.paxoskv.node.tools.backup.archive.Archiver;
import dev.paxoskv.node.tools.backup.archive.Archiving;
import dev.paxoskv.node.tools.backup.archive.Catalog;
import dev.paxoskv.node.tools.backup.archive.Gap;
import dev.paxoskv.node.tools.backup.archive.MemoryArchiveStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Archives the log that a simulated cluster chose under faults. Two archivers take turns and crash, their store fails, and
 * sometimes the log is dropped. Every restorable slot must have the state hash that the simulated members had there.
 */
@Tag("ci")
class ArchiveSimulationTest {
    @TempDir
    private Path work;

    @Test
    void everyRestorableSlotHasTheStateOfTheCluster() {
        long[] slots = {0};
        Seeds.of("simulation.archive", Tier.size(3, 30), 10).forEach(seed -> slots[0] += check(seed));
        assertThat(slots[0]).as("compared slots").isPositive();
    }

    private int check(long seed) {
        Simulation.Applied run = Simulation.runForItsLog(seed);
        ArchivedCluster cluster = new ArchivedCluster(run.genesis());
        MemoryArchiveStore store = new MemoryArchiveStore();
        try {
            Duration retention = seed % 3 == 0 ? Duration.ofMinutes(20) : Duration.ofDays(1);
            Archiver.Options options =
                    new Archiver.Options(retention, Duration.ofMinutes(15), seed % 2 == 0, seed % 3 != 0);
            boolean dropped = archive(run, cluster, store, options, new SplittableRandom(seed));
            if (!cluster.hasStamps()) {
                return 0;
            }
            SortedMap<Long, Long> restored = Archiving.stateHashes(store, work);
            restored.forEach((slot, hash) -> assertThat(hash)
                    .as("seed %d, slot %d", seed, slot)
                    .isEqualTo(run.stateHashes().get((int) (slot - 1))));
            assertThat(restored.lastKey()).as("seed %d", seed).isEqualTo(cluster.slot());
            assertThat(Archiving.open(store).catalog().gaps())
                    .as("seed %d", seed)
                    .allMatch(gap -> dropped && gap.cause() == Gap.Cause.SKIPPED);
            Catalog catalog = Archiving.open(store).catalog();
            assertThat(catalog.missingBase()).as("seed %d", seed).isEmpty();
            long firstSnapshot = store.written().stream()
                    .map(ArchiveStore.Item::name)
                    .filter(name -> name.contains("/snapshots/"))
                    .mapToLong(name -> Long.parseLong(name.substring(name.lastIndexOf('-') + 1)))
                    .min()
                    .orElseThrow();
            assertThat(catalog.windows().getFirst().fromMillis())
                    .as("seed %d keeps its retention", seed)
                    .isLessThanOrEqualTo(Math.max(firstSnapshot, cluster.now() - retention.toMillis()));
            return restored.size();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether the log was dropped. */
    private static boolean archive(
            Simulation.Applied run,
            ArchivedCluster cluster,
            MemoryArchiveStore store,
            Archiver.Options options,
            SplittableRandom random)
            throws IOException {
        Archiving[] archivers = {new Archiving(cluster, store, options), new Archiving(cluster, store, options)};
        long dropAt = random.nextLong(2L * run.entries().size());
        store.failWhen(() -> random.nextInt(20) == 0);
        for (Entry entry : run.entries()) {
            cluster.append(withRealPayloads(entry, run.operations()));
            cluster.pass(Duration.ofHours(1).dividedBy(run.entries().size()));
            if (cluster.slot() == dropAt) {
                cluster.dropLog();
            }
            int which = random.nextInt(6);
            if (which < archivers.length
                    && cluster.hasStamps()
                    && !survives(archivers[which])
                    && random.nextBoolean()) {
                archivers[which] = new Archiving(cluster, store, options);
            }
        }
        store.failWhen(() -> false);
        if (cluster.hasStamps()) {
            new Archiving(cluster, store, options).step();
        }
        return dropAt <= cluster.slot();
    }

    private static boolean survives(Archiving archiver) {
        try {
            archiver.step();
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** The payloads of the simulator are only numbers. */
    private static Entry withRealPayloads(Entry entry, Operations operations) {
        if (!(entry instanceof Entry.Batch batch)) {
            return entry;
        }
        List<Command> commands = batch.commands().stream()
                .map(command -> new Command(
                        command.session(),
                        command.sequence(),
                        command.lowWaterMark(),
                        OperationCodec.encode(operations.operation(Operations.payload(command)))))
                .toList();
        return Entry.Batch.of(commands, batch.stamp());
    }
}
