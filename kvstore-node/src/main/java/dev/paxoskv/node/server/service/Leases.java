package dev.paxoskv.node.server.service;

import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.lease.LeaseKeeper;
import dev.paxoskv.node.server.replica.request.StoreException;
import dev.paxoskv.node.statemachine.Lease;
import dev.paxoskv.node.statemachine.LeaseTable;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.KeepLeases;
import dev.paxoskv.node.statemachine.command.Operation.RevokeLease;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.LeaseReply;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Leases: the keys of a lease are deleted when its clients stop renewing it. */
public final class Leases {
    /** The limit for the leases and their keys that a list looks at. */
    static final int MAX_EXAMINED = 100_000;

    private final Access access;
    private final LeaseKeeper keeper;

    Leases(Access access, LeaseKeeper keeper) {
        this.access = access;
        this.keeper = keeper;
    }

    /** A new lease, and its TTL in seconds. */
    public record Granted(long id, long ttl, long revision) {}

    /** A lease with its TTL and its remaining time in seconds, and its keys if they were requested. */
    public record Details(long ttl, long remaining, List<byte[]> keys) {}

    /** Grants a lease. For the id 0, it chooses one. */
    public CompletableFuture<Granted> grant(RequestContext request, long wantedId, long ttl) {
        long id = wantedId == 0 ? ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE) : wantedId;
        return access.write(request, new GrantLease(id, ttl), LeaseReply.class)
                .thenApply(reply -> new Granted(id, reply.ttls().getFirst(), reply.revision()));
    }

    /** Revokes a lease and deletes its keys. Completes with the revision of the store. */
    public CompletableFuture<Long> revoke(RequestContext request, long id) {
        return access.write(request, new RevokeLease(id), Reply.class).thenApply(Reply::revision);
    }

    /** Renews a lease. Completes with its whole life in seconds, or 0 if it does not exist. */
    public CompletableFuture<Long> renew(RequestContext request, long id) {
        if (!access.node().auth().isEnabled()) {
            return renewOnceLive(request, id);
        }
        return access.state(request, Consistency.STALE).thenCompose(view -> {
            view.authorization().require(new KeepLeases(List.of(id)));
            return renewOnceLive(request, id);
        });
    }

    /** Until the cluster is live, etcd owns the leases: after an abort, it would know nothing of a renewal that was confirmed here. */
    private CompletableFuture<Long> renewOnceLive(RequestContext request, long id) {
        ReadView state = access.node().applied();
        if (state != null && state.follow().isLive()) {
            return keeper.renew(id);
        }
        return access.node()
                .read(Consistency.LINEARIZABLE)
                .thenComposeAsync(_ -> access.awaitLive(request), request.thread())
                .thenCompose(_ -> keeper.renew(id));
    }

    /** Looks up a lease. Its keys need the right to read them. */
    public CompletableFuture<AtRevision<Optional<Details>>> find(RequestContext request, long id, boolean withKeys) {
        if (withKeys) {
            return access.readReserving(
                    request, Consistency.LINEARIZABLE, (view, reserve) -> findWithKeys(view, id, reserve));
        }
        return access.read(request, Consistency.LINEARIZABLE, view -> {
            view.authorization().requireLogin();
            Optional<Lease> found = Optional.ofNullable(view.leases().find(id));
            return new AtRevision<>(view.revision(), found.map(lease -> details(lease, List.of())));
        });
    }

    private Optional<AtRevision<Optional<Details>>> findWithKeys(ReadView view, long id, LongPredicate reserve) {
        view.authorization().requireLogin();
        return view.leases().read((rows, revision) -> {
            Optional<Lease> found = Optional.ofNullable(rows.find(id));
            return reserve.test(found.map(lease -> bytesOfKeys(view, lease)).orElse(0L))
                    ? Optional.of(new AtRevision<>(revision, found.map(lease -> details(lease, lease.keys()))))
                    : Optional.empty();
        });
    }

    /** Fails if the client may not read the keys, or if they are too large. */
    private static long bytesOfKeys(ReadView view, Lease lease) {
        view.authorization().requireRead(lease);
        return view.bytesToListKeys(lease)
                .orElseThrow(() -> new StoreException(ErrorCode.REPLY_TOO_LARGE, view.revision()));
    }

    private Details details(Lease lease, List<byte[]> keys) {
        return new Details(lease.ttl(), keeper.remaining(lease), keys);
    }

    /** Lists the ids of all leases, ordered by expiration. Needs the right to read the keys of all. */
    public CompletableFuture<AtRevision<List<Long>>> list(RequestContext request) {
        return access.readReserving(request, Consistency.LINEARIZABLE, Leases::list);
    }

    private static Optional<AtRevision<List<Long>>> list(ReadView view, LongPredicate reserve) {
        return view.leases().read((rows, revision) -> {
            Collection<Lease> all = rows.all();
            view.authorization().requireRead(all);
            if (!reserve.test((long) LeaseTable.COPIES_BYTES * all.size())) {
                return Optional.empty();
            }
            long time = view.leases().time();
            Comparator<Lease> byRemaining = Comparator.comparingLong(lease -> lease.remaining(time));
            List<Long> ids = all.stream()
                    .sorted(byRemaining.thenComparingLong(Lease::renewal))
                    .map(Lease::id)
                    .toList();
            return Optional.of(new AtRevision<>(revision, ids));
        });
    }

    /** A lease with its TTL and its remaining time in seconds. */
    public record Held(long id, long ttl, long remaining, int keys, byte @Nullable [] firstKey) {}

    /** Lists leases by id. Only an administrator sees those without keys, because their id is enough to revoke them. */
    public CompletableFuture<Some<Held>> inUse(RequestContext request, int limit) {
        return access.readLong(request, Consistency.LINEARIZABLE, view -> {
            view.authorization().requireLogin();
            boolean isAdministrator = view.authorization().isAdministrator();
            Collection<Lease> all = view.leases().all();
            Iterator<Held> found = all.stream()
                    .limit(MAX_EXAMINED)
                    .filter(lease -> lease.keyCount() > 0 || isAdministrator)
                    .filter(view.authorization()::readsKeysOf)
                    .map(this::held)
                    .iterator();
            List<Held> shown = Some.fitting(found, limit, held -> held.firstKey() == null ? 0 : held.firstKey().length);
            return new Some<>(view.revision(), shown, found.hasNext() || all.size() > MAX_EXAMINED);
        });
    }

    Held held(Lease lease) {
        return new Held(
                lease.id(),
                lease.ttl(),
                keeper.remaining(lease),
                lease.keyCount(),
                lease.streamKeys().findFirst().orElse(null));
    }
}
