package dev.paxoskv.node.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FloodFilterTest {
    /** One end of a connection, with what it has received on each stream. */
    private static final class End extends Http2FrameAdapter {
        final Map<Integer, Http2Headers> headers = new HashMap<>();
        final Map<Integer, String> bodies = new HashMap<>();
        final Http2ConnectionHandler http2;
        final EmbeddedChannel channel;
        final ChannelHandlerContext context;

        End(boolean server) {
            http2 = new Http2ConnectionHandlerBuilder()
                    .server(server)
                    .frameListener(this)
                    .gracefulShutdownTimeoutMillis(0)
                    .build();
            channel = new EmbeddedChannel(http2);
            context = channel.pipeline().context(http2);
        }

        @Override
        public void onHeadersRead(
                ChannelHandlerContext context,
                int stream,
                Http2Headers read,
                int dependency,
                short weight,
                boolean exclusive,
                int padding,
                boolean isLast) {
            assertThat(headers.put(stream, read)).isNull();
        }

        @Override
        public int onDataRead(ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean isLast) {
            bodies.merge(stream, ByteBufUtil.hexDump(data), String::concat);
            return data.readableBytes() + padding;
        }

        void sendTo(End other, Random random, int longestRead) {
            channel.flush();
            ByteBuf all = Unpooled.buffer();
            for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
                all.writeBytes(part);
                part.release();
            }
            while (all.isReadable()) {
                other.channel.writeInbound(
                        all.readBytes(Math.min(all.readableBytes(), 1 + random.nextInt(longestRead))));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 100, 300, 2000, 100_000})
    void eachCallArrivesWholeOrIsAnsweredWhereverTheReadsEnd(int longestRead) throws Exception {
        Random random = new Random(longestRead);
        End client = new End(false);
        End server = new End(true);
        Http2Headers rejection = new DefaultHttp2Headers().status("200").add("grpc-status", "8");
        FloodFilter filter = new FloodFilter(server.http2, call -> "/flood".contentEquals(call.path()));
        server.channel.pipeline().addFirst(filter);
        filter.start(server.context, rejection);
        Map<Integer, Http2Headers> calls = new HashMap<>();
        Map<Integer, String> bodies = new HashMap<>();
        for (int stream = 1; stream < 2000; stream += 2) {
            Http2Headers call = new DefaultHttp2Headers()
                    .method("POST")
                    .scheme("http")
                    .path(random.nextInt(4) == 0 ? "/other" : "/flood")
                    .add("grpc-timeout", stream + "m");
            byte[] body = new byte[random.nextInt(600)];
            random.nextBytes(body);
            var encoder = client.http2.encoder();
            var _ = encoder.writeHeaders(client.context, stream, call, 0, false, client.context.newPromise());
            if (random.nextInt(10) == 0) {
                var _ = encoder.writeRstStream(
                        client.context, stream, Http2Error.CANCEL.code(), client.context.newPromise());
            } else {
                var _ = encoder.writeData(
                        client.context,
                        stream,
                        Unpooled.wrappedBuffer(body),
                        random.nextInt(3),
                        true,
                        client.context.newPromise());
                calls.put(stream, call);
                bodies.put(stream, ByteBufUtil.hexDump(body));
            }
            if (stream % 40 == 39) {
                client.sendTo(server, random, longestRead);
                for (int open : server.bodies.keySet()) {
                    if (server.http2.connection().stream(open) != null) {
                        var _ = server.http2
                                .encoder()
                                .writeHeaders(server.context, open, served(), 0, true, server.context.newPromise());
                    }
                }
                server.sendTo(client, random, longestRead);
            }
        }

        calls.forEach((stream, call) -> {
            if (server.headers.containsKey(stream)) {
                assertThat(server.headers).containsEntry(stream, call);
                assertThat(server.bodies).containsEntry(stream, bodies.get(stream));
                assertThat(client.headers).containsEntry(stream, served());
            } else {
                assertThat(call.path()).hasToString("/flood");
                assertThat(client.headers).containsEntry(stream, rejection);
            }
        });
        assertThat(server.headers.size() < 800)
                .as("takes the calls that fit into a read")
                .isEqualTo(longestRead >= 100);
        assertThat(client.http2.connection().numActiveStreams()).isZero();
        assertThat(client.http2.connection().goAwayReceived()).isFalse();
        client.channel.finishAndReleaseAll();
        server.channel.finishAndReleaseAll();
    }

    @Test
    void aRejectedRequestMayExceedItsWindow() throws Exception {
        Random random = new Random(1);
        End client = new End(false);
        End server = new End(true);
        FloodFilter filter = new FloodFilter(server.http2, _ -> true);
        server.channel.pipeline().addFirst(filter);
        filter.start(server.context, served());
        var encoder = client.http2.encoder();
        for (int stream = 1; stream <= 5; stream += 2) {
            Http2Headers call =
                    new DefaultHttp2Headers().method("POST").scheme("http").path("/flood");
            var _ = encoder.writeHeaders(client.context, stream, call, 0, false, client.context.newPromise());
            var _ = encoder.writeData(
                    client.context,
                    stream,
                    Unpooled.wrappedBuffer(new byte[300_000]),
                    0,
                    true,
                    client.context.newPromise());
            for (int trip = 0; trip < 20; trip++) {
                client.sendTo(server, random, 100_000);
                server.sendTo(client, random, 100_000);
            }
        }
        assertThat(client.headers).containsKey(5);
        assertThat(server.headers).doesNotContainKey(5);
    }

    @Test
    void aClientMayKeepItsTable() throws Exception {
        End server = new End(true);
        FloodFilter filter = new FloodFilter(server.http2, _ -> true);
        server.channel.pipeline().addFirst(filter);
        filter.start(server.context, served());
        String settingsAndTwoAcks = "000000040000000000" + "000000040100000000".repeat(2);
        String addsPath = "000006010400000001838644022f61";
        String usesPath = "0000030104000000038386be";
        server.channel.writeInbound(
                Http2CodecUtil.connectionPrefaceBuf(),
                Unpooled.wrappedBuffer(HexFormat.of().parseHex(settingsAndTwoAcks + addsPath + usesPath)));
        assertThat(server.headers.values())
                .extracting(call -> call.path().toString())
                .containsExactly("/a", "/a");
    }

    private static Http2Headers served() {
        return new DefaultHttp2Headers().status("200").add("grpc-status", "0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"be", "2083", "8344012f", "0f2f0161", "80", "04", "04052f", "047fffffffff7f", "0f", "000161"})
    void headersThatNeedTheTableOrAreMalformedStay(String block) {
        assertThat(new StatelessHeaders().read(HexFormat.of().parseHex(block))).isNull();
    }

    @Test
    void callsThatDifferInTheirTimeoutAreDecodedOnce() {
        StatelessHeaders reader = new StatelessHeaders();
        Http2Headers first = reader.read(HexFormat.of().parseHex("8300899acac8b24d494f6a7f0231530001610162"));
        assertThat(first).isEqualTo(new DefaultHttp2Headers().method("POST").add("a", "b"));
        assertThat(reader.read(HexFormat.of().parseHex("83000c677270632d74696d656f7574033130530001610162")))
                .isSameAs(first);
    }
}
