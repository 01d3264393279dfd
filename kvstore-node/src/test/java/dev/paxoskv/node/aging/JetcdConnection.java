package dev.paxoskv.node.aging;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.etcd.RangeStreamResponse;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.platform.tls.TestCertificates;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

/** A client of jetcd. Its futures cannot cancel a call, so an interceptor collects the calls. */
final class JetcdConnection implements Connection, ClientInterceptor {
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final ByteSequence VALUE = bytes("value");
    private static final GetOption PREFIX = GetOption.builder().isPrefix(true).build();

    static final List<Kind<JetcdConnection>> KINDS = List.of(
            new Kind<>("get", 600, (to, names) -> to.kv.get(bytes(names.key()))),
            new Kind<>("put", 100, (to, names) -> to.kv.put(bytes(names.key()), VALUE)),
            new Kind<>("delete", 30, (to, names) -> to.kv.delete(bytes(names.key()))),
            new Kind<>("txn", 50, JetcdConnection::txn),
            new Kind<>("list", 50, (to, _) -> to.kv.get(bytes("small/1"), PREFIX)),
            new Kind<>("members", 20, (to, _) -> to.client.getClusterClient().listMember()),
            new Kind<>("watch", 80, JetcdConnection::watch),
            new Kind<>(
                    "keepalive",
                    30,
                    (to, _) -> to.withLease(id -> to.leases
                            .keepAliveOnce(id)
                            .thenCompose(_ -> to.leases.timeToLive(id, LeaseOption.DEFAULT)))),
            new Kind<>(
                    "lock",
                    20,
                    (to, names) -> to.withLease(id -> to.client.getLockClient().lock(bytes(names.lock()), id))),
            new Kind<>(
                    "campaign",
                    10,
                    (to, names) ->
                            to.withLease(id -> to.client.getElectionClient().campaign(bytes(names.lock()), id, VALUE))),
            new Kind<>(
                    "large-list",
                    2,
                    (to, _) -> to.kv.get(bytes("large/"), PREFIX)
                            .thenAccept(all -> requireAll(all.getKvs().size()))),
            new Kind<>("large-range-stream", 10, (to, _) -> to.rangeStream()),
            new Kind<>(
                    "large-snapshot",
                    2,
                    (to, _) -> to.client.getMaintenanceClient().snapshot(OutputStream.nullOutputStream())));

    private final Queue<Runnable> cancellations = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Channel> channel = new CompletableFuture<>();
    private final Supplier<String> token;
    private final int port;
    private final Client client;
    private final KV kv;
    private final Lease leases;

    /** Connects with a first call, which may fail while the leader changes. */
    JetcdConnection(int port, Supplier<String> token) {
        this.port = port;
        this.token = token;
        try {
            client = Client.builder()
                    .endpoints("https://127.0.0.1:" + port)
                    .authority("localhost")
                    .sslContext(tls ->
                            tls.trustManager(TestCertificates.NODE.authority().toFile()))
                    .retryMaxAttempts(0)
                    .waitForReady(false)
                    .interceptor(this)
                    .build();
        } catch (SSLException unusable) {
            throw new UncheckedIOException(unusable);
        }
        kv = client.getKVClient();
        leases = client.getLeaseClient();
        kv.get(VALUE)
                .handle((_, _) -> true)
                .orTimeout(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        channel.complete(next);
        Context.CancellableContext context = Context.ROOT.withCancellation();
        cancellations.add(context::close);
        Context previous = context.attach();
        try {
            return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
                @Override
                public void start(Listener<A> listener, Metadata headers) {
                    headers.put(TOKEN, token.get());
                    super.start(listener, headers);
                }
            };
        } finally {
            context.detach(previous);
        }
    }

    private CompletableFuture<?> txn(Names names) {
        ByteSequence key = bytes(names.key());
        return kv.txn()
                .If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.version(0)))
                .Then(Op.put(key, VALUE, PutOption.DEFAULT))
                .Else(Op.get(key, GetOption.DEFAULT))
                .commit();
    }

    /** Waits for the event of its own write. */
    private CompletableFuture<?> watch(Names names) {
        ByteSequence key = bytes(names.key());
        CompletableFuture<Boolean> created = new CompletableFuture<>();
        CompletableFuture<Boolean> changed = new CompletableFuture<>();
        Watch.Watcher watcher = client.getWatchClient()
                .watch(
                        key,
                        WatchOption.builder()
                                .withCreateNotify(true)
                                .withPrevKV(true)
                                .build(),
                        response -> (response.getEvents().isEmpty() ? created : changed).complete(true),
                        failure -> {
                            created.completeExceptionally(failure);
                            changed.completeExceptionally(failure);
                        });
        cancellations.add(watcher::close);
        return created.thenCompose(_ -> kv.put(key, VALUE)).thenCompose(_ -> changed);
    }

    private CompletableFuture<?> withLease(Function<Long, CompletableFuture<?>> use) {
        return leases.grant(TTL_SECONDS)
                .thenCompose(lease -> use.apply(lease.getID()).thenCompose(_ -> leases.revoke(lease.getID())));
    }

    /** jetcd has no method for it, so this uses its channel. */
    private CompletableFuture<?> rangeStream() {
        CompletableFuture<Integer> done = new CompletableFuture<>();
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("large/"))
                .setRangeEnd(ByteString.copyFromUtf8("large0"))
                .build();
        KVGrpc.newStub(channel.resultNow()).withInterceptors(this).rangeStream(request, new StreamObserver<>() {
            private int keys;

            @Override
            public void onNext(RangeStreamResponse part) {
                keys += part.getRangeResponse().getKvsCount();
            }

            @Override
            public void onError(Throwable failure) {
                done.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {
                done.complete(keys);
            }
        });
        return done.thenAccept(JetcdConnection::requireAll);
    }

    private static void requireAll(int keys) {
        if (keys != AgedCluster.LARGE_KEYS) {
            throw new IllegalStateException("the list has " + keys + " of " + AgedCluster.LARGE_KEYS + " keys");
        }
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    @Override
    public boolean cancel() {
        for (Runnable next = cancellations.poll(); next != null; next = cancellations.poll()) {
            next.run();
        }
        return true;
    }

    @Override
    public void close() {
        client.close();
    }

    @Override
    public String toString() {
        return "jetcd on port " + port;
    }
}
