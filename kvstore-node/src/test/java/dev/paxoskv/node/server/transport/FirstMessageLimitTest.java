package dev.paxoskv.node.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.peer.v1.IdentifyReply;
import dev.paxoskv.peer.v1.IdentifyRequest;
import dev.paxoskv.peer.v1.PeerGrpc;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerStreamTracer;
import io.grpc.ServerStreamTracer.ServerCallInfo;
import io.grpc.Status;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Settings;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the time limit for first messages in virtual time. {@link MalformedInputTest} tests the other limits. */
class FirstMessageLimitTest {
    private boolean isMember;
    private final PeerConnections connections = new PeerConnections(_ -> isMember);
    private final EmbeddedChannel connection = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
    private final ServerStreamTracer call =
            FirstMessageLimit.factory(connections, 1000).newServerStreamTracer("any", new Metadata());

    @BeforeEach
    void beginCall() {
        connection.freezeTime();
        new EmbeddedChannel(connections).writeInbound(connection);
        call.serverCallStarted(new Call(connection));
        call.inboundWireSize(100);
    }

    @Test
    void aFirstMessageThatDoesNotArriveEndsTheConnection() {
        pass(9);
        assertThat(connection.isOpen()).isTrue();
        pass(1);
        assertThat(connection.isOpen()).isFalse();
    }

    @Test
    void aCallCanLastLongerThanItsFirstMessage() {
        pass(9);
        call.inboundMessageRead(0, 100, 100);
        pass(9);
        assertThat(connection.isOpen()).isTrue();
    }

    @Test
    void aConnectionOutlivesACallThatEndsWithoutAMessage() {
        call.streamClosed(Status.CANCELLED);
        pass(10);
        assertThat(connection.isOpen()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"true, 262144", "false,"})
    void onlyAMemberMaySendLargeFramesAfterIt(boolean admitted, @Nullable Integer frameBytes) {
        Http2ConnectionHandler http2 = new Http2ConnectionHandlerBuilder()
                .frameListener(new Http2FrameAdapter())
                .build();
        connection.pipeline().addLast(http2);
        call.inboundMessageRead(0, 100, 100);
        isMember = admitted;
        call.inboundMessageRead(1, 100, 100);
        connection.runPendingTasks();

        assertThat(http2.encoder().pollSentSettings().maxFrameSize()).isNull();
        assertThat(Optional.ofNullable(http2.encoder().pollSentSettings()).map(Http2Settings::maxFrameSize))
                .isEqualTo(Optional.ofNullable(frameBytes));
        connection.finishAndReleaseAll();
    }

    private void pass(int seconds) {
        connection.advanceTimeBy(seconds, TimeUnit.SECONDS);
        connection.runPendingTasks();
    }

    /** A call on this connection. */
    private static final class Call extends ServerCallInfo<IdentifyRequest, IdentifyReply> {
        private final Attributes attributes;

        Call(EmbeddedChannel connection) {
            attributes = Attributes.newBuilder()
                    .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, connection.remoteAddress())
                    .build();
        }

        @Override
        public MethodDescriptor<IdentifyRequest, IdentifyReply> getMethodDescriptor() {
            return PeerGrpc.getIdentifyMethod();
        }

        @Override
        public Attributes getAttributes() {
            return attributes;
        }

        @Override
        public String getAuthority() {
            return "test";
        }
    }
}
