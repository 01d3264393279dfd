package dev.paxoskv.node.server.service;

import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.StoreException;
import dev.paxoskv.node.server.service.lock.Claim;
import dev.paxoskv.node.server.service.lock.Queues;
import dev.paxoskv.node.server.watch.WatchRequest;
import dev.paxoskv.node.server.watch.Watches;
import dev.paxoskv.node.statemachine.Lease;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Reply.DeleteReply;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.command.Reply.TxnReply;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.time.Duration;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Locks and elections, which end with a lease. An election is a lock whose value names the leader. See {@link Queues}. */
public final class Locks {
    /** The TTL in seconds of a lease for clients without one; the same as etcd's. */
    private static final long DEFAULT_TTL = 60;

    private static final int KEYS_OF_LEASE = 1000;
    private static final int VALUE_BYTES = 1024;
    private static final int SHORT_KEY_BYTES = 1024;

    private final Access access;
    private final Leases leases;
    private final Queues queues;

    Locks(Access access, Leases leases, Watches watches) {
        this.access = access;
        this.leases = leases;
        queues = new Queues(access.node(), watches, access.reads());
    }

    /**
     * The result of a limited wait.
     *
     * @param foreignKey a key below the name of the lock that blocks it, and is no contender's
     */
    public record Attempt(Claim claim, boolean acquired, byte @Nullable [] foreignKey) {}

    /** The writes of a contender are not canceled with its request: it could not leave a place that it does not know. */
    private Queues queues(RequestContext request) {
        RequestContext own = request.uncancelable();
        return queues.of(
                operation -> access.propose(own, operation), () -> access.state(own, Consistency.LINEARIZABLE));
    }

    /**
     * Joins a queue and waits until the client is first. If the request is canceled, the client leaves the queue. Fails with a
     * {@code LostPlaceException} if its key is deleted before.
     *
     * @param lease 0 for a new one
     * @return the place, at a revision at which it was first
     */
    public CompletableFuture<AtRevision<Claim>> acquire(RequestContext request, byte[] name, long lease, byte[] value) {
        Queues own = queues(request);
        return join(request, own, name, lease, value).thenCompose(claim -> awaitWithoutValue(request, own, claim));
    }

    private CompletableFuture<Claim> join(RequestContext request, Queues own, byte[] name, long lease, byte[] value) {
        CompletableFuture<Long> id = lease == 0
                ? leases.grant(request.next(), 0, DEFAULT_TTL).thenApply(Leases.Granted::id)
                : CompletableFuture.completedFuture(lease);
        return id.thenCompose(known -> own.join(name, known, value));
    }

    /** The wait can be long, so a request whose value is garbage leaves its memory to others. */
    private static CompletableFuture<AtRevision<Claim>> awaitWithoutValue(
            RequestContext request, Queues own, Claim claim) {
        if (claim.key().length <= SHORT_KEY_BYTES) {
            request.releaseDecoded();
        }
        return awaitFirst(request, own, claim.withoutValue());
    }

    private static CompletableFuture<AtRevision<Claim>> awaitFirst(RequestContext request, Queues own, Claim claim) {
        return turn(request, own, claim).handle((revision, failure) -> {
            // an earlier call of the lease may have won this place
            if (revision != null && (claim.found() != null || !request.isCanceled())) {
                own.grant(claim);
                return new AtRevision<>(revision, claim);
            }
            var _ = own.leave(claim);
            throw new CompletionException(failure == null ? new CancellationException() : failure);
        });
    }

    private static CompletableFuture<Long> turn(RequestContext request, Queues own, Claim claim) {
        if (claim.isFirst()) {
            return CompletableFuture.completedFuture(claim.revision());
        }
        request.waitsOnPurpose();
        return request.await(own.awaitTurn(claim));
    }

    /** Joins a queue and waits for a limited time. The lease keeps its place afterwards. */
    public CompletableFuture<Attempt> tryAcquire(
            RequestContext request, byte[] name, long lease, byte[] value, Duration wait) {
        Queues own = queues(request);
        CompletableFuture<Claim> place =
                isKnown(Queues.key(name, lease)) ? own.poll(name, lease, value) : own.joinLazily(name, lease, value);
        return place.thenApply(Claim::withoutValue)
                .thenCompose(claim -> isFirst(request, own, claim, wait)
                        .thenCompose(first -> first ? won(own, claim) : blocked(request, name, claim)));
    }

    /** A hint from the index in memory, so that a new contender does not wait for a read. */
    private boolean isKnown(byte[] key) {
        ReadView view = access.node().applied();
        try {
            return view != null && view.count(key, Keys.successor(key)) > 0;
        } catch (ReadView.ExpiredException | DamagedStateException _) {
            return false;
        }
    }

    /** A place that was first when the call joined is already protected. */
    private static CompletableFuture<Attempt> won(Queues own, Claim claim) {
        return (claim.isFirst() ? CompletableFuture.completedFuture(claim) : own.protect(claim)).thenApply(owned -> {
            own.grant(owned);
            return new Attempt(owned, true, null);
        });
    }

    private static CompletableFuture<Boolean> isFirst(RequestContext request, Queues own, Claim claim, Duration wait) {
        if (claim.isFirst() || wait.isZero()) {
            return CompletableFuture.completedFuture(claim.isFirst());
        }
        CompletableFuture<Long> turn = turn(request, own, claim);
        return turn.copy()
                .completeOnTimeout(0L, wait.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(revision -> {
                    turn.cancel(false);
                    return revision != 0;
                });
    }

    /** Finds what blocks the lock now, or else what blocked it when the call began. */
    private CompletableFuture<Attempt> blocked(RequestContext request, byte[] name, Claim claim) {
        return access.readLong(
                        request.about(Queues.prefix(name)),
                        Consistency.STALE,
                        view -> Optional.ofNullable(Queues.owner(view, name)))
                .exceptionally(_ -> Optional.ofNullable(claim.owner()))
                .thenApply(owner -> new Attempt(
                        claim,
                        false,
                        owner.filter(entry -> !Queues.isContender(name, entry))
                                .map(KeyValue::key)
                                .orElse(null)));
    }

    /** Like {@link #acquire}. A lease that takes part already gets the new value; empty if it lost its place meanwhile. */
    public CompletableFuture<Optional<Claim>> campaign(RequestContext request, byte[] name, long lease, byte[] value) {
        Queues own = queues(request);
        return join(request, own, name, lease, value).thenCompose(joined -> {
            KeyValue found = joined.found();
            if (found == null || Arrays.equals(found.value(), value)) {
                return awaitWithoutValue(request, own, joined).thenApply(won -> Optional.of(won.value()));
            }
            Claim claim = joined.withoutValue();
            return awaitFirst(request, own, claim)
                    .thenCompose(_ -> proclaim(request, claim.key(), claim.createRevision(), claim.lease(), value))
                    .thenApply(reply -> Optional.of(claim).filter(_ -> reply.succeeded()));
        });
    }

    /** Changes the value of a contender's key if it was created at this revision. */
    public CompletableFuture<TxnReply> proclaim(
            RequestContext request, byte[] key, long createRevision, long lease, byte[] value) {
        return queues(request).update(key, createRevision, lease, value);
    }

    /** Deletes a contender's key if it was created at this revision. */
    public CompletableFuture<TxnReply> resign(RequestContext request, byte[] key, long createRevision) {
        return queues(request).leave(key, createRevision);
    }

    /** Releases a lock, or leaves its queue. */
    public CompletableFuture<DeleteReply> release(RequestContext request, byte[] name, long lease) {
        return release(request, Queues.key(name, lease));
    }

    /** The same for a client that knows its key. */
    public CompletableFuture<DeleteReply> release(RequestContext request, byte[] key) {
        return access.write(request, DeleteRange.of(key), DeleteReply.class);
    }

    /** Finds the owner of a lock, or the leader. */
    public CompletableFuture<AtRevision<Optional<KeyValue>>> owner(RequestContext request, byte[] name) {
        return access.readLong(
                request.about(Queues.prefix(name)),
                Consistency.LINEARIZABLE,
                view -> new AtRevision<>(view.revision(), Optional.ofNullable(Queues.owner(view, name))));
    }

    /** The request to watch all contenders from a revision on. */
    public static WatchRequest contenders(byte[] name, long fromRevision) {
        byte[] prefix = Queues.prefix(name);
        return WatchRequest.ofKey(prefix, fromRevision).withRangeEnd(Keys.prefixEnd(prefix));
    }

    /** A lock, and the number of its owner and waiters. */
    public record Lock(byte[] name, int contenders) {}

    /** A place in a queue, with its value unless that is large. A key without a lease is no contender's, and blocks the lock too. */
    public record Waiter(byte[] key, long createRevision, byte[] value, Leases.@Nullable Held lease) {}

    /** The start of a queue, the owner first, and its length. */
    public record Line(long revision, long count, List<Waiter> waiters) {}

    /** Lists the readable locks and elections by name. The store has no list of them: their keys end with the id of their lease. */
    public CompletableFuture<Some<Lock>> list(RequestContext request, int limit) {
        return access.readLong(request, Consistency.LINEARIZABLE, view -> {
            view.authorization().requireLogin();
            FirstLocks first = new FirstLocks(limit);
            Iterator<Lease> all = view.leases().all().iterator();
            boolean skipped = false;
            for (int examined = 0; all.hasNext() && examined < Leases.MAX_EXAMINED; examined++) {
                Lease lease = all.next();
                int keys = lease.keyCount();
                examined += Math.min(keys, KEYS_OF_LEASE);
                skipped |= keys > KEYS_OF_LEASE;
                lockNames(view, lease).forEach(first::addContender);
            }
            return new Some<>(view.revision(), first.locks(), skipped || all.hasNext() || first.omitsSome());
        });
    }

    private static Stream<byte[]> lockNames(ReadView view, Lease lease) {
        byte[] end = Queues.key(new byte[0], lease.id());
        return lease.streamKeys()
                .limit(KEYS_OF_LEASE)
                .filter(key -> key.length >= end.length
                        && Arrays.equals(key, key.length - end.length, key.length, end, 0, end.length))
                .filter(key -> view.authorization().checkRead(key, Keys.successor(key)) == null)
                .map(key -> Arrays.copyOf(key, key.length - end.length));
    }

    /** Reads the queue of a lock. Needs the right to read all of it. */
    public CompletableFuture<Line> queue(RequestContext request, byte[] name, int limit) {
        Range oldest = Queues.oldest(Queues.prefix(name)).withKeysOnly().withLimit(limit);
        return access.readLong(request.about(oldest.key()), Consistency.LINEARIZABLE, view -> {
            try (ReadView.Hold _ = view.hold()) {
                RangeReply reply = StoreException.unlessFailed(view.range(oldest), RangeReply.class);
                List<KeyValue> shown = Some.fitting(reply.kvs().iterator(), limit, entry -> entry.key().length);
                return new Line(
                        view.revision(),
                        reply.count(),
                        shown.stream().map(entry -> waiter(view, entry)).toList());
            }
        });
    }

    private Waiter waiter(ReadView view, KeyValue entry) {
        VersionCursor at = view.cursor(entry.key(), Keys.successor(entry.key()));
        byte[] value = at.next() && at.info().valueBytes() <= VALUE_BYTES
                ? at.version().value()
                : new byte[0];
        Lease lease = view.leases().find(entry.lease());
        return new Waiter(entry.key(), entry.createRevision(), value, lease == null ? null : leases.held(lease));
    }
}
