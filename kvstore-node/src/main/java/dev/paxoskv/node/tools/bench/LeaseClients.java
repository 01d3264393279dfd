package dev.paxoskv.node.tools.bench;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.LeaseGrantRequest;
import dev.paxoskv.etcd.LeaseGrpc;
import dev.paxoskv.etcd.LeaseKeepAliveRequest;
import dev.paxoskv.etcd.LeaseKeepAliveResponse;
import dev.paxoskv.etcd.LeaseRevokeRequest;
import dev.paxoskv.etcd.PutRequest;
import io.grpc.Channel;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Clients that each grant a lease, attach a key to it, renew it eight times, revoke it, and begin again. Each step is
 * an operation. A client has one operation under way, so its state needs no lock.
 */
final class LeaseClients {
    private static final int KEEPALIVES = 8;
    private static final String PREFIX = "leased/";

    private final EtcdCalls calls;
    private final long ttl;
    private final Client[] clients;

    LeaseClients(EtcdCalls calls, long ttl, int clients) {
        this.calls = calls;
        this.ttl = ttl;
        this.clients = new Client[clients];
        for (int i = 0; i < clients; i++) {
            this.clients[i] = new Client();
        }
    }

    /** Grants a lease that stays, and attaches a key to it. Both requests are one operation. */
    void grant(Channel channel, Completion completion) {
        AtomicLong lease = new AtomicLong();
        Completion granted = error -> {
            if (error == null) {
                attachKey(channel, lease.get(), completion);
            } else {
                completion.done(error);
            }
        };
        calls.call(channel, LeaseGrpc.getLeaseGrantMethod(), request(), granted, response -> {
            lease.set(response.getID());
            return null;
        });
    }

    private void attachKey(Channel channel, long lease, Completion completion) {
        PutRequest put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(PREFIX + Long.toHexString(lease)))
                .setLease(lease)
                .build();
        calls.call(channel, KVGrpc.getPutMethod(), put, completion, response -> null);
    }

    private LeaseGrantRequest request() {
        return LeaseGrantRequest.newBuilder().setTTL(ttl).build();
    }

    /** Does the next step of a client. */
    void step(int client, Channel channel, Completion completion) {
        clients[client].step(channel, completion);
    }

    private final class Client implements StreamObserver<LeaseKeepAliveResponse> {
        private long lease;
        private boolean hasKey;
        private int renewals;
        private @Nullable StreamObserver<LeaseKeepAliveRequest> keepalives;
        private @Nullable Completion waiting;

        void step(Channel channel, Completion completion) {
            long current = lease;
            if (current == 0) {
                calls.call(channel, LeaseGrpc.getLeaseGrantMethod(), request(), completion, response -> {
                    hasKey = false;
                    renewals = 0;
                    lease = response.getID();
                    return null;
                });
            } else if (!hasKey) {
                hasKey = true;
                attachKey(channel, current, completion);
            } else if (renewals < KEEPALIVES) {
                renewals++;
                waiting = completion;
                stream(channel)
                        .onNext(LeaseKeepAliveRequest.newBuilder()
                                .setID(current)
                                .build());
            } else {
                lease = 0;
                LeaseRevokeRequest revoke =
                        LeaseRevokeRequest.newBuilder().setID(current).build();
                calls.call(channel, LeaseGrpc.getLeaseRevokeMethod(), revoke, completion, response -> null);
            }
        }

        private StreamObserver<LeaseKeepAliveRequest> stream(Channel channel) {
            StreamObserver<LeaseKeepAliveRequest> open = keepalives;
            if (open == null) {
                open = LeaseGrpc.newStub(channel).leaseKeepAlive(this);
                keepalives = open;
            }
            return open;
        }

        @Override
        public void onNext(LeaseKeepAliveResponse response) {
            done(response.getTTL() > 0 ? null : "lease is missing");
        }

        @Override
        public void onError(Throwable problem) {
            end(EtcdCalls.kindOf(problem));
        }

        @Override
        public void onCompleted() {
            end("keepalive stream ended");
        }

        private void end(String error) {
            keepalives = null;
            lease = 0;
            done(error);
        }

        private void done(@Nullable String error) {
            Completion completion = waiting;
            waiting = null;
            if (completion != null) {
                completion.done(error);
            }
        }
    }
}
