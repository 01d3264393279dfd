package dev.paxoskv.node.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.etcd.TxnRequest;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayInputStream;
import org.junit.jupiter.api.Test;

class TxnParserTest {
    private final TxnParser overrun = new TxnParser(() -> true);

    @Test
    void skipsOnlyThePutsOfAClientWithoutRoom() {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        assertThat(TxnParser.isSkipped(parse(overrun, txn))).isFalse();
        txn.addCompareBuilder().setVersion(1);
        txn.addSuccessBuilder().getRequestRangeBuilder().setLimit(1);
        txn.addSuccessBuilder().getRequestDeleteRangeBuilder().setPrevKv(true);
        assertThat(parse(overrun, txn)).isEqualTo(txn.build());

        txn.addSuccessBuilder().getRequestPutBuilder().setLease(1);

        assertThat(TxnParser.isSkipped(parse(overrun, txn))).isTrue();
        assertThat(parse(new TxnParser(() -> false), txn)).isEqualTo(txn.build());
    }

    @Test
    void reportsATruncatedMessageLikeTheUsualParser() {
        assertThatThrownBy(() -> overrun.parse(new ByteArrayInputStream(new byte[] {0x12, 9})))
                .isInstanceOf(StatusRuntimeException.class);
    }

    private static TxnRequest parse(TxnParser parser, TxnRequest.Builder txn) {
        return parser.parse(txn.build().toByteString().newInput());
    }
}
