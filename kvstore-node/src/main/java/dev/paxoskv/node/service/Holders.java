package dev.paxoskv.node.service;

import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.replica.lease.LeaseKeeper;
import dev.paxoskv.node.service.lock.Queues;
import dev.paxoskv.node.service.lock.StoreException;
import dev.paxoskv.node.statemachine.Lease;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows who holds leases and locks, and who waits. Leaves out what the client may not read. */
public final class Holders {
    /** The limit for the leases and their keys that a list looks at. */
    private static final int MAX_EXAMINED = 100_000;

    private static final int KEYS_OF_LEASE = 1000;
    private static final int VALUE_BYTES = 1024;
    private static final int ENOUGH_BYTES = 1 << 20;

    private final Access access;
    private final LeaseKeeper keeper;

    Holders(Access access, LeaseKeeper keeper) {
        this.access = access;
        this.keeper = keeper;
    }

    /** The start of a list, and whether there may be more. */
    public record Some<T>(long revision, List<T> items, boolean more) {}

    /** A lease with its TTL and its remaining time in seconds. */
    public record Held(long id, long ttl, long remaining, int keys, byte @Nullable [] firstKey) {}

    /** A lock, and the number of its owner and waiters. */
    public record Lock(byte[] name, int contenders) {}

    /** A place in a queue, with its value unless that is large. A key without a lease is no contender's, and blocks the lock too. */
    public record Waiter(
            byte[] key,
            long createRevision,
            byte[] value,
            @Nullable Held lease) {}

    /** The start of a queue, the owner first, and its length. */
    public record Line(long revision, long count, List<Waiter> waiters) {}

    /** Lists leases by id. Only an administrator sees those without keys, because their id is enough to revoke them. */
    public CompletableFuture<Some<Held>> leases(RequestContext request, int limit) {
        return access.readLong(request, Consistency.LINEARIZABLE, view -> {
            view.authorization().requireLogin();
            boolean isAdministrator = view.authorization().isAdministrator();
            Collection<Lease> all = view.leases().all();
            List<Held> found = all.stream()
                    .limit(MAX_EXAMINED)
                    .filter(lease -> lease.keyCount() > 0 || isAdministrator)
                    .filter(view.authorization()::readsKeysOf)
                    .limit(limit + 1L)
                    .map(this::held)
                    .toList();
            List<Held> shown = fitting(found, limit, held -> held.firstKey() == null ? 0 : held.firstKey().length);
            return new Some<>(view.revision(), shown, shown.size() < found.size() || all.size() > MAX_EXAMINED);
        });
    }

    private Held held(Lease lease) {
        List<byte[]> first = lease.firstKeys(1);
        return new Held(
                lease.id(),
                lease.ttl(),
                keeper.remaining(lease),
                lease.keyCount(),
                first.isEmpty() ? null : first.getFirst());
    }

    /** Lists locks and elections by name. The store has no list of them: their keys end with the id of their lease. */
    public CompletableFuture<Some<Lock>> locks(RequestContext request, int limit) {
        return access.readLong(request, Consistency.LINEARIZABLE, view -> {
            view.authorization().requireLogin();
            Map<byte[], Integer> contenders = new TreeMap<>(Keys.ORDER);
            Iterator<Lease> leases = view.leases().all().iterator();
            boolean skipped = false;
            for (int examined = 0; leases.hasNext() && examined < MAX_EXAMINED; examined++) {
                Lease lease = leases.next();
                List<byte[]> keys = lease.firstKeys(KEYS_OF_LEASE);
                examined += keys.size();
                skipped |= lease.keyCount() > KEYS_OF_LEASE;
                lockNames(view, lease.id(), keys).forEach(name -> contenders.merge(name, 1, Integer::sum));
            }
            List<Lock> found = contenders.entrySet().stream()
                    .map(lock -> new Lock(lock.getKey(), lock.getValue()))
                    .toList();
            List<Lock> shown = fitting(found, limit, lock -> lock.name().length);
            return new Some<>(view.revision(), shown, skipped || leases.hasNext() || shown.size() < found.size());
        });
    }

    private static Stream<byte[]> lockNames(ReadView view, long lease, List<byte[]> keys) {
        byte[] end = Queues.key(new byte[0], lease);
        return keys.stream()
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
                List<KeyValue> shown = fitting(reply.kvs(), limit, entry -> entry.key().length);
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
        return new Waiter(entry.key(), entry.createRevision(), value, lease == null ? null : held(lease));
    }

    /** The start of a list that fits into an answer. */
    private static <T> List<T> fitting(List<T> all, int limit, ToIntFunction<T> size) {
        int count = 0;
        for (int bytes = 0; count < Math.min(limit, all.size()) && bytes < ENOUGH_BYTES; count++) {
            bytes += size.applyAsInt(all.get(count));
        }
        return all.subList(0, count);
    }
}
