package dev.paxoskv.node.api.etcd;

import dev.paxoskv.etcd.LeaderResponse;
import dev.paxoskv.node.api.etcd.EventLoops.EventLoop;
import dev.paxoskv.node.api.lock.Queues;
import dev.paxoskv.node.replica.KeyValueService;
import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.replica.request.RequestException;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.watch.Item;
import dev.paxoskv.node.watch.Outbox;
import dev.paxoskv.node.watch.WatchRequest;
import dev.paxoskv.node.watch.Watcher;
import dev.paxoskv.node.watch.Watches;
import io.grpc.stub.ServerCallStreamObserver;
import org.jspecify.annotations.Nullable;

/**
 * Sends the leader of an election to a client. After each change it reads the current leader, so a slow client misses
 * values, but never the latest one.
 *
 * <p>Everything except the reads runs on the event loop of the client's connection.
 */
final class ElectionObserver {
    private final KeyValueService service;
    private final Watches watches;
    private final LargeReads largeReads;
    private final byte[] name;
    private final ServerCallStreamObserver<LeaderResponse> client;
    private final Message message;
    private final EventLoop loop;
    private final Outbox<Void> outbox;
    private @Nullable Watcher watcher;
    private long shown;
    private boolean reading;
    private boolean changed = true;
    private boolean ended;

    /** Creates the message about a leader. */
    interface Message {
        LeaderResponse of(KeyValue leader, long revision);
    }

    ElectionObserver(
            KeyValueService service,
            Watches watches,
            LargeReads largeReads,
            byte[] name,
            ServerCallStreamObserver<LeaderResponse> client,
            Message message,
            EventLoop loop) {
        this.service = service;
        this.watches = watches;
        this.largeReads = largeReads;
        this.name = name;
        this.client = client;
        this.message = message;
        this.loop = loop;
        outbox = watches.open(() -> loop.afterReading(this::drain));
    }

    void start() {
        client.setOnReadyHandler(this::look);
        client.setOnCancelHandler(this::end);
        look();
    }

    private void look() {
        if (ended || reading || !changed || !client.isReady()) {
            return;
        }
        reading = true;
        changed = false;
        var _ = service.read(Consistency.LINEARIZABLE).whenComplete((view, failure) -> {
            if (view == null) {
                fail(failure);
            } else {
                largeReads.run(() -> read(view), this::fail);
            }
        });
    }

    private void read(ReadView view) {
        try {
            KeyValue leader = Queues.owner(view, name);
            loop.execute(() -> show(leader, view.revision()));
        } catch (RuntimeException failure) {
            fail(failure);
        }
    }

    private void show(@Nullable KeyValue leader, long revision) {
        reading = false;
        if (ended) {
            return;
        }
        if (watcher == null) {
            watch(revision + 1);
        }
        if (leader != null && leader.modRevision() != shown) {
            shown = leader.modRevision();
            client.onNext(message.of(leader, revision));
        }
        look();
    }

    private void watch(long fromRevision) {
        byte[] prefix = Queues.prefix(name);
        WatchRequest all = WatchRequest.ofKey(prefix, fromRevision).withRangeEnd(Keys.prefixEnd(prefix));
        watcher = watches.watch(all, outbox, 0);
    }

    private void drain() {
        for (Item<Void> item = outbox.take(); item != null; item = outbox.take()) {
            switch (item) {
                case Item.Events<Void> _, Item.Large<Void> _ -> changed = true;
                case Item.Canceled<Void> canceled -> {
                    changed = true;
                    watcher = null;
                    // without the permission, the next read fails
                    if (canceled.compactRevision() == 0 && canceled.watcher().rejection() == null) {
                        stopped(canceled.reason());
                    }
                }
                case Item.End<Void> _ -> stopped("this node is not serving watchers");
                case Item.Progress<Void> _, Item.Message<Void> _ -> {}
            }
        }
        look();
    }

    private void stopped(String reason) {
        fail(new RequestException(RequestException.Kind.NOT_SERVING, reason));
    }

    private void fail(@Nullable Throwable failure) {
        loop.execute(() -> {
            if (!ended) {
                end();
                client.onError(EtcdErrors.statusOf(failure == null ? new IllegalStateException() : failure)
                        .asRuntimeException());
            }
        });
    }

    private void end() {
        ended = true;
        if (watcher != null) {
            watches.cancel(watcher);
        }
        watches.close(outbox);
    }
}
