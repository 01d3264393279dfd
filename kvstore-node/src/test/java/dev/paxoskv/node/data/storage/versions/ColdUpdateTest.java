package dev.paxoskv.node.data.storage.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A conditional update of a key that is in no cache reads the file only if it compares the value. */
class ColdUpdateTest {
    private static final byte[] KEY = {1};
    private static final byte[] VALUE = new byte[10_000];

    private int reads;
    private final HeapStateFile file = new HeapStateFile() {
        @Override
        public byte @Nullable [] get(long block) {
            reads++;
            return super.get(block);
        }
    };
    private final StateMachine machine =
            new StateMachine(new VersionStore(file, file.heads(), 0, BlockSizes.DEFAULT, () -> 0), Limits.DEFAULT);

    @ParameterizedTest
    @CsvSource({"MOD_REVISION, 2, 0", "CREATE_REVISION, 2, 0", "VERSION, 1, 0", "LEASE, 0, 0", "VALUE, 0, 1"})
    void readsOnlyWhatItCompares(Compare.Target target, long number, int expectedReads) {
        apply(new Operation.OpenSession(1, 1));
        apply(Operation.Put.of(KEY, VALUE));
        Compare unchanged = new Compare(KEY, new byte[0], target, Compare.Result.EQUAL, number, VALUE);

        apply(new Operation.Txn(List.of(unchanged), List.of(Operation.Put.of(KEY, VALUE)), List.of()));

        assertThat(machine.revision()).isEqualTo(3);
        assertThat(reads).isEqualTo(expectedReads);
    }

    private void apply(Operation operation) {
        long slot = machine.appliedSlot();
        machine.apply(1, slot, slot, operation);
        machine.finishSlot(slot + 1);
    }
}
