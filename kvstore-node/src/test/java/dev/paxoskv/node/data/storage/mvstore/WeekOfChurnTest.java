package dev.paxoskv.node.data.storage.mvstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.data.storage.versions.VersionStore;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.simulation.Tier;
import dev.paxoskv.node.simulation.oracles.StateInvariants;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Outcome;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs a load like that of Kubernetes on the real state machine and storage, with a simulated clock and disk, and checks
 * the bound for the data file in sizing.md. Pods with new names live for about a minute, and each has a leased event. A few
 * keys live for hours between them, and so keep old chunks in use. The node never restarts or defragments.
 *
 * <p>Properties: {@code churn.hours}, and {@code churn.rate} for the average number of new pods in a second.
 */
@Tag("ci")
class WeekOfChurnTest {
    private static final int HOURS = Integer.getInteger("churn.hours", Tier.size(14, 7 * 24));
    private static final int RATE = Integer.getInteger("churn.rate", 1);
    private static final int PERIODS = 7;
    private static final int CHECKPOINT_SECONDS = 30;
    private static final int COMPACTION_SECONDS = 300;
    private static final int POD_SECONDS = 60;
    private static final int LASTING_KEYS = 500 * RATE;
    private static final int MOST_VALUE_BYTES = 1000;
    private static final long SESSION = 1;

    /** {@link FileCompaction} leaves this much in chunks that are almost empty. */
    private static final long TOLERATED_WASTE_BYTES = 1 << 20;

    private final SplittableRandom random = new SplittableRandom(1);
    private final ArrayDeque<byte[]> pods = new ArrayDeque<>();
    private final SimulatedDisk disk = new SimulatedDisk();
    private final List<SafeFileStore> files = new ArrayList<>();

    /** Restarts in each period, so that all periods have the same amount of data. */
    private SplittableRandom amounts = new SplittableRandom(2);

    private boolean losesDeletions;
    private long seconds;
    private long slot;
    private long nextCompaction = 1;
    private final NodeStorage storage = DataDirectory.open(
            disk,
            () -> {},
            new StorageOptions(
                    StorageOptions.MIN_SEGMENT_BYTES,
                    8,
                    42,
                    StorageListener.NONE,
                    () -> TimeUnit.SECONDS.toNanos(seconds)),
            (volume, name, access, config) -> {
                files.add(new SafeFileStore(volume, name, access, config));
                return files.getLast();
            });
    private final StateMachine machine = new StateMachine(storage.state(), Limits.DEFAULT);

    /** The samples of a period, in bytes. */
    private static final class Sizes {
        final LongSummaryStatistics data = new LongSummaryStatistics();
        final LongSummaryStatistics pages = new LongSummaryStatistics();
        final LongSummaryStatistics used = new LongSummaryStatistics();
        final LongSummaryStatistics file = new LongSummaryStatistics();
        final LongSummaryStatistics index = new LongSummaryStatistics();
    }

    @AfterEach
    void close() {
        storage.close();
    }

    @Test
    void theDataFileStaysWithinItsBound() throws IOException {
        List<Sizes> periods = run(HOURS);

        long data = most(periods, sizes -> sizes.data.getMax());
        assertThat(most(periods, sizes -> sizes.file.getMax())).isBetween(data, 4 * data + TOLERATED_WASTE_BYTES);
        assertThat(growing(periods)).isEmpty();
    }

    @Test
    void findsAPlantedLeak() throws IOException {
        losesDeletions = true;

        assertThat(growing(run(PERIODS))).contains("live pages", "index");
    }

    /**
     * Compares the last period with the middle one, before which the lasting keys spread over the file. It takes means, because
     * a peak depends on where a single chunk has found room.
     */
    private static List<String> growing(List<Sizes> periods) {
        Sizes middle = periods.get(PERIODS / 2);
        Sizes last = periods.getLast();
        List<String> growing = new ArrayList<>();
        if (last.pages.getAverage() > 1.05 * middle.pages.getAverage()) {
            growing.add("live pages");
        }
        // late in the week, change numbers and revisions pass 2^21, and each takes one more of an entry's 32 bytes
        if (last.index.getAverage() > 1.1 * middle.index.getAverage()) {
            growing.add("index");
        }
        if (last.used.getAverage() > 1.1 * middle.used.getAverage()) { // also has the dead pages of these chunks
            growing.add("used chunks");
        }
        return growing;
    }

    private List<Sizes> run(int hours) throws IOException {
        machine.featureLevel(FeatureLevel.EXAMINED_BYTES.number());
        apply(new Operation.OpenSession(1, 1));
        apply(new Operation.SetQuota(new byte[0], Integer.MAX_VALUE, 0)); // counts the current data
        for (int key = 0; key < LASTING_KEYS; key++) {
            putLasting(key);
        }

        List<Sizes> periods = new ArrayList<>();
        System.out.println("| until hour | peak data | peak file | mean used | mean pages | mean index |");
        for (int period = 1; period <= PERIODS; period++) {
            Sizes sizes = runUntil(TimeUnit.HOURS.toSeconds(hours) * period / PERIODS);
            System.out.printf(
                    "| %d | %d | %d | %.0f | %.0f | %.0f |%n",
                    seconds / 3600,
                    sizes.data.getMax(),
                    sizes.file.getMax(),
                    sizes.used.getAverage(),
                    sizes.pages.getAverage(),
                    sizes.index.getAverage());
            StateInvariants.check(machine.view());
            ((VersionStore) storage.state()).checkInvariants();
            periods.add(sizes);
        }
        return periods;
    }

    private static long most(List<Sizes> periods, ToLongFunction<Sizes> size) {
        return periods.stream().mapToLong(size).max().orElseThrow();
    }

    private Sizes runUntil(long end) throws IOException {
        Sizes sizes = new Sizes();
        amounts = new SplittableRandom(2);
        while (seconds < end) {
            seconds += CHECKPOINT_SECONDS;
            createPods();
            if (seconds % COMPACTION_SECONDS == 0) {
                sizes.data.accept(dataBytes());
                apply(new Operation.Compact(nextCompaction)); // Kubernetes keeps the history of one period
                nextCompaction = machine.revision();
            }
            checkpoint();
            try (Disk.File file = disk.open(StoreFile.NAME, Disk.Access.READ)) {
                sizes.file.accept(file.size());
                sizes.used.accept(file.size() - storage.space().usage().reusable());
            }
            sizes.pages.accept(files.getLast().chunks().stream()
                    .mapToLong(chunk -> chunk.maxLenLive)
                    .sum());
            sizes.index.accept(storage.space().indexBytes());
        }
        return sizes;
    }

    /** Their number varies, so that a new chunk seldom fits the gap of an old one exactly. */
    private void createPods() {
        long lease = seconds;
        apply(new Operation.GrantLease(lease, POD_SECONDS));
        int average = RATE * CHECKPOINT_SECONDS;
        for (int left = amounts.nextInt(average / 2, average * 3 / 2 + 1); left > 0; left--) {
            long name = random.nextLong();
            pods.add(key("pods", name));
            put(pods.getLast(), 0);
            put(pods.getFirst(), 0);
            put(key("events", name), lease);
            if (pods.size() > RATE * POD_SECONDS) {
                byte[] ended = pods.removeFirst();
                if (!losesDeletions || left > 1) { // the planted leak keeps one of about 30 pods
                    apply(Operation.DeleteRange.of(ended));
                }
            }
            if (amounts.nextInt(30) == 0) {
                putLasting(random.nextInt(LASTING_KEYS));
            }
        }
        apply(new Operation.LeaseTime(1000 * seconds, machine.view().leases().renewals()));
        machine.finishSlot(slot);
    }

    private void checkpoint() {
        machine.finishSlot(slot);
        while (machine.compactStep(1000)) {
            // frees what neither a view nor the last checkpoint needs
        }
        machine.saveMeta();
        storage.checkpoint(slot).join();
    }

    /** The size of the keys and values that were written since the compacted revision, and of the older current ones. */
    private long dataBytes() {
        ReadView view = machine.view();
        long bytes = view.quotas().iterator().next().bytes();
        VersionCursor changes = view.changes(view.compactRevision() + 1, 0);
        while (changes.next()) {
            byte[] key = changes.key();
            if (!changes.info().equals(storage.state().info(key))) {
                bytes += key.length + changes.info().valueBytes();
            }
        }
        return bytes;
    }

    private static byte[] key(String resource, long name) {
        return ("/registry/" + resource + "/default/" + Long.toHexString(name)).getBytes(UTF_8);
    }

    private void put(byte[] key, long lease) {
        apply(new Operation.Put(key, new byte[amounts.nextInt(MOST_VALUE_BYTES)], lease, false, false, false));
    }

    private void putLasting(int name) {
        apply(new Operation.Put(key("secrets", name), new byte[2 * name % MOST_VALUE_BYTES], 0, false, false, false));
    }

    private void apply(Operation operation) {
        long before = machine.revision();
        Outcome outcome = machine.apply(SESSION, slot, slot, operation);
        if (!(outcome instanceof Outcome.Applied applied) || applied.reply() instanceof Reply.Failure) {
            throw new AssertionError(operation + " failed: " + outcome);
        }
        machine.date(before, 1_800_000_000_000L + 1000 * seconds, 0);
        slot++;
    }
}
