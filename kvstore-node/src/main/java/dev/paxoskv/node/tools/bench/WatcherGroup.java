package dev.paxoskv.node.tools.bench;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.WatchCreateRequest;
import dev.paxoskv.etcd.WatchGrpc;
import dev.paxoskv.etcd.WatchRequest;
import dev.paxoskv.etcd.WatchResponse;
import dev.paxoskv.node.tools.rest.OperationFailure;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import io.grpc.Channel;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Watchers that all get every change. Each client writes a key of its own, and its operation ends when the last watcher has the
 * event. Safe for many threads.
 */
final class WatcherGroup {
    private static final String PREFIX = "watched/";

    private final int watchers;
    private final AtomicReferenceArray<@Nullable Round> rounds;
    private final CountDownLatch created;
    private final LongAdder messages = new LongAdder();
    private final LongAdder events = new LongAdder();
    private volatile @Nullable String failure;

    /** An operation under way. */
    private record Round(AtomicInteger missing, Completion completion) {
        void told() {
            if (missing.decrementAndGet() == 0) {
                completion.done(null);
            }
        }

        void fail(String error) {
            if (missing.getAndSet(0) > 0) {
                completion.done(error);
            }
        }
    }

    WatcherGroup(int watchers, int clients) {
        this.watchers = watchers;
        rounds = new AtomicReferenceArray<>(clients);
        created = new CountDownLatch(watchers);
    }

    /** Creates the watchers, spread over the channels, and waits until the servers have confirmed them. */
    void open(List<? extends Channel> channels, int perStream, long timeoutMillis) {
        WatchRequest create = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(PREFIX))
                        .setRangeEnd(ByteString.copyFromUtf8("watched0")))
                .build();
        int streams = Math.ceilDiv(watchers, perStream);
        for (int stream = 0; stream < streams; stream++) {
            StreamObserver<WatchRequest> requests =
                    WatchGrpc.newStub(channels.get(stream % channels.size())).watch(new Events());
            for (int i = stream; i < watchers; i += streams) {
                requests.onNext(create);
            }
        }
        try {
            if (!created.await(timeoutMillis, TimeUnit.MILLISECONDS)) {
                throw new OperationFailure(
                        Kind.FAILED,
                        created.getCount() + " of " + watchers + " watchers were not created within " + timeoutMillis
                                + " ms" + (failure == null ? "" : ": " + failure));
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    WatchTraffic traffic() {
        return new WatchTraffic(messages.sum(), events.sum());
    }

    static ByteString key(int client) {
        return ByteString.copyFromUtf8(PREFIX + client);
    }

    /** Begins an operation. Returns what to tell if the put fails. */
    Completion begin(int client, Completion completion) {
        Round round = new Round(new AtomicInteger(watchers), completion);
        rounds.set(client, round);
        return error -> {
            if (error != null) {
                round.fail(error);
            }
        };
    }

    private void told(ByteString key) {
        int client = 0;
        for (int i = PREFIX.length(); i < key.size(); i++) {
            client = 10 * client + key.byteAt(i) - '0';
        }
        Round round = client < rounds.length() ? rounds.get(client) : null;
        if (round != null) {
            round.told();
        }
    }

    private final class Events implements StreamObserver<WatchResponse> {
        @Override
        public void onNext(WatchResponse response) {
            if (response.getCreated() && !response.getCanceled()) {
                created.countDown();
            } else if (response.getCanceled()) {
                fail("watch canceled: " + response.getCancelReason());
            }
            if (response.getEventsCount() > 0) {
                events.add(response.getEventsCount());
                messages.increment();
            }
            response.getEventsList().forEach(event -> told(event.getKv().getKey()));
        }

        @Override
        public void onError(Throwable problem) {
            fail(EtcdCalls.kindOf(problem));
        }

        @Override
        public void onCompleted() {
            fail("watch stream ended");
        }

        private void fail(String error) {
            failure = error;
            for (int client = 0; client < rounds.length(); client++) {
                Round round = rounds.get(client);
                if (round != null) {
                    round.fail(error);
                }
            }
        }
    }
}
