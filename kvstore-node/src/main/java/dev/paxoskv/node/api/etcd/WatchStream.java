package dev.paxoskv.node.api.etcd;

import dev.paxoskv.etcd.Event;
import dev.paxoskv.etcd.WatchCreateRequest;
import dev.paxoskv.etcd.WatchRequest;
import dev.paxoskv.etcd.WatchResponse;
import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.etcd.EventLoops.EventLoop;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.watch.Change;
import dev.paxoskv.node.watch.Item;
import dev.paxoskv.node.watch.LargeRevision;
import dev.paxoskv.node.watch.Outbox;
import dev.paxoskv.node.watch.ProgressRequest;
import dev.paxoskv.node.watch.Watcher;
import dev.paxoskv.node.watch.Watches;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A stream of etcd's service {@code Watch} with all its watchers. Runs on the event loop of the connection.
 *
 * <p>Responses and events are sent in one order. While the client does not read, events stay in the store, and further
 * requests are not read.
 */
final class WatchStream implements StreamObserver<WatchRequest> {
    private static final long NO_ID = -1;

    /** The maximum number of requests to process before the client reads the responses. */
    private static final int REQUESTS_AT_ONCE = 16;

    /** The approximate size of a part of a large revision. */
    private static final int FRAGMENT_BYTES = 2 << 20;

    private final ServerCallStreamObserver<WatchResponse> observer;
    private final ClientStore client;
    private final Watches watches;
    private final Headers headers;
    private final EventLoop loop;
    private final WatcherCount count;
    private final Consumer<WatchStream> onEnd;
    private final Outbox<WatchResponse> outbox;
    private final Map<Long, Watcher> watchers = new HashMap<>();

    /** The watchers that want progress notifications, and whether they have had no events since the last one. */
    private final Map<Watcher, Boolean> quiet = new HashMap<>();

    private long nextId;

    /** A revision that is being sent in parts. Nothing else is sent meanwhile. */
    private @Nullable LargeRevision large;

    private boolean reading;
    private boolean over;

    /**
     * A stream that has just begun.
     *
     * @param count counts the watchers of the connection
     * @param client the store with the rights of the client
     * @param onEnd told once that it has ended
     */
    WatchStream(
            ServerCallStreamObserver<WatchResponse> observer,
            ClientStore client,
            Watches watches,
            Headers headers,
            EventLoop loop,
            WatcherCount count,
            Consumer<WatchStream> onEnd) {
        this.count = count;
        this.observer = observer;
        this.client = client;
        this.watches = watches;
        this.headers = headers;
        this.loop = loop;
        this.onEnd = onEnd;
        outbox = watches.open(() -> loop.afterReading(this::send));
        observer.disableAutoRequest();
        observer.setOnReadyHandler(this::send);
        observer.setOnCancelHandler(this::end);
        observer.request(REQUESTS_AT_ONCE);
    }

    @Override
    public void onNext(WatchRequest request) {
        try {
            switch (request.getRequestUnionCase()) {
                case CREATE_REQUEST -> create(request.getCreateRequest());
                case CANCEL_REQUEST -> cancel(request.getCancelRequest().getWatchId());
                case PROGRESS_REQUEST -> report();
                case REQUESTUNION_NOT_SET -> answered();
            }
        } catch (RuntimeException failure) {
            fail(failure);
        }
    }

    /** The client has no more requests, but its watchers continue. */
    @Override
    public void onCompleted() {}

    @Override
    public void onError(Throwable gone) {
        end();
    }

    private void create(WatchCreateRequest create) {
        long present = watches.revision();
        var request = WatchMessages.request(create, present);
        long wanted = create.getWatchId(); // 0 if the server chooses it
        ErrorCode rejection = client.rights().checkRead(request.from(), request.to());
        if (rejection != null) {
            reject(present, WatchMessages.reason(rejection));
        } else if (create.getStartRevision() < 0) {
            reject(present, ErrorCode.COMPACTED.message());
        } else if (request.isEmpty()) {
            reject(present, "mvcc: watcher range is empty");
        } else if (wanted != 0 && watchers.containsKey(wanted)) {
            reject(present, "mvcc: duplicate watch ID provided on the WatchStream");
        } else if (!count.add()) {
            reject(present, "this connection has " + count.limit() + " watchers, the limit; use more connections");
        } else {
            long id = wanted == 0 ? freeId() : wanted;
            outbox.add(response(present, id).setCreated(true).build());
            Watcher watcher = watches.watch(request, client.client(), outbox, id);
            watchers.put(id, watcher);
            if (create.getProgressNotify()) {
                quiet.put(watcher, true);
            }
        }
    }

    private long freeId() {
        while (watchers.containsKey(nextId)) {
            nextId++;
        }
        return nextId++;
    }

    private void reject(long present, String reason) {
        outbox.add(response(present, NO_ID)
                .setCreated(true)
                .setCanceled(true)
                .setCancelReason(reason)
                .build());
    }

    private void cancel(long id) {
        Watcher watcher = watchers.remove(id);
        if (watcher == null) {
            answered();
            return;
        }
        count.remove(1);
        watches.cancel(watcher);
        quiet.remove(watcher);
        outbox.add(response(watches.revision(), id).setCanceled(true).build());
    }

    private void report() {
        if (watchers.isEmpty()) {
            answered();
        } else {
            watches.report(new ProgressRequest(List.copyOf(watchers.values()), NO_ID));
        }
    }

    /** Sends the revision of the store to the watchers that want it. Thread-safe. */
    void reportProgress() {
        loop.execute(this::reportToQuiet);
    }

    private void reportToQuiet() {
        quiet.replaceAll((watcher, wasQuiet) -> {
            if (wasQuiet) {
                watches.report(new ProgressRequest(List.of(watcher), watcher.id()));
            }
            return true;
        });
    }

    /** A request has its answer, or gets none: there may be another one. */
    private void answered() {
        if (!over) {
            observer.request(1);
        }
    }

    private void send() {
        if (large != null) {
            readPart(large);
        }
        while (!over && large == null && observer.isReady()) {
            Item<WatchResponse> item = outbox.take();
            if (item == null) {
                return;
            }
            switch (item) {
                case Item.Message<WatchResponse>(WatchResponse answer) -> {
                    observer.onNext(answer);
                    answered();
                }
                case Item.Events<WatchResponse> events -> send(events);
                case Item.Large<WatchResponse>(LargeRevision revision) -> {
                    large = revision;
                    readPart(revision);
                }
                case Item.Progress<WatchResponse> progress -> send(progress);
                case Item.Canceled<WatchResponse> canceled -> send(canceled);
                case Item.End<WatchResponse> _ -> fail(serverStopped());
            }
        }
    }

    private void send(Item.Events<WatchResponse> events) {
        Watcher watcher = events.watcher();
        quiet.replace(watcher, false);
        WatchResponse.Builder response = response(events.revision(), watcher.id());
        long bytes = 0;
        for (Change change : events.changes()) {
            Event event = WatchMessages.event(change, watcher.request().previous());
            if (watcher.request().fragments() && bytes > 0 && bytes + event.getSerializedSize() > FRAGMENT_BYTES) {
                observer.onNext(response.clone().setFragment(true).build());
                response.clearEvents();
                bytes = 0;
            }
            response.addEvents(event);
            bytes += event.getSerializedSize();
        }
        observer.onNext(response.build());
    }

    private void readPart(LargeRevision from) {
        if (!reading && !over && observer.isReady()) {
            reading = true;
            from.read(changes -> loop.execute(() -> sendPart(from, changes)), () -> endWith(serverStopped()));
        }
    }

    private void sendPart(LargeRevision from, List<Change> changes) {
        reading = false;
        if (over) {
            return;
        }
        WatchResponse.Builder response =
                response(from.revision(), from.watcher().id());
        for (Change change : changes) {
            response.addEvents(
                    WatchMessages.event(change, from.watcher().request().previous()));
        }
        boolean last = from.isFinished();
        observer.onNext(response.setFragment(!last).build());
        large = last ? null : from;
        send();
    }

    private void send(Item.Progress<WatchResponse> progress) {
        long id = progress.request().id();
        if (progress.revision() > 0) {
            observer.onNext(response(progress.revision(), id).build());
        }
        if (id == NO_ID) {
            answered();
        }
    }

    private void send(Item.Canceled<WatchResponse> canceled) {
        boolean compacted = canceled.compactRevision() > 0;
        long revision = compacted ? 0 : watches.revision(); // as etcd does
        ErrorCode rejection = canceled.watcher().rejection();
        observer.onNext(response(revision, canceled.watcher().id())
                .setCanceled(true)
                .setCompactRevision(canceled.compactRevision())
                .setCancelReason(rejection == null ? canceled.reason() : WatchMessages.reason(rejection))
                .build());
    }

    private static StatusRuntimeException serverStopped() {
        return Status.UNAVAILABLE.withDescription("etcdserver: server stopped").asRuntimeException();
    }

    private WatchResponse.Builder response(long revision, long id) {
        return WatchResponse.newBuilder().setHeader(headers.at(revision)).setWatchId(id);
    }

    /** Ends the stream with an error. Thread-safe. */
    void endWith(Throwable failure) {
        loop.execute(() -> fail(failure));
    }

    private void fail(Throwable failure) {
        if (!over) {
            end();
            observer.onError(EtcdErrors.logged(failure).asRuntimeException());
        }
    }

    private void end() {
        if (!over) {
            over = true;
            watchers.values().forEach(watches::cancel);
            count.remove(watchers.size());
            watches.close(outbox);
            onEnd.accept(this);
        }
    }
}
