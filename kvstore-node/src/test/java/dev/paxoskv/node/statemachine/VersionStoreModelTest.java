package dev.paxoskv.node.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.versions.BlockSizes;
import dev.paxoskv.node.data.storage.versions.HeapStateFile;
import dev.paxoskv.node.data.storage.versions.VersionStore;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.simulation.Tier;
import dev.paxoskv.node.simulation.oracles.StateInvariants;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.OpenSession;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Outcome;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random commands on {@link VersionStore} and on {@link MemoryStateStore}, which share no code. Replies, reads at any
 * revision and hashes are equal, across checkpoints, crashes, compaction and expired views. The system property
 * {@code statemachine.seeds} sets the number of seeds.
 */
@Tag("ci")
class VersionStoreModelTest {
    private static final int OPERATIONS = 400;
    private static final long SESSION = 5;
    private static final long SECOND = 1_000_000_000L;

    /** Small sizes, so that few commands fill many blocks. */
    private static final BlockSizes SMALL = new BlockSizes(300, 6, 2);

    /** Commands may examine few keys, so that many transactions fail half-way. */
    private static final Limits LIMITS =
            new Limits(100, 1000, 10_000, 128, 1000, 3, 1000, 1 << 20, 1 << 20, 10, 1 << 20);

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("statemachine.seeds", Tier.size(50, 200)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void bothStoresBehaveAlike(long seed) {
        new Run(seed).run();
    }

    /** An earlier view, with a range and its reply at that time. */
    private record Witness(ReadView view, Range range, Reply reply) {}

    private static final class Run {
        private final Random random;
        private final RandomOperations operations;
        private final StateMachine expected = new StateMachine(new MemoryStateStore(), LIMITS);
        private final List<Operation> sinceCheckpoint = new ArrayList<>();
        private final List<Witness> witnesses = new ArrayList<>();
        private HeapStateFile file = new HeapStateFile();
        private HeapStateFile checkpoint = new HeapStateFile();
        private long now;
        private VersionStore store;
        private StateMachine actual;
        private long slot;

        Run(long seed) {
            random = new Random(seed);
            operations = new RandomOperations(random);
            store = open();
            actual = newMachine();
            expected.featureLevel(FeatureLevel.COMMAND_COST.number());
        }

        private StateMachine newMachine() {
            StateMachine machine = new StateMachine(store, LIMITS);
            machine.featureLevel(FeatureLevel.COMMAND_COST.number());
            return machine;
        }

        private VersionStore open() {
            return new VersionStore(file, file.heads(), random.nextInt(3) * 500L, SMALL, () -> now);
        }

        void run() {
            apply(new OpenSession(1, 1));
            for (int i = 0; i < OPERATIONS; i++) {
                apply(operations.next(actual.view().revision()));
                disturb();
                read();
            }
            witnesses.forEach(this::checkAgain);
            now += 60 * SECOND;
            saveCheckpoint();
            while (actual.compactStep(7)) {
                assertThat(actual.stateHash()).isEqualTo(expected.stateHash());
            }
            crash();
        }

        private void apply(Operation operation) {
            Outcome outcome = actual.apply(SESSION, slot, slot, operation);
            assertThat(outcome).isEqualTo(expected.apply(SESSION, slot, slot, operation));
            slot++;
            actual.finishSlot(slot);
            expected.finishSlot(slot);
            sinceCheckpoint.add(operation);
            assertThat(actual.stateHash()).as("after %s", operation).isEqualTo(expected.stateHash());
        }

        private void disturb() {
            now += random.nextInt(5) * SECOND / 2;
            switch (random.nextInt(12)) {
                case 0 -> saveCheckpoint();
                case 1 -> crash();
                case 2, 3, 4 -> actual.compactStep(1 + random.nextInt(30));
                default -> {}
            }
        }

        private void saveCheckpoint() {
            store.checkInvariants();
            StateInvariants.check(actual.view());
            actual.saveMeta();
            store.save();
            checkpoint = file.copy();
            sinceCheckpoint.clear();
        }

        /** Simulates a crash. Blocks after the last checkpoint may or may not be in the file. */
        private void crash() {
            witnesses.forEach(this::checkAgain);
            witnesses.clear();
            file = random.nextBoolean() ? checkpoint.copy() : file.copy();
            store = open();
            actual = newMachine();
            long again = slot - sinceCheckpoint.size();
            assertThat(actual.appliedSlot()).isEqualTo(again);
            for (Operation operation : sinceCheckpoint) {
                actual.apply(SESSION, again, again, operation);
                actual.finishSlot(++again);
            }
            assertThat(actual.stateHash()).isEqualTo(expected.stateHash());
        }

        private void read() {
            Range range = operations.range(actual.view().revision());
            Reply reply = expected.view().range(range);
            assertThat(actual.view().range(range)).as("%s", range).isEqualTo(reply);
            if (random.nextInt(20) == 0) {
                witnesses.add(new Witness(actual.view(), range, reply));
            }
            long first = Math.max(1, expected.view().compactRevision());
            long hashed = random.nextLong(first, Math.max(first, expected.view().revision()) + 1);
            assertThat(actual.view().hash(hashed))
                    .as("hash at %d", hashed)
                    .isEqualTo(expected.view().hash(hashed));
            long from = first + random.nextLong(Math.max(1, expected.view().revision() - first + 2));
            int skipped = random.nextInt(4);
            assertThat(changes(actual.view(), from, skipped))
                    .as("changes from %d.%d on", from, skipped)
                    .isEqualTo(changes(expected.view(), from, skipped));
        }

        private static List<KeyValue> changes(ReadView view, long from, int skipped) {
            List<KeyValue> changes = new ArrayList<>();
            VersionCursor cursor = view.changes(from, skipped);
            while (cursor.next()) {
                assertThat(cursor.info()).isEqualTo(cursor.version().info());
                changes.add(KeyValue.of(cursor.key(), cursor.version()));
                KeyValue before = view.before(cursor.key(), cursor.info().modRevision());
                if (before != null) {
                    changes.add(before);
                }
            }
            assertThat(cursor.next()).isFalse();
            return changes;
        }

        /** Checks that an earlier view returns the same reply, or has expired. */
        private void checkAgain(Witness witness) {
            try {
                assertThat(witness.view().range(witness.range())).isEqualTo(witness.reply());
            } catch (ReadView.ExpiredException expired) {
                assertThat(now).isPositive();
            }
        }
    }
}
