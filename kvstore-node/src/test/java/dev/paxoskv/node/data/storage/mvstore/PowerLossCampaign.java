package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StateInstall;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.statemachine.store.StateStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Writes the {@link Workload} to a simulated disk, and at random instants takes an image as a power loss could leave it.
 * Opens each image and checks it with the {@link Oracle}. The writer itself continues.
 *
 * <p>At other instants it kills the process, sometimes after a failed sync. Another run then starts with the content of the
 * page cache and loses power in turn. Data that an open returned must survive this, because the node acts on it.
 *
 * <p>The writer compacts the state between checkpoints. So checkpoints also remove and rewrite blocks.
 */
final class PowerLossCampaign {
    private static final WritePattern PATTERN = WritePattern.OVERWRITES;
    private static final int STEPS_PER_RUN = 60;
    private static final int STEPS_AFTER_KILL = 3;
    private static final int MAX_KILLS = 2;
    private static final double CHANCE_OF_KILL = 0.2;
    private static final double CHANCE_OF_IMAGE = 0.08;

    /** Higher, because checkpoint writes are rarer than journal writes and can fail in more ways. */
    private static final double CHANCE_OF_IMAGE_IN_CHECKPOINT = 0.4;

    /** Longer than the life of a published view, which keeps its versions from compaction. */
    private static final long NANOS_UNTIL_VIEWS_EXPIRE = TimeUnit.MINUTES.toNanos(1);

    private final StoreFile.FileStoreFactory factory;
    private final Predicate<String> unsynced;
    private final List<String> violations = new ArrayList<>();
    private int images;
    private int imagesAfterKill;
    private int truncated;
    private int withFreedVersions;
    private int imagesOfInstalls;
    private int installed;
    private int tornCheckpoints;
    private int withUnacknowledgedBatch;

    /**
     * Creates a campaign.
     *
     * @param factory the file store under test
     * @param unsynced files whose syncs are skipped
     */
    PowerLossCampaign(StoreFile.FileStoreFactory factory, Predicate<String> unsynced) {
        this.factory = factory;
        this.unsynced = unsynced;
    }

    /** Runs with increasing seeds until this many images were opened. */
    PowerLossCampaign run(long firstSeed, int wanted) {
        for (long seed = firstSeed; images < wanted; seed++) {
            new Run(seed).write(STEPS_PER_RUN);
        }
        return this;
    }

    List<String> violations() {
        return violations;
    }

    int images() {
        return images;
    }

    /** Images taken after the process had been killed and started again. */
    int imagesAfterKill() {
        return imagesAfterKill;
    }

    /** Images in which the newest checkpoint was incomplete. */
    int tornCheckpoints() {
        return tornCheckpoints;
    }

    /** Images that held the batch that was being written. */
    int withUnacknowledgedBatch() {
        return withUnacknowledgedBatch;
    }

    /** Images whose log began above slot 1. */
    int truncated() {
        return truncated;
    }

    /** Images whose blocks had fewer versions than the workload wrote, because compaction had freed some. */
    int withFreedVersions() {
        return withFreedVersions;
    }

    /** Images taken while a state was being installed. */
    int imagesOfInstalls() {
        return imagesOfInstalls;
    }

    /** Images taken during an installation that held the new state. */
    int installed() {
        return installed;
    }

    private final class Run {
        private final long seed;
        private final Random random;
        private final SimulatedDisk disk;
        private final int kills;
        private final NodeStorage storage;
        private final Set<Integer> skipped = new HashSet<>();
        private int step;
        private long applied;
        private long checkpointed;
        private long truncatedUpTo;
        private long truncatable;
        private long installing;
        private long nanos;
        private boolean appendDuringCheckpoint;

        Run(long seed) {
            this.seed = seed;
            this.random = new Random(seed);
            this.disk = new SimulatedDisk();
            this.kills = 0;
            this.storage = open(disk, StorageListener.NONE);
            storage.form(Workload.GENESIS);
            disk.lieAboutForceOf(unsynced);
            disk.setHook(this::beforeEachChange);
        }

        /** Restarts after a kill. Until the storage is open, the run knows only what the killed process had acknowledged. */
        Run(Run killed, SimulatedDisk disk) {
            this.seed = killed.seed;
            this.random = new Random(killed.random.nextLong());
            this.disk = disk;
            this.kills = killed.kills + 1;
            this.step = killed.step;
            this.checkpointed = killed.checkpointed;
            this.truncatedUpTo = killed.truncatedUpTo;
            this.installing = killed.installing;
            this.skipped.addAll(killed.skipped);
            disk.setHook(this::beforeEachChange);
            this.storage = open(disk, StorageListener.NONE);
            acknowledgeRecoveredData();
        }

        /** Treats all recovered data as acknowledged, because the node acts on it. */
        private void acknowledgeRecoveredData() {
            int steps = Oracle.stepsIn(storage);
            noteSkipped(storage, steps, skipped);
            installing = 0;
            step = steps;
            applied = Workload.applied(storage.state());
            checkpointed = applied;
            truncatable = applied;
            truncatedUpTo = storage.log().firstSlot() - 1;
        }

        void write(int steps) {
            int last = step + steps;
            while (step < last) {
                append();
                switch (random.nextInt(16)) {
                    case 0, 1, 2, 3 -> checkpoint();
                    case 4 -> truncate();
                    case 5 -> install(random.nextInt(6));
                    default -> {}
                }
            }
            disk.setHook((operation, file) -> {});
            storage.close();
        }

        private void append() {
            storage.append(Workload.batch(step + 1));
            step++;
        }

        private void checkpoint() {
            Workload.applyAll(storage, PATTERN);
            applied = storage.log().lastSlot();
            StateStore state = storage.state();
            Workload.compactAt(Math.max(Workload.compacted(state), applied - random.nextInt(20)), state);
            appendDuringCheckpoint = random.nextBoolean();
            checkpointAgain();
            freeSpace(state);
        }

        /** Runs compaction, sometimes only its first steps. The next checkpoint writes the result. */
        private void freeSpace(StateStore state) {
            nanos += NANOS_UNTIL_VIEWS_EXPIRE;
            int steps = random.nextInt(4) == 0 ? random.nextInt(4) : Integer.MAX_VALUE;
            while (steps > 0 && state.compact(8)) {
                steps--;
            }
        }

        private void checkpointAgain() {
            long truncatedNow = storage.log().firstSlot() - 1;
            storage.checkpoint(applied).join();
            checkpointed = applied;
            truncatable = applied;
            truncatedUpTo = truncatedNow;
        }

        private void truncate() {
            storage.truncate(truncatable - Math.min(truncatable, random.nextInt(4)));
        }

        /** Installs a state this many steps ahead of the log, or for 0 in its middle, so that the rest of the log stays. */
        private void install(int stepsAhead) {
            checkpointAgain();
            long slot = stepsAhead == 0
                    ? applied + (storage.log().lastSlot() - applied) / 2
                    : Workload.firstSlot(step + stepsAhead + 1) - 1;
            appendDuringCheckpoint = stepsAhead == 0;
            installing = slot;
            try (StateInstall install = storage.install()) {
                Workload.install(slot, install, PATTERN);
            }
            installing = 0;
            for (int ahead = 1; ahead <= stepsAhead; ahead++) {
                skipped.add(++step);
            }
            applied = slot;
            checkpointed = slot;
            truncatedUpTo = slot;
            checkpointAgain();
        }

        private void beforeEachChange(SimulatedDisk.Operation operation, String file) {
            if (appendDuringCheckpoint && operation == SimulatedDisk.Operation.WRITE && file.equals(StoreFile.NAME)) {
                appendDuringCheckpoint = false;
                append();
            }
            if (random.nextDouble() < (file.equals(StoreFile.NAME) ? CHANCE_OF_IMAGE_IN_CHECKPOINT : CHANCE_OF_IMAGE)) {
                if (kills < MAX_KILLS && random.nextDouble() < CHANCE_OF_KILL) {
                    killBefore(operation, file);
                } else {
                    images++;
                    imagesAfterKill += kills > 0 ? 1 : 0;
                    imagesOfInstalls += installing > 0 ? 1 : 0;
                    examine(disk.afterPowerLoss(random));
                }
            }
        }

        private void killBefore(SimulatedDisk.Operation operation, String file) {
            SimulatedDisk left = disk.afterKill();
            if (operation == SimulatedDisk.Operation.FORCE && random.nextBoolean()) {
                left.failForceOf(file);
            }
            try {
                new Run(this, left).write(STEPS_AFTER_KILL);
            } catch (RuntimeException e) {
                violations.add("seed " + seed + ", after " + (kills + 1) + " kills: " + e);
            }
        }

        private Oracle.Acknowledged acknowledged(Set<Integer> neverAppended) {
            return new Oracle.Acknowledged(step, checkpointed, truncatedUpTo, neverAppended);
        }

        /** Records the steps that were never appended, if the directory holds the state that was being installed. */
        private void noteSkipped(NodeStorage opened, int steps, Set<Integer> neverAppended) {
            if (installing > 0 && opened.log().firstSlot() == installing + 1) {
                installed++;
                for (int missed = step + 1; missed <= steps; missed++) {
                    neverAppended.add(missed);
                }
            }
        }

        private void examine(SimulatedDisk image) {
            String where = "seed " + seed + ", image " + images + " after " + kills + " kills: ";
            boolean[] fellBack = {false};
            StorageListener listener = new StorageListener() {
                @Override
                public void fellBack(String what) {
                    fellBack[0] = true;
                }
            };
            try {
                int steps;
                Set<Integer> neverAppended = new HashSet<>(skipped);
                try (NodeStorage opened = open(image, listener)) {
                    steps = Oracle.stepsIn(opened);
                    noteSkipped(opened, steps, neverAppended);
                    Oracle.violations(opened, acknowledged(neverAppended), PATTERN)
                            .forEach(text -> violations.add(where + text));
                    truncated += opened.log().firstSlot() > 1 ? 1 : 0;
                    withFreedVersions += hasFreedVersions(opened.state()) ? 1 : 0;
                    continueWriting(opened, steps + 1);
                }
                try (NodeStorage again = open(image, StorageListener.NONE)) {
                    long last = again.log().lastSlot();
                    Oracle.Acknowledged all = new Oracle.Acknowledged(steps + 1, last, truncatedUpTo, neverAppended);
                    Oracle.violations(again, all, PATTERN)
                            .forEach(text -> violations.add(where + "after more writes, " + text));
                }
                tornCheckpoints += fellBack[0] ? 1 : 0;
                withUnacknowledgedBatch += steps == step + 1 ? 1 : 0;
            } catch (RuntimeException e) {
                violations.add(where + e);
            }
        }

        /** A start indexes every version in the blocks, so a missing version was freed on disk. */
        private static boolean hasFreedVersions(StateStore opened) {
            return opened.versionCount()
                    < States.after(Workload.applied(opened), PATTERN).versionCount();
        }

        /** Checks that the recovered directory accepts writes. */
        private void continueWriting(NodeStorage opened, int nextStep) {
            opened.append(Workload.batch(nextStep));
            Workload.applyAll(opened, PATTERN);
            opened.checkpoint(opened.log().lastSlot()).join();
        }

        private NodeStorage open(SimulatedDisk on, StorageListener listener) {
            AutoCloseable noLock = () -> {};
            int unsavedMegabytes = StorageOptions.defaults().unsavedMegabytes();
            StorageOptions options =
                    new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, unsavedMegabytes, listener, () -> nanos);
            return DataDirectory.open(on, noLock, options, factory);
        }
    }
}
