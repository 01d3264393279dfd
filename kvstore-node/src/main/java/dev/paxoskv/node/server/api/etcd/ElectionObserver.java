package dev.paxoskv.node.server.api.etcd;

import dev.paxoskv.etcd.LeaderResponse;
import dev.paxoskv.node.server.api.etcd.EventLoops.EventLoop;
import dev.paxoskv.node.server.service.AtRevision;
import dev.paxoskv.node.server.service.Locks;
import dev.paxoskv.node.server.service.RequestContext;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.Subscription;
import dev.paxoskv.node.server.watch.KeyChange;
import dev.paxoskv.node.server.watch.Watcher;
import dev.paxoskv.node.statemachine.command.KeyValue;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Sends the leader of an election to a client. After each change it reads the current leader, so a slow client misses
 * values, but never the latest one. Runs on the event loop of the client's connection.
 */
final class ElectionObserver implements Subscription.Client<Void> {
    private final RequestContext request = EtcdApi.request();
    private final Services services;
    private final byte[] name;
    private final ServerCallStreamObserver<LeaderResponse> client;
    private final BiFunction<KeyValue, Long, LeaderResponse> message;
    private final EventLoop loop;
    private final Subscription<Void> changes;
    private boolean watching;
    private long shown;
    private boolean reading;
    private boolean changed = true;
    private boolean ended;

    ElectionObserver(
            Calls calls,
            byte[] name,
            ServerCallStreamObserver<LeaderResponse> client,
            BiFunction<KeyValue, Long, LeaderResponse> message) {
        this.name = name;
        this.client = client;
        this.message = message;
        services = calls.services();
        loop = calls.loops().current();
        changes = services.watching().open(request, loop::afterReading, this);
    }

    void start() {
        client.setOnReadyHandler(this::look);
        client.setOnCancelHandler(this::end);
        look();
    }

    private void look() {
        if (!ended && !reading && changed && client.isReady()) {
            reading = true;
            changed = false;
            var _ = EtcdErrors.ofLock(services.locks().owner(request, name))
                    .thenAcceptAsync(this::show, loop)
                    .exceptionallyAsync(
                            failure -> {
                                fail(failure);
                                return null;
                            },
                            loop);
        }
    }

    private void show(AtRevision<Optional<KeyValue>> found) {
        reading = false;
        if (ended) {
            return;
        }
        if (!watching) {
            watching = true;
            var _ = changes.watch(Locks.contenders(name, found.revision() + 1), 0);
        }
        found.value().filter(leader -> leader.modRevision() != shown).ifPresent(leader -> {
            shown = leader.modRevision();
            client.onNext(message.apply(leader, found.revision()));
        });
        look();
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void events(Watcher watcher, List<KeyChange> events, long revision) {
        changed = true;
        look();
    }

    @Override
    public void part(Watcher watcher, List<KeyChange> events, long revision, boolean last) {
        events(watcher, events, revision);
    }

    @Override
    public void canceled(Watcher watcher, long compactRevision, String reason) {
        changes.cancel(watcher);
        watching = false;
        // without the permission, the next read fails
        if (compactRevision == 0 && watcher.rejection() == null) {
            stopped();
        }
        events(watcher, List.of(), 0);
    }

    @Override
    public void stopped() {
        fail(EtcdErrors.serverStopped());
    }

    private void fail(Throwable failure) {
        if (!ended) {
            end();
            client.onError(EtcdErrors.logged(failure).asRuntimeException());
        }
    }

    private void end() {
        ended = true;
        changes.close();
    }
}
