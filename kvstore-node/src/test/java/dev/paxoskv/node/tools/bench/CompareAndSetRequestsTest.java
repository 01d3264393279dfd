package dev.paxoskv.node.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.KeyValue;
import dev.paxoskv.etcd.RangeResponse;
import dev.paxoskv.etcd.ResponseHeader;
import dev.paxoskv.etcd.ResponseOp;
import dev.paxoskv.etcd.TxnResponse;
import org.junit.jupiter.api.Test;

class CompareAndSetRequestsTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("key");
    private static final ByteString VALUE = ByteString.copyFromUtf8("value");

    private final CompareAndSetRequests requests = new CompareAndSetRequests();

    private long expectedRevision() {
        return requests.request(KEY, VALUE).getCompare(0).getModRevision();
    }

    private static TxnResponse.Builder response(boolean succeeded, long revision) {
        return TxnResponse.newBuilder()
                .setSucceeded(succeeded)
                .setHeader(ResponseHeader.newBuilder().setRevision(revision));
    }

    @Test
    void aKeyThatWasNeverWrittenHasRevisionZero() {
        assertThat(expectedRevision()).isZero();
    }

    @Test
    void nextRequestExpectsTheRevisionOfTheLastWrite() {
        requests.written(KEY, 7);
        assertThat(expectedRevision()).isEqualTo(7);

        requests.completed(KEY, response(true, 9).build());
        requests.written(KEY, 8);

        assertThat(expectedRevision()).isEqualTo(9);
    }

    @Test
    void failedComparisonUpdatesTheExpectedRevision() {
        RangeResponse current = RangeResponse.newBuilder()
                .addKvs(KeyValue.newBuilder().setKey(KEY).setModRevision(12))
                .build();

        requests.completed(
                KEY,
                response(false, 20)
                        .addResponses(ResponseOp.newBuilder().setResponseRange(current))
                        .build());

        assertThat(expectedRevision()).isEqualTo(12);
    }
}
