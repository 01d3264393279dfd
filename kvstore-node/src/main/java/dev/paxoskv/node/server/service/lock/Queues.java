package dev.paxoskv.node.server.service.lock;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.StoreException;
import dev.paxoskv.node.server.watch.Watches;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.SortOrder;
import dev.paxoskv.node.statemachine.command.Operation.SortTarget;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.command.Reply.TxnReply;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Queues for locks and elections. Each contender has a key under the name of the queue, attached to its lease. The oldest key
 * owns the lock, or leads. The client libraries of etcd use the same keys, so their locks and these exclude each other.
 *
 * <p>The calls of one lease share a place, and a node can notice that a call was canceled long after the client has repeated it
 * at another node. The canceled call must not delete a key with which the other call owns the lock. Therefore a repeated call
 * writes the key again, and a call only {@linkplain #leave(Claim) leaves} if the key is unchanged. A call that never
 * leaves, such as a poll over REST, {@linkplain #protect writes} only before it answers as the owner.
 *
 * <p>Any thread may call; no call blocks.
 */
public final class Queues {
    private final Function<Operation, CompletableFuture<Reply>> writer;
    private final Supplier<CompletableFuture<ReadView>> state;
    private final Watches watches;
    private final Executor readers;
    private final Grants grants;

    /**
     * Creates queues in a store.
     *
     * @param service the store
     * @param watches its watchers
     * @param readers runs reads of whole queues; a read that it rejects is repeated later
     */
    public Queues(ReplicatedStore service, Watches watches, Executor readers) {
        this(service::write, () -> service.read(Consistency.LINEARIZABLE), watches, readers, new Grants());
    }

    private Queues(
            Function<Operation, CompletableFuture<Reply>> writer,
            Supplier<CompletableFuture<ReadView>> state,
            Watches watches,
            Executor readers,
            Grants grants) {
        this.grants = grants;
        this.writer = writer;
        this.state = state;
        this.watches = watches;
        this.readers = readers;
    }

    /** The same queues with the writes and the linearizable reads of a client. */
    public Queues of(
            Function<Operation, CompletableFuture<Reply>> writer, Supplier<CompletableFuture<ReadView>> state) {
        return new Queues(writer, state, watches, readers, grants);
    }

    /**
     * Takes the last place of a queue, or returns the place that the lease already has.
     *
     * @param name the name of the lock or election
     * @param lease the lease of the contender
     * @param value the value of its key
     */
    public CompletableFuture<Claim> join(byte[] name, long lease, byte[] value) {
        return enter(name, lease, value).thenCompose(claim -> protectOrJoin(claim, name, value));
    }

    /** The same, but it does not write a key that exists and is not first. {@link #protect} that when its turn comes. */
    public CompletableFuture<Claim> joinLazily(byte[] name, long lease, byte[] value) {
        return enter(name, lease, value)
                .thenCompose(claim ->
                        claim.isFirst() ? protectOrJoin(claim, name, value) : CompletableFuture.completedFuture(claim));
    }

    /** Like {@link #joinLazily}, but a lease that already waits adds nothing to the log, unless the readers are overloaded. */
    public CompletableFuture<Claim> poll(byte[] name, long lease, byte[] value) {
        return state.get()
                .thenApplyAsync(view -> waiting(view, name, lease), readers)
                .exceptionallyCompose(failure -> Contender.isOverload(failure.getCause())
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(failure))
                .thenCompose(found ->
                        found.map(CompletableFuture::completedFuture).orElseGet(() -> joinLazily(name, lease, value)));
    }

    private CompletableFuture<Claim> enter(byte[] name, long lease, byte[] value) {
        return writer.apply(joining(name, lease, value))
                .thenApply(reply -> claim(prefix(name), key(name, lease), lease, done(reply)));
    }

    private static Txn joining(byte[] name, long lease, byte[] value) {
        byte[] key = key(name, lease);
        Range owner = oldest(prefix(name)).withKeysOnly(); // the values of all contenders would count for the reply
        return new Txn(
                List.of(Compare.number(key, Compare.Target.CREATE_REVISION, Compare.Result.EQUAL, 0)),
                List.of(new Put(key, value, lease, false, false, false), owner),
                List.of(Range.of(key), owner));
    }

    /** Reads the place of a lease that waits behind another key. It needs the same permissions as joining. */
    public static Optional<Claim> waiting(ReadView view, byte[] name, long lease) {
        view.authorization().require(joining(name, lease, new byte[0]));
        return Optional.ofNullable(view.get(key(name, lease)))
                .map(own -> new Claim(
                        prefix(name),
                        own.key(),
                        lease,
                        own.createRevision(),
                        own.modRevision(),
                        view.revision(),
                        owner(view, name),
                        own))
                .filter(claim -> !claim.isFirst());
    }

    /** Protects a place from earlier calls of its lease. Fails with {@link LostPlaceException} if its key was deleted. */
    public CompletableFuture<Claim> protect(Claim claim) {
        return rewrite(claim, () -> CompletableFuture.failedFuture(new LostPlaceException()));
    }

    /** Protects a place from earlier calls of its lease, or joins again if one of them has just left. */
    private CompletableFuture<Claim> protectOrJoin(Claim claim, byte[] name, byte[] value) {
        return rewrite(claim, () -> join(name, claim.lease(), value));
    }

    private CompletableFuture<Claim> rewrite(Claim claim, Supplier<CompletableFuture<Claim>> ifDeleted) {
        if (claim.found() == null || grants.contains(claim)) {
            return CompletableFuture.completedFuture(claim);
        }
        Put unchanged = new Put(claim.key(), new byte[0], 0, false, true, true);
        return ifOwned(claim.key(), claim.createRevision(), unchanged)
                .thenCompose(reply -> reply.succeeded()
                        ? CompletableFuture.completedFuture(claim.rewrittenAt(reply.revision()))
                        : ifDeleted.get());
    }

    /**
     * Records that a call answers its client as the owner, and will not leave. No other call can delete the key from then on,
     * so a later call at this node need not write it again. Like in etcd, that call creates no revision.
     */
    public void grant(Claim claim) {
        grants.add(claim);
    }

    private static Claim claim(byte[] prefix, byte[] key, long lease, TxnReply reply) {
        KeyValue found = reply.succeeded() ? null : first(reply.responses().getFirst());
        long created = found == null ? reply.revision() : found.createRevision();
        return new Claim(
                prefix,
                key,
                lease,
                created,
                found == null ? created : found.modRevision(),
                reply.revision(),
                first(reply.responses().getLast()),
                found);
    }

    /**
     * Waits until a contender is first. Completes with a revision at which it was first. Fails with
     * {@link LostPlaceException} if its key is deleted before. If the client stops waiting, cancel the future and
     * {@link #leave} the queue.
     */
    public CompletableFuture<Long> awaitTurn(Claim claim) {
        return new Contender(state, watches, readers, claim).start();
    }

    /**
     * Gives up a place, unless a later call of the lease has taken it over. A repeated call also keeps a place that is first,
     * because an earlier call may have won it.
     */
    public CompletableFuture<TxnReply> leave(Claim claim) {
        Compare unchanged =
                Compare.number(claim.key(), Compare.Target.MOD_REVISION, Compare.Result.EQUAL, claim.modRevision());
        TxnOperation delete = DeleteRange.of(claim.key());
        if (claim.found() != null) {
            Compare isFirst = Compare.number(
                            claim.prefix(),
                            Compare.Target.CREATE_REVISION,
                            Compare.Result.GREATER,
                            claim.createRevision() - 1)
                    .withRangeEnd(Keys.prefixEnd(claim.prefix()));
            delete = new Txn(List.of(isFirst), List.of(), List.of(delete));
        }
        return writer.apply(new Txn(List.of(unchanged), List.of(delete), List.of()))
                .thenApply(Queues::done);
    }

    /** Deletes a key if it was created at this revision. */
    public CompletableFuture<TxnReply> leave(byte[] key, long createRevision) {
        return ifOwned(key, createRevision, DeleteRange.of(key));
    }

    /** Changes the value of a key if it was created at this revision. */
    public CompletableFuture<TxnReply> update(byte[] key, long createRevision, long lease, byte[] value) {
        return ifOwned(key, createRevision, new Put(key, value, lease, false, false, false));
    }

    private CompletableFuture<TxnReply> ifOwned(byte[] key, long createRevision, TxnOperation operation) {
        Compare owned = Compare.number(key, Compare.Target.CREATE_REVISION, Compare.Result.EQUAL, createRevision);
        return writer.apply(new Txn(List.of(owned), List.of(operation), List.of()))
                .thenApply(Queues::done);
    }

    /** Returns the oldest key of a queue in a view: the owner of the lock, or the leader; null if the queue is empty. */
    public static @Nullable KeyValue owner(ReadView view, byte[] name) {
        return first(view.page(oldest(prefix(name))));
    }

    /** The read of the oldest key of a queue. */
    public static Range oldest(byte[] prefix) {
        return Range.of(prefix, Keys.prefixEnd(prefix))
                .withSort(SortOrder.ASCEND, SortTarget.CREATE_REVISION)
                .withLimit(1);
    }

    static @Nullable KeyValue first(Reply reply) {
        return switch (reply) {
            case RangeReply range -> range.kvs().isEmpty() ? null : range.kvs().getFirst();
            case Reply.Failure failure -> throw new StoreException(failure);
            case Reply other -> throw new IllegalStateException("unexpected reply to a range: " + other);
        };
    }

    private static TxnReply done(Reply reply) {
        return StoreException.unlessFailed(reply, TxnReply.class);
    }

    /** Whether an entry below the name of a queue is the key of a contender. Other keys there block the queue too. */
    public static boolean isContender(byte[] name, KeyValue entry) {
        return entry.lease() != 0 && Arrays.equals(entry.key(), key(name, entry.lease()));
    }

    /** The key of a contender. */
    public static byte[] key(byte[] name, long lease) {
        return append(prefix(name), Long.toString(lease, 16));
    }

    /** All keys of the contenders begin with the name and a slash. */
    public static byte[] prefix(byte[] name) {
        return append(name, "/");
    }

    private static byte[] append(byte[] start, String end) {
        byte[] added = end.getBytes(US_ASCII);
        byte[] all = Arrays.copyOf(start, start.length + added.length);
        System.arraycopy(added, 0, all, start.length, added.length);
        return all;
    }
}
