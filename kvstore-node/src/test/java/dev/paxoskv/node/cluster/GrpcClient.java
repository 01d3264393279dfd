package dev.paxoskv.node.cluster;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.KeyValue;
import dev.paxoskv.etcd.PutRequest;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.etcd.RangeResponse;
import dev.paxoskv.node.cluster.Answer.Done;
import dev.paxoskv.node.platform.tls.TestCertificates;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.net.ConnectException;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A client of one node over etcd's KV service. Thread-safe. */
public final class GrpcClient implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The reason in {@link Answer.Rejected} if the client could not connect. */
    static final String NOT_CONNECTED = "connection refused";

    private static final Set<Status.Code> TRANSIENT = Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int PAGE = 500;
    private static final ByteString FIRST_KEY = ByteString.copyFrom(new byte[1]);

    private final ManagedChannel channel;
    private final Duration timeout;
    private final String url;

    public GrpcClient(NodePorts ports, Duration timeout) {
        this(ports, timeout, false);
    }

    /** With TLS, the client has the certificate of root. */
    GrpcClient(NodePorts ports, Duration timeout, boolean tls) {
        this.timeout = timeout;
        url = (tls ? "https://" : "http://") + ports.grpcAddress();
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(ports.host(), ports.grpc());
        channel = (tls ? TestCertificates.ROOT.client().secure(builder) : builder.usePlaintext()).build();
    }

    /** The URL for clients of etcd. */
    public String url() {
        return url;
    }

    /** Returns a stub for one call. Its deadline starts now. */
    public KVGrpc.KVBlockingStub stub() {
        return KVGrpc.newBlockingStub(channel).withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** The channel, for other services. */
    public Channel channel() {
        return channel;
    }

    /** Returns a stub for one asynchronous call. */
    public KVGrpc.KVFutureStub futures(Duration limit) {
        return KVGrpc.newFutureStub(channel).withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    public static PutRequest putRequest(String key, ByteString value) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(value)
                .build();
    }

    /** Retries a request until a node answers it. Slow machines and leader elections may delay the response. */
    static <T> T answered(Supplier<T> request) {
        long end = System.nanoTime() + TestCluster.PATIENCE.toNanos();
        while (true) {
            try {
                return request.get();
            } catch (StatusRuntimeException failure) {
                if (!TRANSIENT.contains(failure.getStatus().getCode()) || System.nanoTime() > end) {
                    throw failure;
                }
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
    }

    /** The number of keys with a prefix, read linearizably. */
    long count(String prefix) {
        byte[] end = prefix.getBytes(StandardCharsets.US_ASCII);
        end[end.length - 1]++;
        RangeRequest all = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix))
                .setRangeEnd(ByteString.copyFrom(end))
                .setCountOnly(true)
                .build();
        return answered(() -> stub().range(all).getCount());
    }

    /** Writes a key. Returns the revision of the write. */
    public Answer<Long> put(String key, long number) {
        PutRequest request = putRequest(key, ByteString.copyFromUtf8(Long.toString(number)));
        return call(() -> stub().put(request).getHeader().getRevision());
    }

    /** Reads one key, linearizably. */
    public Answer<Optional<Stored>> get(String key) {
        RangeRequest request =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        return call(
                () -> stub().range(request).getKvsList().stream().findFirst().map(GrpcClient::stored));
    }

    /** Reads all keys at this revision from the state of this node, in key order. */
    public List<Stored> allHere(long revision) {
        List<Stored> all = new ArrayList<>();
        ByteString from = FIRST_KEY;
        while (true) {
            RangeResponse page = stub().range(RangeRequest.newBuilder()
                    .setKey(from)
                    .setRangeEnd(FIRST_KEY)
                    .setLimit(PAGE)
                    .setSerializable(true)
                    .setRevision(revision)
                    .build());
            page.getKvsList().forEach(each -> all.add(stored(each)));
            if (!page.getMore()) {
                return all;
            }
            from = page.getKvs(page.getKvsCount() - 1).getKey().concat(FIRST_KEY);
        }
    }

    private static Stored stored(KeyValue each) {
        return new Stored(
                each.getKey().toStringUtf8(),
                Long.parseLong(each.getValue().toStringUtf8()),
                each.getModRevision(),
                each.getVersion());
    }

    /** Runs a call and returns its outcome. */
    public <T> Answer<T> call(Supplier<T> call) {
        try {
            return new Done<>(call.get());
        } catch (StatusRuntimeException failure) {
            // otherwise the client waits longer before each new connection to a node that was down
            channel.resetConnectBackoff();
            return failed(failure.getStatus());
        }
    }

    private static <T> Answer<T> failed(Status status) {
        String text = String.valueOf(status.getDescription());
        if (status.getCause() instanceof ClosedChannelException) {
            return new Answer.Unknown<>(
                    text); // if the node is killed during a call, grpc-java can report this as UNKNOWN
        }
        return switch (status.getCode()) {
            case RESOURCE_EXHAUSTED -> new Answer.Rejected<>(text);
            case DEADLINE_EXCEEDED, CANCELLED -> new Answer.Unknown<>(text);
            case UNAVAILABLE -> unavailable(status.getCause(), text);
            default -> new Answer.Wrong<>("gRPC answered " + status);
        };
    }

    private static <T> Answer<T> unavailable(@Nullable Throwable cause, String text) {
        if (cause instanceof ConnectException) {
            return new Answer.Rejected<>(NOT_CONNECTED);
        }
        return text.equals("etcdserver: no leader") || text.equals("etcdserver: server stopped")
                ? new Answer.Rejected<>(text)
                : new Answer.Unknown<>(text);
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
