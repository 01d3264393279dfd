package dev.paxoskv.node.tools.follow;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.CompactionRequest;
import dev.paxoskv.etcd.DeleteRangeRequest;
import dev.paxoskv.etcd.Event;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.KeyValue;
import dev.paxoskv.etcd.LeaseGrantRequest;
import dev.paxoskv.etcd.LeaseGrpc;
import dev.paxoskv.etcd.LeaseLeasesRequest;
import dev.paxoskv.etcd.LeaseRevokeRequest;
import dev.paxoskv.etcd.LeaseTimeToLiveRequest;
import dev.paxoskv.etcd.LeaseTimeToLiveResponse;
import dev.paxoskv.etcd.PutRequest;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.etcd.RequestOp;
import dev.paxoskv.etcd.ResponseHeader;
import dev.paxoskv.etcd.TxnRequest;
import dev.paxoskv.etcd.WatchCreateRequest;
import dev.paxoskv.etcd.WatchGrpc;
import dev.paxoskv.etcd.WatchRequest;
import dev.paxoskv.etcd.WatchResponse;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.platform.tls.TestCertificates;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A client of either store that shares no code with the follower. With TLS, its certificate makes it root. */
final class StoreClient implements AutoCloseable {
    final ManagedChannel channel;

    StoreClient(int port, boolean secure) {
        this("127.0.0.1", port, secure);
    }

    StoreClient(String host, int port, boolean secure) {
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(host, port)
                .overrideAuthority("127.0.0.1:" + port)
                .maxInboundMessageSize(Integer.MAX_VALUE);
        channel = (secure ? TestCertificates.ROOT.client().secure(builder) : builder.usePlaintext()).build();
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    static RequestOp put(String key, String value, long lease) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder()
                        .setKey(bytes(key))
                        .setValue(bytes(value))
                        .setLease(lease))
                .build();
    }

    static RequestOp delete(String key, String end) {
        return RequestOp.newBuilder()
                .setRequestDeleteRange(
                        DeleteRangeRequest.newBuilder().setKey(bytes(key)).setRangeEnd(bytes(end)))
                .build();
    }

    static RequestOp nested(RequestOp... operations) {
        return RequestOp.newBuilder()
                .setRequestTxn(TxnRequest.newBuilder().addAllSuccess(List.of(operations)))
                .build();
    }

    private static CallOptions within(Duration limit) {
        return CallOptions.DEFAULT.withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
        return ClientCalls.blockingUnaryCall(channel, method, within(TestCluster.PATIENCE), request);
    }

    long write(RequestOp... operations) {
        return call(KVGrpc.getTxnMethod(), nested(operations).getRequestTxn())
                .getHeader()
                .getRevision();
    }

    /** A sealed cluster lets a write wait. This one changes nothing if it is applied later. */
    boolean acceptsWrites() {
        try {
            ClientCalls.blockingUnaryCall(
                    channel,
                    KVGrpc.getDeleteRangeMethod(),
                    within(Duration.ofSeconds(1)),
                    delete("missing", "").getRequestDeleteRange());
            return true;
        } catch (StatusRuntimeException _) {
            return false;
        }
    }

    long grant(long ttl) {
        return call(
                        LeaseGrpc.getLeaseGrantMethod(),
                        LeaseGrantRequest.newBuilder().setTTL(ttl).build())
                .getID();
    }

    void revoke(long lease) {
        call(
                LeaseGrpc.getLeaseRevokeMethod(),
                LeaseRevokeRequest.newBuilder().setID(lease).build());
    }

    void compact(long revision) {
        call(
                KVGrpc.getCompactMethod(),
                CompactionRequest.newBuilder()
                        .setRevision(revision)
                        .setPhysical(true)
                        .build());
    }

    ResponseHeader header() {
        return call(
                        KVGrpc.getRangeMethod(),
                        RangeRequest.newBuilder().setKey(bytes("missing")).build())
                .getHeader();
    }

    long revision() {
        return header().getRevision();
    }

    boolean answers() {
        try {
            channel.resetConnectBackoff();
            return revision() > 0;
        } catch (StatusRuntimeException failure) {
            Await.pause(TimeUnit.MILLISECONDS.toNanos(100));
            return String.valueOf(failure.getMessage())
                    .contains("user name is empty"); // a client without TLS has no login
        }
    }

    List<KeyValue> keys() {
        return call(
                        KVGrpc.getRangeMethod(),
                        RangeRequest.newBuilder()
                                .setKey(bytes("\0"))
                                .setRangeEnd(bytes("\0"))
                                .build())
                .getKvsList();
    }

    /** Returns the granted TTL of each lease. */
    Map<Long, Long> leases() {
        return call(LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance()).getLeasesList().stream()
                .map(lease -> call(
                        LeaseGrpc.getLeaseTimeToLiveMethod(),
                        LeaseTimeToLiveRequest.newBuilder().setID(lease.getID()).build()))
                .collect(Collectors.toMap(LeaseTimeToLiveResponse::getID, LeaseTimeToLiveResponse::getGrantedTTL));
    }

    /** Returns the last event of each key in each of these revisions, in their order. */
    List<Event> history(long first, long last) {
        Map<List<Object>, Event> events = new LinkedHashMap<>();
        CompletableFuture<List<Event>> all = new CompletableFuture<>();
        var watch = channel.newCall(WatchGrpc.getWatchMethod(), within(TestCluster.PATIENCE));
        watch.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(WatchResponse message) {
                        for (Event event : message.getEventsList()) {
                            List<Object> change = List.of(
                                    event.getKv().getModRevision(),
                                    event.getKv().getKey());
                            events.remove(change);
                            events.put(change, event);
                        }
                        if (message.getEventsList().stream()
                                .anyMatch(event -> event.getKv().getModRevision() == last)) {
                            all.complete(events.values().stream()
                                    .filter(event -> event.getKv().getModRevision() <= last)
                                    .toList());
                        }
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        all.completeExceptionally(status.asException());
                    }
                },
                new Metadata());
        watch.request(Integer.MAX_VALUE);
        watch.sendMessage(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(bytes("\0"))
                        .setRangeEnd(bytes("\0"))
                        .setStartRevision(first))
                .build());
        try {
            return all.join();
        } finally {
            watch.cancel("done", null);
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
