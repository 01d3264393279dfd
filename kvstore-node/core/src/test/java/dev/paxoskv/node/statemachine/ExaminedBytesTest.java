package dev.paxoskv.node.statemachine;

import static dev.paxoskv.node.statemachine.Machine.bytes;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.Compare.Result;
import dev.paxoskv.node.statemachine.command.Compare.Target;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.Bounds;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.TxnReply;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The limit for the stored values that one transaction examines. */
class ExaminedBytesTest {
    private static final Put PUT = Put.of(bytes("a"), bytes("1"));
    private static final Compare DIFFERS = Compare.value(bytes("k1"), Result.NOT_EQUAL, bytes("x"));
    private static final Compare EXISTS = Compare.number(bytes("k1"), Target.VERSION, Result.GREATER, 0);
    private static final Range ALL = Machine.prefix("k");

    private final Machine machine = new Machine();

    /** Four values of 1 MiB: 64 passes over them reach the limit. */
    @BeforeEach
    void fill() {
        for (int i = 1; i <= 4; i++) {
            machine.apply(Put.of(bytes("k" + i), new byte[1 << 20]));
        }
    }

    private static Txn comparing(int times, Compare compare, TxnOperation... operations) {
        return new Txn(nCopies(times, compare), List.of(operations), List.of());
    }

    private static Txn doing(int times, TxnOperation operation) {
        return new Txn(List.of(), nCopies(times, operation), List.of());
    }

    private static Txn writing(Txn reads) {
        return new Txn(List.of(), List.of(PUT, reads), List.of());
    }

    static Stream<Txn> tooMuch() {
        return Stream.of(
                comparing(65, DIFFERS.withRangeEnd(bytes("l"))),
                comparing(65, EXISTS.withRangeEnd(bytes("l"))),
                doing(5, comparing(52, DIFFERS)),
                doing(5, comparing(52, EXISTS)),
                doing(65, ALL.withKeysOnly()),
                doing(65, ALL.withBounds(new Bounds(0, 0, 99, 0))),
                doing(5, doing(52, Range.of(bytes("k1")).withKeysOnly())));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("tooMuch")
    void rejectsAWriteThatExaminesTooMuchFromItsFeatureLevelOn(Txn reads) {
        machine.machine().featureLevel(FeatureLevel.EXAMINED_BYTES.number() - 1);
        long revision = machine.apply(writing(reads), TxnReply.class).revision();
        machine.machine().featureLevel(FeatureLevel.EXAMINED_BYTES.number());
        assertThat(machine.fail(writing(reads))).isEqualTo(ErrorCode.TOO_MANY_KEYS);
        assertThat(machine.machine().view().revision()).isEqualTo(revision);
    }

    @Test
    void acceptsAWriteAtTheLimit() {
        machine.machine().featureLevel(FeatureLevel.EXAMINED_BYTES.number());
        Txn most = comparing(64, DIFFERS.withRangeEnd(bytes("l")), PUT);
        assertThat(machine.apply(most, TxnReply.class).succeeded()).isTrue();
    }

    @Test
    void aReadOnlyTransactionMayExamineSixteenTimesAsMuch() {
        Txn atTheLimit = comparing(64, DIFFERS.withRangeEnd(bytes("l")));
        ReadView view = machine.machine().view();
        assertThat(view.read(doing(16, atTheLimit))).isInstanceOf(TxnReply.class);
        assertThat(view.read(doing(17, atTheLimit)))
                .isEqualTo(new Reply.Failure(ErrorCode.TOO_MANY_KEYS, view.revision()));
    }
}
