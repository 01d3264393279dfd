package dev.paxoskv.node.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.OpenSession;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Outcome;
import dev.paxoskv.node.statemachine.command.Outcome.Applied;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the state machine with {@link NaiveModel} under random commands. One machine compacts in steps, restarts from
 * checkpoints and gets repeated commands. Another one only applies commands. Replies, reads at any revision and hashes must
 * be equal. The system property {@code statemachine.seeds} sets the number of seeds.
 */
class ModelTest {

    private static final int OPERATIONS = 300;
    private static final long SESSION = 5;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("statemachine.seeds", 200));
    }

    /** An earlier view, with a range and its reply at that time. */
    private record Witness(ReadView view, Range range, Reply reply) {}

    /** A command in the log, with its first reply. */
    private record Command(long sequence, long mark, Operation operation, Reply reply) {}

    @ParameterizedTest
    @MethodSource("seeds")
    void machineMatchesModel(long seed) {
        new Run(seed).run();
    }

    private static final class Run {

        private final Random random;
        private final RandomOperations operations;
        private final NaiveModel model = new NaiveModel();
        private final StateMachine plain = new StateMachine(new MemoryStateStore(), Limits.DEFAULT);
        private MemoryStateStore store = new MemoryStateStore();
        private StateMachine disturbed = new StateMachine(store, Limits.DEFAULT);
        private final List<Witness> witnesses = new ArrayList<>();
        private final List<Command> recent = new ArrayList<>();

        Run(long seed) {
            random = new Random(seed);
            operations = new RandomOperations(random);
            plain.featureLevel(FeatureLevel.QUOTA.number());
            disturbed.featureLevel(FeatureLevel.QUOTA.number());
        }

        void run() {
            applyBoth(0, 0, new OpenSession(1, 1));
            for (int i = 1; i <= OPERATIONS; i++) {
                step(i);
                if (random.nextInt(10) == 0) {
                    disturb();
                }
                read();
            }
            sweep();
            assertThat(store.versionCount() - store.size()).isEqualTo(model.historySize());
            assertThat(disturbed.stateHash()).isEqualTo(plain.stateHash());
            witnesses.forEach(
                    witness -> assertThat(witness.view().range(witness.range())).isEqualTo(witness.reply()));
        }

        private void step(long sequence) {
            Operation operation = operations.next(model.revision());
            if (random.nextInt(8) == 0) {
                recent.clear();
            }
            long mark = recent.isEmpty() ? sequence : recent.getFirst().sequence();
            Reply reply = ((Applied) applyBoth(sequence, mark, operation)).reply();
            assertThat(reply).as(() -> operation + " at " + model).isEqualTo(model.apply(operation));
            recent.add(new Command(sequence, mark, operation, reply));
            disturbed.finishSlot(sequence);
            plain.finishSlot(sequence);
        }

        private Outcome applyBoth(long sequence, long mark, Operation operation) {
            Outcome outcome = disturbed.apply(SESSION, sequence, mark, operation);
            assertThat(plain.apply(SESSION, sequence, mark, operation)).isEqualTo(outcome);
            assertThat(disturbed.chainHash()).isEqualTo(plain.chainHash());
            return outcome;
        }

        /** Compacts a little, restarts, or repeats a command. None of these may change the state. */
        private void disturb() {
            switch (random.nextInt(4)) {
                case 0 -> disturbed.compactStep(1 + random.nextInt(10));
                case 1 -> restart();
                case 2 -> repeat();
                default -> assertThat(disturbed.stateHash()).isEqualTo(plain.stateHash());
            }
        }

        private void restart() {
            disturbed.saveMeta();
            store = store.copy();
            disturbed = new StateMachine(store, Limits.DEFAULT);
            disturbed.featureLevel(FeatureLevel.QUOTA.number());
            assertThat(disturbed.appliedSlot()).isEqualTo(plain.appliedSlot());
            assertThat(disturbed.stateHash()).isEqualTo(plain.stateHash());
        }

        private void repeat() {
            Command command = recent.get(random.nextInt(recent.size()));
            assertThat(applyBoth(command.sequence(), command.mark(), command.operation()))
                    .isEqualTo(new Applied(command.reply(), true));
        }

        private void read() {
            for (Quota quota : disturbed.view().quotas()) {
                assertThat(quota.usage()).isEqualTo(model.usage(quota.prefix()));
            }
            Range range = operations.range(model.revision());
            Reply reply = disturbed.view().range(range);
            assertThat(reply).as(() -> range + " at " + model).isEqualTo(model.read(range));
            if (random.nextInt(20) == 0) {
                witnesses.add(new Witness(disturbed.view(), range, reply));
            }
        }

        private void sweep() {
            while (disturbed.compactStep(7)) {
                assertThat(disturbed.view().revision()).isEqualTo(model.revision());
            }
        }
    }
}
