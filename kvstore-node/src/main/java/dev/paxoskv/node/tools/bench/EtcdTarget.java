package dev.paxoskv.node.tools.bench;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.PutRequest;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.node.platform.network.GrpcChannels;
import dev.paxoskv.node.platform.network.Sockets;
import dev.paxoskv.node.platform.tls.ClientTls;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** etcd's API over a few gRPC connections. Their threads run the completions. */
final class EtcdTarget implements BenchTarget {
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final EventLoopGroup threads;
    private final EtcdCalls calls;
    private final LeaseClients leases;
    private final WatcherGroup watchers;
    private final CompareAndSetRequests compareAndSet = new CompareAndSetRequests();
    private final PageRevisions pageRevisions = new PageRevisions();
    private final boolean keepsRevisions;

    EtcdTarget(BenchPlan plan) {
        threads = Sockets.eventLoops(plan.ioThreads(), "bench-io");
        calls = new EtcdCalls(plan.timeout().toMillis());
        leases = new LeaseClients(calls, plan.leaseTtl(), plan.clients());
        watchers = new WatcherGroup(plan.watchers(), plan.clients());
        keepsRevisions = plan.workload() == Workload.COMPARE_AND_SET;
        for (int i = 0; i < plan.connections(); i++) {
            plan.endpoints().forEach(endpoint -> channels.add(connect(endpoint, plan.tls())));
        }
        if (plan.workload() == Workload.WATCH) {
            watchers.open(channels, plan.watchersPerStream(), plan.timeout().toMillis());
        }
    }

    private ManagedChannel connect(BenchPlan.Endpoint endpoint, @Nullable ClientTls tls) {
        NettyChannelBuilder channel = GrpcChannels.to(Hosts.join(endpoint.host(), endpoint.port()))
                .eventLoopGroup(threads)
                .channelType(Sockets.connection())
                .directExecutor();
        return (tls == null ? channel.usePlaintext() : tls.secure(channel)).build();
    }

    @Override
    public void send(int client, BenchOperation operation, Completion completion) {
        Channel channel = channels.get(client % channels.size());
        switch (operation) {
            case BenchOperation.Put(byte[] key, byte[] value) -> put(channel, bytes(key), bytes(value), completion);
            case BenchOperation.Get(byte[] key, boolean serializable) -> {
                RangeRequest request = RangeRequest.newBuilder()
                        .setKey(bytes(key))
                        .setSerializable(serializable)
                        .build();
                range(channel, request, 1, completion);
            }
            case BenchOperation.CompareAndSet(byte[] key, byte[] value) ->
                compareAndSet(channel, bytes(key), bytes(value), completion);
            case BenchOperation.Range(byte[] from, byte[] to, int limit) -> {
                RangeRequest request = RangeRequest.newBuilder()
                        .setKey(bytes(from))
                        .setRangeEnd(bytes(to))
                        .setLimit(limit)
                        .build();
                range(channel, request, limit, completion);
            }
            case BenchOperation.Page(byte[] from, byte[] to, int limit) ->
                page(channel, bytes(from), bytes(to), limit, completion);
            case BenchOperation.Notify(byte[] value) ->
                put(channel, WatcherGroup.key(client), bytes(value), watchers.begin(client, completion));
            case BenchOperation.GrantLease() -> leases.grant(channel, completion);
            case BenchOperation.LeaseStep() -> leases.step(client, channel, completion);
        }
    }

    private static ByteString bytes(byte[] bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes);
    }

    private void put(Channel channel, ByteString key, ByteString value, Completion completion) {
        PutRequest request = PutRequest.newBuilder().setKey(key).setValue(value).build();
        calls.call(channel, KVGrpc.getPutMethod(), request, completion, response -> {
            if (keepsRevisions) {
                compareAndSet.written(key, response.getHeader().getRevision());
            }
            return null;
        });
    }

    private void compareAndSet(Channel channel, ByteString key, ByteString value, Completion completion) {
        calls.call(channel, KVGrpc.getTxnMethod(), compareAndSet.request(key, value), completion, response -> {
            compareAndSet.completed(key, response);
            return null;
        });
    }

    private void range(Channel channel, RangeRequest request, int expected, Completion completion) {
        calls.call(
                channel,
                KVGrpc.getRangeMethod(),
                request,
                completion,
                response -> response.getKvsCount() == expected ? null : "key is missing");
    }

    private void page(Channel channel, ByteString from, ByteString to, int limit, Completion completion) {
        long revision = pageRevisions.next();
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(from)
                .setRangeEnd(to)
                .setLimit(limit)
                .setRevision(revision)
                .build();
        calls.call(channel, KVGrpc.getRangeMethod(), request, completion, response -> {
            if (revision == 0) {
                pageRevisions.begun(response.getHeader().getRevision());
            }
            return response.getKvsCount() == limit ? null : "key is missing";
        });
    }

    @Override
    public WatchTraffic watched() {
        return watchers.traffic();
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
        Future<?> _ = threads.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
