package dev.paxoskv.node.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Int32Value;
import com.google.protobuf.StringValue;
import dev.paxoskv.node.server.port.EtcdServer;
import dev.paxoskv.node.server.replica.NodeStatus.State;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HealthServiceTest {
    private static final Int32Value SERVING = Int32Value.of(1);
    private static final Int32Value NOT_SERVING = Int32Value.of(2);
    private static final Int32Value SERVICE_UNKNOWN = Int32Value.of(3);

    private LocalEtcd etcd;
    private EtcdServer server;
    private EtcdConnection connection;

    @BeforeEach
    void start() throws IOException {
        etcd = new LocalEtcd(0);
        server = etcd.server();
        connection = new EtcdConnection(server.start("127.0.0.1", 0));
    }

    @AfterEach
    void stop() {
        connection.close();
        server.stop(Duration.ofSeconds(5));
        etcd.close();
    }

    @Test
    void checkReturnsTheStatusOfTheNode() {
        assertThat(check("")).isEqualTo(SERVING);
        etcd.store.lead(false);
        assertThat(check("")).isEqualTo(SERVING);
        etcd.store.state(State.UNFORMED);
        assertThat(check("")).isEqualTo(NOT_SERVING);
        assertThatThrownBy(() -> check("x")).hasMessageStartingWith("NOT_FOUND");
    }

    @Test
    void watchSendsEachChangeUntilTheServerDrains() {
        Iterator<Int32Value> node = watch("");
        Iterator<Int32Value> unknown = watch("x");
        assertThat(node.next()).isEqualTo(SERVING);
        assertThat(unknown.next()).isEqualTo(SERVICE_UNKNOWN);
        etcd.store.state(State.REPAIRING);
        assertThat(node.next()).isEqualTo(NOT_SERVING);
        server.drain();
        assertThatThrownBy(node::hasNext).hasMessageStartingWith("UNAVAILABLE");
        assertThatThrownBy(unknown::hasNext).hasMessageStartingWith("UNAVAILABLE");
    }

    private Int32Value check(String service) {
        return ClientCalls.blockingUnaryCall(
                connection.channel(), method(MethodType.UNARY, "Check"), deadline(), StringValue.of(service));
    }

    private Iterator<Int32Value> watch(String service) {
        return ClientCalls.blockingServerStreamingCall(
                connection.channel(),
                method(MethodType.SERVER_STREAMING, "Watch"),
                deadline(),
                StringValue.of(service));
    }

    private static CallOptions deadline() {
        return CallOptions.DEFAULT.withDeadlineAfter(120, TimeUnit.SECONDS);
    }

    private static MethodDescriptor<StringValue, Int32Value> method(MethodType type, String name) {
        return MethodDescriptor.<StringValue, Int32Value>newBuilder()
                .setType(type)
                .setFullMethodName("grpc.health.v1.Health/" + name)
                .setRequestMarshaller(ProtoUtils.marshaller(StringValue.getDefaultInstance()))
                .setResponseMarshaller(ProtoUtils.marshaller(Int32Value.getDefaultInstance()))
                .build();
    }
}
