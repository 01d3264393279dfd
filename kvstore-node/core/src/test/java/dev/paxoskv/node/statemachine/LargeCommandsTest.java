package dev.paxoskv.node.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.OperationValidator;
import dev.paxoskv.node.statemachine.command.Reply.PutReply;
import dev.paxoskv.node.statemachine.command.Reply.TxnReply;
import dev.paxoskv.node.statemachine.command.RequestSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LargeCommandsTest {
    private static final byte[] KEY = {1};

    private final Machine machine = new Machine();

    @Test
    void onlyTheFeatureLevelDecidesWhatIsTooLarge() {
        Put largest = Put.of(KEY, new byte[(10 << 20) - 1]);
        machine.machine().featureLevel(FeatureLevel.LARGE_REQUESTS.number() - 1);
        assertThat(machine.fail(largest)).isEqualTo(ErrorCode.VALUE_TOO_LARGE);
        assertThat(machine.fail(puts(129))).isEqualTo(ErrorCode.TOO_MANY_OPERATIONS);

        machine.machine().featureLevel(FeatureLevel.LARGE_REQUESTS.number());
        assertThat(machine.apply(largest)).isInstanceOf(PutReply.class);
        assertThat(machine.apply(puts(16_384), TxnReply.class).responses()).hasSize(16_384);
        assertThat(machine.fail(Put.of(KEY, new byte[10 << 20]))).isEqualTo(ErrorCode.REQUEST_TOO_LARGE);
        assertThat(machine.fail(puts(16_385))).isEqualTo(ErrorCode.TOO_MANY_OPERATIONS);
    }

    @Test
    void aWriteKeepsAndReturnsTheLargestValue() {
        machine.machine().featureLevel(FeatureLevel.LARGE_REQUESTS.number());
        machine.apply(Put.of(KEY, new byte[RequestSize.MOST.bytes() - 1]));

        PutReply reply = machine.apply(new Put(KEY, new byte[0], 0, true, true, false), PutReply.class);

        assertThat(reply.previous())
                .extracting(previous -> previous.value().length)
                .isEqualTo(RequestSize.MOST.bytes() - 1);
    }

    @Test
    void findsTheSameDuplicatesAsAComparisonOfAllPairs() {
        Random random = new Random(1);
        int valid = 0;
        for (int round = 0; round < 5000; round++) {
            Txn txn = new Txn(List.of(), branch(random, 7), List.of());
            boolean duplicate = hasDuplicate(txn.success());
            assertThat(OperationValidator.check(txn, Limits.DEFAULT))
                    .isEqualTo(duplicate ? ErrorCode.DUPLICATE_KEY : null);
            valid += duplicate ? 0 : 1;
        }
        assertThat(valid).isBetween(500, 4500);
    }

    private static List<TxnOperation> branch(Random random, int size) {
        List<TxnOperation> branch = new ArrayList<>();
        while (branch.size() < size) {
            byte[] key = {(byte) random.nextInt(2, 40)};
            branch.add(
                    switch (random.nextInt(6)) {
                        case 0 -> new Txn(List.of(), branch(random, size / 3), branch(random, size / 3));
                        case 1, 2 -> Put.of(key, KEY);
                        default -> new DeleteRange(key, new byte[] {(byte) (key[0] + random.nextInt(-2, 12))}, false);
                    });
        }
        return branch;
    }

    private static boolean hasDuplicate(List<TxnOperation> branch) {
        return IntStream.range(0, branch.size())
                .anyMatch(i -> (branch.get(i) instanceof Txn txn
                                && (hasDuplicate(txn.success()) || hasDuplicate(txn.failure())))
                        || IntStream.range(0, branch.size())
                                .anyMatch(j -> i != j && changesPut(branch.get(i), branch.get(j))));
    }

    private static boolean changesPut(TxnOperation first, TxnOperation second) {
        if (first instanceof Txn txn) {
            return both(txn).anyMatch(each -> changesPut(each, second));
        }
        if (second instanceof Txn txn) {
            return both(txn).anyMatch(each -> changesPut(first, each));
        }
        if (!(second instanceof Put put)) {
            return false;
        }
        byte key = put.key()[0];
        return first instanceof DeleteRange delete
                ? delete.key()[0] <= key && (delete.rangeEnd()[0] == 0 || key < delete.rangeEnd()[0])
                : ((Put) first).key()[0] == key;
    }

    private static Stream<TxnOperation> both(Txn txn) {
        return Stream.concat(txn.success().stream(), txn.failure().stream());
    }

    private static Txn puts(int count) {
        List<TxnOperation> puts = IntStream.range(0, count)
                .<TxnOperation>mapToObj(i -> Put.of(Machine.bytes("k" + i), KEY))
                .toList();
        return new Txn(List.of(), puts, puts);
    }
}
