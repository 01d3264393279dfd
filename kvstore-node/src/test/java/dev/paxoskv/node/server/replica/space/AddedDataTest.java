package dev.paxoskv.node.server.replica.space;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which operations add data, and so are rejected without space. */
class AddedDataTest {
    private static final byte[] KEY = "key".getBytes(UTF_8);
    private static final byte[] NOTHING = {};
    private static final Operation.Put PUT = Operation.Put.of(KEY, KEY);
    private static final Operation.DeleteRange DELETE = new Operation.DeleteRange(KEY, NOTHING, false);

    @Test
    void putsAndTokenWritesAddData() {
        assertThat(AddedData.isIn(PUT)).isTrue();
        assertThat(AddedData.isIn(new Operation.TokenWrite(KEY, KEY, 1))).isTrue();
    }

    @Test
    void deletesAndCompactionsAddNoData() {
        assertThat(AddedData.isIn(DELETE)).isFalse();
        assertThat(AddedData.isIn(new Operation.TokenWrite(KEY, NOTHING, 1))).isFalse();
        assertThat(AddedData.isIn(new Operation.Compact(1))).isFalse();
        assertThat(AddedData.isIn(new Operation.OpenSession(1, 1))).isFalse();
    }

    @Test
    void transactionAddsDataIfAnyBranchHasPut() {
        Txn deletes = new Txn(List.of(), List.of(DELETE), List.of(DELETE));
        assertThat(AddedData.isIn(deletes)).isFalse();
        assertThat(AddedData.isIn(new Txn(List.of(), List.of(PUT), List.of()))).isTrue();
        assertThat(AddedData.isIn(new Txn(List.of(), List.of(DELETE), List.of(PUT))))
                .isTrue();
        Txn nested = new Txn(List.of(), List.of(deletes, new Txn(List.of(), List.of(), List.of(PUT))), List.of());
        assertThat(AddedData.isIn(nested)).isTrue();
    }
}
