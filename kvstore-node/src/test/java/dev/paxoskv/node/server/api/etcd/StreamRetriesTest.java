package dev.paxoskv.node.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.server.replica.DetailCode;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamRetriesTest {
    private static final WatchRequest WATCH = WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")))
            .build();

    @ParameterizedTest
    @CsvSource({
        "client-api-version, true,  UNAVAILABLE: etcdserver: server stopped",
        "client-api-version, false, served",
        "other-client,       true,  served"
    })
    void onlyTheGoClientIsSentAwayAndOnlyDuringASnapshot(String header, boolean receivesSnapshot, String outcome)
            throws Exception {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of(header, Metadata.ASCII_STRING_MARSHALLER), "3.7");
        try (LocalEtcd etcd = new LocalEtcd(0);
                EtcdConnection connection = new EtcdConnection(etcd.port)) {
            etcd.store.report(receivesSnapshot ? new DetailCode.ReceivingSnapshot(0, 0) : new DetailCode.VolumeFull());
            Channel client = ClientInterceptors.intercept(
                    connection.channel(), MetadataUtils.newAttachHeadersInterceptor(headers));

            assertThat(List.of(
                            open(client, WatchGrpc.getWatchMethod(), WATCH),
                            open(
                                    client,
                                    LeaseGrpc.getLeaseKeepAliveMethod(),
                                    LeaseKeepAliveRequest.getDefaultInstance())))
                    .containsOnly(outcome);
        }
    }

    private static <Q, A> String open(Channel client, MethodDescriptor<Q, A> method, Q request) throws Exception {
        var stream = ClientCalls.blockingBidiStreamingCall(client, method, CallOptions.DEFAULT);
        try {
            stream.write(request);
            return stream.read(1, TimeUnit.MINUTES) == null ? "ended" : "served";
        } catch (StatusException rejected) {
            return String.valueOf(rejected.getMessage());
        } finally {
            stream.cancel("done", null);
        }
    }
}
