package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.paxoskv.etcd.PutRequest;
import org.junit.jupiter.api.Test;

class EtcdRequestsTest {
    private static final byte[] KEY = "a".getBytes(UTF_8);

    @Test
    void valueIsNotCopied() throws InvalidProtocolBufferException {
        PutRequest sent =
                PutRequest.newBuilder().setValue(ByteString.copyFrom(KEY)).build();
        PutRequest arrived = PutRequest.parseFrom(sent.toByteArray());
        assertThat(EtcdRequests.put(arrived).value())
                .isEqualTo(KEY)
                .isSameAs(EtcdRequests.put(arrived).value());
    }
}
