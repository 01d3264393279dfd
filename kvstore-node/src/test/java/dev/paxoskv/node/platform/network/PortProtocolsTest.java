package dev.paxoskv.node.platform.network;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import dev.paxoskv.node.platform.tls.TestCertificates;
import dev.paxoskv.node.platform.tls.TlsIdentity;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@link PortProtocols} assumes about the protocol negotiation of grpc-java, with real servers and clients. */
@Timeout(value = 120, threadMode = ThreadMode.SEPARATE_THREAD)
class PortProtocolsTest {
    private static final String HOST = "127.0.0.1";
    private static final Attributes.Key<String> ADDED = Attributes.Key.create("added");
    private static final MethodDescriptor.Marshaller<StringValue> TEXT =
            ProtoUtils.marshaller(StringValue.getDefaultInstance());
    private static final MethodDescriptor<StringValue, StringValue> DESCRIBE = MethodDescriptor.newBuilder(TEXT, TEXT)
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("Connection/Describe")
            .build();

    private final TlsIdentity identity = TestCertificates.identity(TestCertificates.NODE.options());
    private final PortProtocols both = PortProtocols.grpcOrHttp(
            (_, _) -> new ChannelInboundHandlerAdapter(),
            (attributes, _) -> attributes.toBuilder().set(ADDED, "added").build(),
            PortProtocolsTest::echo);
    private final List<Server> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(Server::shutdownNow);
    }

    @Test
    void callsHaveTheAddedAttributesAndTheSession() throws IOException {
        int port = serve(both.inside(tls()).orPlaintext(both));
        assertThat(call(port, false)).isEqualTo("added, plain text");
        assertThat(call(port, true)).isEqualTo("added, TLS");
    }

    @Test
    void theNegotiationsOfGrpcWorkAfterTheFirstByte() throws IOException {
        int port = serve(PortProtocols.grpc(tls()).orPlaintext(PortProtocols.grpc()));
        assertThat(call(port, false)).isEqualTo("null, plain text");
        assertThat(call(port, true)).isEqualTo("null, TLS");
    }

    /** The echo shows that gRPC neither consumes a byte, nor sends its settings, nor holds back writes. */
    @ParameterizedTest
    @ValueSource(strings = {"GET / HTTP/1.1", "POST / HTTP/1.1", "PRIVATE", "X"})
    void anotherProtocolGetsTheWholeConnection(String request) throws IOException {
        int port = serve(both.inside(tls()).orPlaintext(both));
        SocketFactory secured = TestCertificates.USER.client().context().getSocketFactory();
        for (SocketFactory sockets : List.of(SocketFactory.getDefault(), secured)) {
            try (Socket client = sockets.createSocket(HOST, port)) {
                client.setTcpNoDelay(true);
                for (byte each : request.getBytes(US_ASCII)) {
                    client.getOutputStream().write(each);
                }
                assertThat(client.getInputStream().readNBytes(request.length()))
                        .asString(US_ASCII)
                        .isEqualTo(request);
            }
        }
    }

    private static void echo(Channel connection) {
        connection.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object bytes) {
                var _ = context.writeAndFlush(bytes);
            }
        });
    }

    private SslContext tls() throws IOException {
        return GrpcSslContexts.configure(SslContextBuilder.forServer(identity.keyManager()), SslProvider.JDK)
                .build();
    }

    private int serve(PortProtocols protocols) throws IOException {
        Server server = protocols
                .serve(NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))
                .addService(ServerServiceDefinition.builder("Connection")
                        .addMethod(DESCRIBE, (call, _) -> describe(call))
                        .build())
                .build();
        servers.add(server);
        return server.start().getPort();
    }

    private static ServerCall.Listener<StringValue> describe(ServerCall<StringValue, StringValue> call) {
        Attributes connection = call.getAttributes();
        String security = connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION) == null ? "plain text" : "TLS";
        call.sendHeaders(new Metadata());
        call.sendMessage(StringValue.of(connection.get(ADDED) + ", " + security));
        call.close(Status.OK, new Metadata());
        return new ServerCall.Listener<>() {};
    }

    private String call(int port, boolean secured) throws IOException {
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(HOST, port);
        SslContext tls = GrpcSslContexts.forClient()
                .trustManager(identity.trustManager())
                .build();
        ManagedChannel channel = (secured ? builder.sslContext(tls) : builder.usePlaintext()).build();
        try {
            return ClientCalls.blockingUnaryCall(channel, DESCRIBE, CallOptions.DEFAULT, StringValue.of(""))
                    .getValue();
        } finally {
            channel.shutdownNow();
        }
    }
}
