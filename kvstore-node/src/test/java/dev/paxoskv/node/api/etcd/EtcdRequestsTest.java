package dev.paxoskv.node.api.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.paxoskv.etcd.PutRequest;
import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import java.util.List;
import org.junit.jupiter.api.Test;

class EtcdRequestsTest {
    private static final byte[] KEY = "a".getBytes(UTF_8);
    private static final Range GET = Range.of(KEY);
    private static final Compare EXISTS = Compare.number(KEY, Compare.Target.VERSION, Compare.Result.GREATER, 0);

    private static Txn txn(List<Compare> conditions, TxnOperation... operations) {
        return new Txn(conditions, List.of(operations), List.of(GET));
    }

    @Test
    void valueIsNotCopied() throws InvalidProtocolBufferException {
        PutRequest sent =
                PutRequest.newBuilder().setValue(ByteString.copyFrom(KEY)).build();
        PutRequest arrived = PutRequest.parseFrom(sent.toByteArray());
        assertThat(EtcdRequests.put(arrived).value())
                .isEqualTo(KEY)
                .isSameAs(EtcdRequests.put(arrived).value());
    }

    /** Each read of a value can wait for the disk. */
    @Test
    void onlyTransactionsWithOneReadRunOnTheEventLoop() {
        assertThat(EtcdRequests.isSmall(txn(List.of(EXISTS), GET))).isTrue();
        assertThat(EtcdRequests.isSmall(txn(List.of(EXISTS)))).isTrue();
        assertThat(EtcdRequests.isSmall(txn(List.of(), GET, GET))).isFalse();
        assertThat(EtcdRequests.isSmall(txn(List.of(EXISTS, EXISTS), GET))).isFalse();
        assertThat(EtcdRequests.isSmall(txn(List.of(), txn(List.of(), GET)))).isFalse();
        assertThat(EtcdRequests.isSmall(txn(List.of(), Range.of(KEY, new byte[] {0}))))
                .isFalse();
    }
}
