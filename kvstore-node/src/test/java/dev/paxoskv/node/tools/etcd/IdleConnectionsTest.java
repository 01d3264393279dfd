package dev.paxoskv.node.tools.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.etcd.RangeResponse;
import dev.paxoskv.etcd.WatchRequest;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.platform.network.Sockets;
import dev.paxoskv.node.platform.tls.ClientTls;
import io.grpc.Attributes;
import io.grpc.Server;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No connection to a member stays silent for so long that a firewall would forget it. */
@Tag("ci")
class IdleConnectionsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration SOON = Duration.ofMillis(50);
    private static final byte[] SETTINGS = HexFormat.of().parseHex("000000040000000000");
    private static final byte[] PONG = HexFormat.of().parseHex("000008060100000000" + "00".repeat(8));

    private final EventLoopGroup threads = Sockets.eventLoops(1, "test-io");

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        var _ = threads.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    private StoreMember member(int port, Duration maxIdle) {
        StoreAccess access = new StoreAccess("--", () -> new ClientTls(null, null), null, null, PATIENCE);
        return new StoreMember(URI.create("http://127.0.0.1:" + port), access, threads, null, maxIdle);
    }

    @Test
    void aQuietWatchSendsPingsAndLastsWhileTheyAreAnswered() throws IOException {
        try (ServerSocket server = listen();
                WatchConnection watch = watch(server, PATIENCE);
                Socket connection = accept(server)) {
            for (int pings = 0; pings < 5; pings++) {
                awaitPing(connection);
                connection.getOutputStream().write(PONG);
            }
            assertThat(watch.hasBytes()).as("has ended").isFalse();
        }
    }

    @Test
    void aWatchEndsIfItsPingGetsNoAnswer() throws IOException {
        try (ServerSocket server = listen();
                WatchConnection watch = watch(server, SOON);
                Socket _ = accept(server)) {
            Await.until("the watch ends", PATIENCE, watch::hasBytes);
            assertThatThrownBy(() -> watch.next(1).read())
                    .isInstanceOfSatisfying(
                            StoreFailure.class,
                            failure -> assertThat(failure.isTransient()).isTrue())
                    .hasMessageContaining("no answer in time");
        }
    }

    private static ServerSocket listen() throws IOException {
        ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        server.setSoTimeout((int) PATIENCE.toMillis());
        return server;
    }

    private WatchConnection watch(ServerSocket server, Duration silence) {
        StoreMember member = member(server.getLocalPort(), SOON);
        member.close(); // the watch has a connection of its own
        return new WatchConnection(member, WatchRequest.getDefaultInstance(), threads, silence, directory);
    }

    private static Socket accept(ServerSocket server) throws IOException {
        Socket connection = server.accept();
        connection.setSoTimeout((int) PATIENCE.toMillis());
        connection.getOutputStream().write(SETTINGS);
        connection
                .getInputStream()
                .skipNBytes(Http2CodecUtil.connectionPrefaceBuf().readableBytes());
        return connection;
    }

    /** A frame has three bytes for its length, one for its type, and five for its flags and stream. */
    private static void awaitPing(Socket connection) throws IOException {
        DataInputStream frames = new DataInputStream(connection.getInputStream());
        int lengthAndType;
        do {
            lengthAndType = frames.readInt();
            frames.skipNBytes(5L + (lengthAndType >>> 8));
        } while ((byte) lengthAndType != Http2FrameTypes.PING);
    }

    @Test
    void anIdleConnectionIsClosedButNotOneWithACall() throws Exception {
        BlockingQueue<StreamObserver<RangeResponse>> calls = new LinkedBlockingQueue<>();
        Semaphore closed = new Semaphore(0);
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .permitKeepAliveTime(0, TimeUnit.SECONDS)
                .addService(new KVGrpc.KVImplBase() {
                    @Override
                    public void range(RangeRequest request, StreamObserver<RangeResponse> response) {
                        calls.add(response);
                    }
                })
                .addTransportFilter(new ServerTransportFilter() {
                    @Override
                    public void transportTerminated(Attributes connection) {
                        closed.release();
                    }
                })
                .build()
                .start();
        StoreMember busy = member(server.getPort(), Duration.ofSeconds(1));
        StoreMember idle = member(server.getPort(), Duration.ofSeconds(2));
        try {
            CompletableFuture<RangeResponse> slow = read(busy);
            StreamObserver<RangeResponse> late = next(calls);
            answer(read(idle), next(calls));

            assertThat(closed.tryAcquire(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();

            answer(slow, late);
            answer(read(idle), next(calls));
        } finally {
            busy.close();
            idle.close();
            server.shutdownNow();
        }
    }

    private static CompletableFuture<RangeResponse> read(StoreMember member) {
        return CompletableFuture.supplyAsync(
                () -> member.call(KVGrpc.getRangeMethod(), RangeRequest.getDefaultInstance()),
                Thread::startVirtualThread);
    }

    private static <T> T next(BlockingQueue<T> calls) throws InterruptedException {
        return Objects.requireNonNull(calls.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS));
    }

    private static void answer(CompletableFuture<RangeResponse> call, StreamObserver<RangeResponse> response) {
        response.onNext(RangeResponse.newBuilder().setCount(1).build());
        response.onCompleted();
        assertThat(call.join().getCount()).isOne();
    }
}
