package dev.paxoskv.node.server.api.etcd;

import dev.paxoskv.etcd.Event;
import dev.paxoskv.etcd.WatchCreateRequest;
import dev.paxoskv.etcd.WatchRequest;
import dev.paxoskv.etcd.WatchResponse;
import dev.paxoskv.node.platform.scope.Budget;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.admission.Rejections;
import dev.paxoskv.node.server.api.etcd.EventLoops.EventLoop;
import dev.paxoskv.node.server.replica.request.Limit;
import dev.paxoskv.node.server.service.RequestContext;
import dev.paxoskv.node.server.service.Subscription;
import dev.paxoskv.node.server.watch.KeyChange;
import dev.paxoskv.node.server.watch.Watcher;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.Set;

/**
 * A stream of etcd's service {@code Watch} with all its watchers. Runs on the event loop of the connection.
 *
 * <p>Responses to creations and cancellations keep their order, and overtake events. While the client does not read, events stay in the store, and further
 * requests are not read.
 */
final class WatchStream implements StreamObserver<WatchRequest>, Subscription.Client<WatchResponse> {
    private static final long NO_ID = -1;

    /** The maximum number of requests to process before the client reads the responses. */
    private static final int REQUESTS_AT_ONCE = 16;

    /** The approximate size of a part of a large revision. */
    private static final int FRAGMENT_BYTES = 2 << 20;

    private static final int MOST_ENDED = 128;

    private final ServerCallStreamObserver<WatchResponse> observer;
    private final Headers headers;
    private final EventLoop loop;
    private final Scope scope;
    private final RequestContext context;
    private final Budget count;
    private final int mostWatchers;
    private final Rejections rejections;
    private final Subscription<WatchResponse> subscription;
    private final Map<Long, Watcher> watchers = new HashMap<>();

    /** The watchers that want progress notifications, and whether they have had no events since the last one. */
    private final Map<Watcher, Boolean> quiet = new HashMap<>();

    /** The ids of the last watchers that the node has canceled. As in etcd, they stay in use until the client cancels too. */
    private final SequencedSet<Long> ended = new LinkedHashSet<>();

    /** The ids with a notification that is not sent yet. They get no further one, or these would pile up for a slow client. */
    private final Set<Long> notified = new HashSet<>();

    /** For each open progress request, the number of watchers that had been created before it. */
    private final Queue<Long> progressRequests = new ArrayDeque<>();

    /** A creation that waits for the current permissions, and the requests after it: at most {@link #REQUESTS_AT_ONCE}. */
    private final Queue<WatchRequest> waiting = new ArrayDeque<>();

    /** Counts the memory of the {@link #waiting} requests. */
    private final List<Scope> waitingMemory = new ArrayList<>(0);

    private long created;
    private long nextId;
    private int unanswered;
    private boolean halfClosed;
    private boolean sendsFragments;
    private boolean clientHasCanceled;

    /**
     * A stream that has just begun.
     *
     * @param count counts the watchers of the connection
     * @param mostWatchers the limit for that count
     */
    WatchStream(
            ServerCallStreamObserver<WatchResponse> observer,
            Calls calls,
            Scope scope,
            Budget count,
            int mostWatchers) {
        this.count = count;
        this.observer = observer;
        this.scope = scope;
        this.mostWatchers = mostWatchers;
        rejections = calls.services().rejections();
        headers = calls.headers();
        loop = calls.loops().current();
        context = EtcdApi.request().within(scope);
        subscription = calls.services().watching().open(context, loop::afterReading, this);
        observer.disableAutoRequest();
        observer.setOnReadyHandler(subscription::send);
        observer.setOnCancelHandler(scope::end);
        observer.request(REQUESTS_AT_ONCE);
    }

    @Override
    public void onNext(WatchRequest request) {
        if (scope.hasEnded()) {
            return;
        }
        unanswered++;
        waiting.add(request);
        if (waiting.size() == 1) {
            serveWaiting(0);
        }
        if (!waiting.isEmpty()) {
            countWaiting(request);
        }
    }

    private void countWaiting(WatchRequest request) {
        long filters = (long) Integer.BYTES * request.getCreateRequest().getFiltersCount();
        Scope counted = context.keepDecoded(request.getSerializedSize() + filters);
        if (counted == null) {
            waiting.clear();
            rejections.count(Limit.REQUEST_BYTES);
            fail(Limit.REQUEST_BYTES.rejection());
        } else {
            waitingMemory.add(counted);
        }
    }

    /**
     * Catches up before it denies a watcher, because another member may just have granted the permission, and clients do not
     * repeat a denied watch.
     *
     * @param caughtUp the number of waiting requests for which the node has done that
     */
    private void serveWaiting(int caughtUp) {
        try {
            for (int served = 0; !waiting.isEmpty() && !scope.hasEnded(); served++) {
                WatchRequest request = waiting.element();
                if (served >= caughtUp && isDenied(request)) {
                    int covered = waiting.size();
                    var _ = subscription.catchUp().thenRunAsync(() -> serveWaiting(covered), loop::afterReading);
                    return;
                }
                serve(request);
                waiting.remove();
            }
            waitingMemory.forEach(Scope::end);
            waitingMemory.clear();
        } catch (RuntimeException failure) {
            fail(failure);
        }
    }

    private boolean isDenied(WatchRequest request) {
        if (!request.hasCreateRequest()) {
            return false;
        }
        var keys = WatchMessages.request(request.getCreateRequest(), subscription.revision());
        return subscription.rejection(keys) == ErrorCode.PERMISSION_DENIED;
    }

    private void serve(WatchRequest request) {
        switch (request.getRequestUnionCase()) {
            case CREATE_REQUEST -> create(request.getCreateRequest());
            case CANCEL_REQUEST -> cancel(request.getCancelRequest().getWatchId());
            case PROGRESS_REQUEST -> report();
            case REQUESTUNION_NOT_SET -> answered();
        }
    }

    /** The client has no more requests, but its watchers continue. */
    @Override
    public void onCompleted() {
        halfClosed = true;
        completeIfDone();
    }

    /**
     * Ends a stream that can never carry a response again. jetcd leaves one behind for each watcher that it closes. It then
     * ignores an error, but after OK it would tell its listener of the end a second time.
     */
    private void completeIfDone() {
        if (!halfClosed || unanswered > 0 || !watchers.isEmpty() || !scope.end()) {
            return;
        }
        if (clientHasCanceled) {
            observer.onError(Status.CANCELLED
                    .withDescription("etcdserver: watch canceled")
                    .asRuntimeException());
        } else {
            observer.onCompleted();
        }
    }

    @Override
    public void onError(Throwable gone) {
        scope.end();
    }

    private void create(WatchCreateRequest create) {
        long present = subscription.revision();
        var request = WatchMessages.request(create, present);
        long wanted = create.getWatchId(); // 0 if the server chooses it
        ErrorCode rejection = subscription.rejection(request);
        if (rejection != null) {
            reject(present, rejected(request, rejection));
        } else if (create.getStartRevision() < 0) {
            reject(present, ErrorCode.COMPACTED.message());
        } else if (request.isEmpty()) {
            reject(present, "mvcc: watcher range is empty");
        } else if (wanted != 0 && isInUse(wanted)) {
            reject(present, "mvcc: duplicate watch ID provided on the WatchStream");
        } else if (count.used() >= mostWatchers || !scope.take(count, 1)) {
            rejections.count(Limit.WATCHERS);
            reject(present, "this connection has " + mostWatchers + " watchers, the limit; use more connections");
        } else {
            subscription.hurry();
            long id = wanted == 0 ? freeId() : wanted;
            subscription.add(response(present, id).setCreated(true).build());
            Watcher watcher = subscription.watch(request, id);
            watchers.put(id, watcher);
            created++;
            if (create.getProgressNotify()) {
                quiet.put(watcher, true);
            }
        }
    }

    /** Returns the reason for the client, and tells the audit log of a missing permission. */
    private String rejected(dev.paxoskv.node.server.watch.WatchRequest keys, ErrorCode rejection) {
        if (rejection == ErrorCode.PERMISSION_DENIED) {
            context.deniedWatch(keys, Status.Code.PERMISSION_DENIED.name());
        }
        return WatchMessages.reason(rejection);
    }

    private boolean isInUse(long id) {
        return watchers.containsKey(id) || ended.contains(id);
    }

    private long freeId() {
        while (isInUse(nextId)) {
            nextId++;
        }
        return nextId++;
    }

    private void reject(long present, String reason) {
        subscription.add(response(present, NO_ID)
                .setCreated(true)
                .setCanceled(true)
                .setCancelReason(reason)
                .build());
    }

    private void cancel(long id) {
        Watcher watcher = watchers.get(id);
        if (watcher != null) {
            clientHasCanceled = true;
            forget(watcher);
            subscription.cancel(watcher);
        } else if (!ended.remove(id)) {
            answered();
            return;
        }
        subscription.add(response(subscription.revision(), id).setCanceled(true).build());
    }

    private void forget(Watcher watcher) {
        watchers.remove(watcher.id());
        quiet.remove(watcher);
        notified.remove(watcher.id());
        scope.giveBack(count, 1);
    }

    private void report() {
        if (watchers.isEmpty() || !ended.isEmpty()) {
            answered();
        } else {
            progressRequests.add(created);
            subscription.report(List.copyOf(watchers.values()), NO_ID);
        }
    }

    /** Sends the revision of the store to the watchers that want it. Thread-safe. */
    void reportProgress() {
        loop.execute(this::reportToQuiet);
    }

    /** Sends nothing after a fragment, because the client would take the next response for the rest of the revision. */
    void sendResumePoints() {
        if (!sendsFragments) {
            subscription.sendResumePoints();
        }
    }

    private void reportToQuiet() {
        quiet.replaceAll((watcher, wasQuiet) -> {
            if (wasQuiet && notified.add(watcher.id())) {
                subscription.report(List.of(watcher), watcher.id());
            }
            return true;
        });
    }

    /** A request has its answer, or gets none: there may be another one. */
    private void answered() {
        unanswered--;
        completeIfDone();
        if (!scope.hasEnded()) {
            observer.request(1);
        }
    }

    @Override
    public boolean isReady() {
        return observer.isReady();
    }

    @Override
    public void message(WatchResponse answer) {
        observer.onNext(answer);
        answered();
    }

    @Override
    public void events(Watcher watcher, List<KeyChange> changes, long revision) {
        quiet.replace(watcher, false);
        WatchResponse.Builder response = response(revision, watcher.id());
        long bytes = 0;
        for (KeyChange change : changes) {
            Event event = WatchMessages.event(change, watcher.request().previous());
            if (watcher.request().fragments() && bytes > 0 && bytes + event.getSerializedSize() > FRAGMENT_BYTES) {
                observer.onNext(response.clone().setFragment(true).build());
                sendsFragments = true;
                response.clearEvents();
                bytes = 0;
            }
            response.addEvents(event);
            bytes += event.getSerializedSize();
        }
        observer.onNext(response.build());
        sendsFragments = false;
    }

    @Override
    public void part(Watcher watcher, List<KeyChange> changes, long revision, boolean last) {
        WatchResponse.Builder response = response(revision, watcher.id());
        for (KeyChange change : changes) {
            response.addEvents(WatchMessages.event(change, watcher.request().previous()));
        }
        sendsFragments = true;
        observer.onNext(response.setFragment(!last).build());
        sendsFragments = !last;
    }

    @Override
    public void progress(long id, long revision) {
        Long covered = id == NO_ID && !notified.contains(id) ? progressRequests.poll() : null;
        if (covered != null && covered < created) {
            report(); // the client would apply this answer to a newer watcher too, whose events may be missing
            return;
        }
        if (revision > 0) {
            observer.onNext(response(revision, id).build());
        }
        if (!notified.remove(id) && id == NO_ID) {
            answered();
        }
    }

    @Override
    public void canceled(Watcher watcher, long compactRevision, String reason) {
        long revision = compactRevision > 0 ? 0 : subscription.revision(); // as etcd does
        ErrorCode rejection = watcher.rejection();
        observer.onNext(response(revision, watcher.id())
                .setCanceled(true)
                .setCompactRevision(compactRevision)
                .setCancelReason(rejection == null ? reason : rejected(watcher.request(), rejection))
                .build());
        if (watcher.equals(watchers.get(watcher.id()))) {
            forget(watcher);
            ended.add(watcher.id());
            if (ended.size() > MOST_ENDED) {
                ended.removeFirst();
            }
            completeIfDone();
        }
    }

    @Override
    public void stopped() {
        fail(EtcdErrors.serverStopped());
    }

    private WatchResponse.Builder response(long revision, long id) {
        return WatchResponse.newBuilder().setHeader(headers.at(revision)).setWatchId(id);
    }

    private void fail(Throwable failure) {
        if (scope.end()) {
            observer.onError(EtcdErrors.logged(failure).asRuntimeException());
        }
    }
}
