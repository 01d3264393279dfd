package dev.paxoskv.node.port.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.KeyValue;
import dev.paxoskv.etcd.RangeResponse;
import io.grpc.MethodDescriptor;
import org.junit.jupiter.api.Test;

class JsonMessagesTest {
    private static final int LIMIT = 100;

    private static RangeResponse response(int valueBytes) {
        return RangeResponse.newBuilder()
                .addKvs(KeyValue.newBuilder().setValue(ByteString.copyFrom(new byte[valueBytes])))
                .build();
    }

    @Test
    @SuppressWarnings("unchecked")
    void rejectsLargeResponses() {
        MethodDescriptor<?, ?> range = KVGrpc.getRangeMethod();
        JsonMessages messages = new JsonMessages((MethodDescriptor<Object, Object>) range, LIMIT);
        assertThat(messages.answer(response(LIMIT / 2))).contains("AAAA");
        assertThatThrownBy(() -> messages.answer(response(LIMIT))).hasMessageContaining("RESOURCE_EXHAUSTED");
    }
}
