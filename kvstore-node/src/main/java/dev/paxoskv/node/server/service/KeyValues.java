package dev.paxoskv.node.server.service;

import dev.paxoskv.node.server.browse.Folder;
import dev.paxoskv.node.server.browse.Grouping;
import dev.paxoskv.node.server.browse.Search;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.StoreException;
import dev.paxoskv.node.statemachine.EntryEncoding;
import dev.paxoskv.node.statemachine.RangeTail;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.SessionWrite;
import dev.paxoskv.node.statemachine.command.Operation.TokenWrite;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.OperationValidator;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.command.Reply.TxnReply;
import dev.paxoskv.node.statemachine.command.RequestSize;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes keys, for all protocols. An encoder runs on the thread that reads, because an answer can be large. Folders
 * and search show the newest revision, and leave out the keys that the client may not read.
 */
public final class KeyValues {
    private static final byte[] FIRST_KEY = {};
    private static final int PART_BYTES = 64 << 10;

    private final Access access;
    private final Leases leases;
    private final ClientSessions sessions;
    private final Limits admitted;
    private final boolean admitsLessThanDefault;

    KeyValues(Access access, Leases leases, ClientSessions sessions) {
        this.sessions = sessions;
        this.access = access;
        this.leases = leases;
        RequestSize largest = access.turns().largestRequest();
        admitted = Limits.DEFAULT.with(largest);
        admitsLessThanDefault = !largest.atLeast(RequestSize.DEFAULT).equals(largest);
    }

    /** Executes a put, a delete or a transaction once, in the order of the log. */
    public CompletableFuture<Reply> write(RequestContext request, TxnOperation operation) {
        return sessions.write(request, admit(operation), Reply.class);
    }

    /** Writes a key if the token is still the next one. */
    public CompletableFuture<Reply> write(RequestContext request, TokenWrite write) {
        return sessions.write(request, admit(write), Reply.class);
    }

    /** Returns the token with which the next {@link TokenWrite} succeeds. */
    public CompletableFuture<Long> nextToken(RequestContext request) {
        return access.read(request, Consistency.LINEARIZABLE, view -> view.revision() + 1);
    }

    /**
     * Writes a key if a precondition holds.
     *
     * @param ttl unless it is 0, the key gets a new lease of this many seconds, which expires if the put fails
     * @param attached gets the lease, or 0, on the thread of the request before the put, whose outcome may stay unknown
     */
    public CompletableFuture<Written> put(
            RequestContext request, Put put, long ttl, Precondition precondition, LongConsumer attached) {
        return resolve(request, admit(put).key(), precondition, conditions -> {
            LongFunction<TxnOperation> withLease = lease -> {
                attached.accept(lease);
                return putIf(
                        request,
                        ttl == 0 ? put : new Put(put.key(), put.value(), lease, false, false, false),
                        conditions);
            };
            SessionAttempt attempt = request.attempt();
            if (attempt != null) {
                GrantLease grant = ttl == 0 ? null : new GrantLease(attempt.leaseId(), ttl);
                TxnOperation write = withLease.apply(grant == null ? put.lease() : grant.id());
                return sessions.write(
                        request,
                        attempt,
                        new SessionWrite(attempt.id(), precondition.digest(put, ttl), grant, write),
                        Reply.class);
            }
            return ttl == 0
                    ? access.write(request, withLease.apply(put.lease()), Reply.class)
                    : leases.grant(request, 0, ttl)
                            .thenCompose(lease -> access.write(request, withLease.apply(lease.id()), Reply.class));
        });
    }

    /** Deletes a key if a precondition holds. */
    public CompletableFuture<Written> delete(RequestContext request, byte[] key, Precondition precondition) {
        DeleteRange delete = DeleteRange.of(key);
        return resolve(request, key, precondition, conditions -> {
            TxnOperation write = writeIf(key, conditions, List.of(delete));
            SessionAttempt attempt = request.attempt();
            if (attempt != null) {
                return sessions.write(
                        request,
                        attempt,
                        new SessionWrite(attempt.id(), precondition.digest(delete, 0), null, write),
                        Reply.class);
            }
            return access.write(request, write, Reply.class);
        });
    }

    private CompletableFuture<Written> resolve(
            RequestContext request,
            byte[] key,
            Precondition precondition,
            Function<List<Compare>, CompletableFuture<Reply>> write) {
        if (precondition.alternatives().isEmpty()) {
            return write.apply(precondition.comparisons()).thenApply(Written::of);
        }
        return find(request, key)
                .thenApply(found -> found.map(KeyValue::modRevision).orElse(0L))
                .thenCompose(current -> write.apply(precondition.given(key, current)))
                .thenApply(Written::of);
    }

    /**
     * Also reads the revisions of the previous version, if the client may read the key. The put does not return them, because
     * it would return the previous value too, and every member would have to read that.
     */
    private TxnOperation putIf(RequestContext request, Put put, List<Compare> conditions) {
        byte[] key = put.key();
        boolean readable = access.rights(request).checkRead(key, Keys.successor(key)) == null;
        return writeIf(key, conditions, readable ? List.of(Range.of(key).withKeysOnly(), put) : List.of(put));
    }

    private static TxnOperation writeIf(byte[] key, List<Compare> conditions, List<TxnOperation> writes) {
        List<TxnOperation> otherwise =
                conditions.isEmpty() ? List.of() : List.of(Range.of(key).withKeysOnly());
        return conditions.isEmpty() && writes.size() == 1 ? writes.getFirst() : new Txn(conditions, writes, otherwise);
    }

    /** Returns the newest version of a key. */
    public CompletableFuture<Optional<KeyValue>> find(RequestContext request, byte[] key) {
        access.counts(request, Range.of(key));
        return access.read(
                request,
                Consistency.LINEARIZABLE,
                view -> Optional.ofNullable(key.length == 0 ? null : view.get(key))
                        .map(entry -> Meter.sent(request, entry)));
    }

    /** Reads a range. */
    public <T> CompletableFuture<T> range(
            RequestContext request, Range range, Consistency consistency, Function<RangeReply, T> encoder) {
        return read(
                request,
                range,
                consistency,
                view -> encoder.apply(
                        StoreException.unlessFailed(Meter.sent(request, view.range(range)), RangeReply.class)));
    }

    /** The encoded reply of a range, and its further entries if it is large. */
    public record SplitRange<T>(T head, @Nullable RangeRest rest) {}

    /**
     * The further entries of a reply. Do not ask for a piece after the last one.
     *
     * @param bytes the size of their keys and values
     * @param encodedBytes their size in the answer
     */
    public record RangeRest(Parts<RangePart> pieces, long bytes, long encodedBytes) {}

    /**
     * Like {@link #range}, but leaves most of a large range for later if the request {@linkplain RequestContext#allowPieces allows}
     * that.
     */
    public <T> CompletableFuture<SplitRange<T>> splitRange(
            RequestContext request,
            Range range,
            Consistency consistency,
            Function<RangeReply, T> encoder,
            EntryEncoding encoding) {
        if (isSmall(range) || !request.takesPieces()) {
            return range(request, range, consistency, reply -> new SplitRange<>(encoder.apply(reply), null));
        }
        return read(request, range, consistency, view -> {
            try (ReadView.Hold _ = view.hold()) {
                RangeTail tail = new RangeTail(encoding);
                T head = encoder.apply(
                        StoreException.unlessFailed(Meter.sent(request, view.range(range, tail)), RangeReply.class));
                return new SplitRange<>(head, tail.entries() == 0 ? null : rest(request, view, range, tail));
            }
        });
    }

    private RangeRest rest(RequestContext request, ReadView view, Range range, RangeTail tail) {
        request.sent(tail.bytes(), tail.entries());
        RangeParts parts = new RangeParts(request, view, range, tail);
        return new RangeRest(
                Parts.ofMessage(access, request, parts::nextPiece, view.hold()::close),
                tail.bytes(),
                tail.encodedBytes());
    }

    /** Executes a transaction. Outside a session, one that only reads skips the log, and is encoded like a {@link #range}. */
    public <T> CompletableFuture<T> txn(
            RequestContext request, Txn txn, Consistency consistency, Function<TxnReply, T> encoder) {
        return txn.isReadOnly() && request.attempt() == null
                ? read(
                        request,
                        txn,
                        consistency,
                        view -> encoder.apply(StoreException.unlessFailed(
                                Meter.sent(request, view.read(txn, admitted)), TxnReply.class)))
                : sessions.write(request, admit(txn), TxnReply.class).thenApply(encoder);
    }

    /** Reads a range in the order of its keys, in parts of one revision. Do not ask for a part after the last one. */
    public CompletableFuture<Parts<RangePart>> stream(
            RequestContext request, Range range, Consistency consistency, EntryEncoding encoding) {
        validate(range);
        access.counts(request, range);
        return access.open(request, consistency, view -> {
            RangeParts parts = new RangeParts(request, view, range, new RangeTail(encoding));
            return new Parts<>(access, request, parts::nextMessage, view.hold()::close);
        });
    }

    /**
     * A part of a range. Its entries are either in the reply or encoded.
     *
     * @param reply has the count, and whether there are more keys than the limit, only in the last part of a stream
     * @param encoded if the request {@linkplain RequestContext#allowPieces allows pieces}, the next part can overwrite it
     * @param readsAhead whether the next part may be read as soon as this one is sent, before the client has read it
     */
    public record RangePart(RangeReply reply, ByteBuffer encoded, boolean last, boolean readsAhead) {}

    /** Reads the beginning of a range with a limit. Unlike {@link #range}, it does not count the keys beyond it. */
    public <T> CompletableFuture<T> page(
            RequestContext request, Range range, Consistency consistency, Function<RangePage, T> encoder) {
        return read(request, range, consistency, view -> encoder.apply(new RangePage(request, view, range)));
    }

    /** A part of all keys. */
    public record SomeKeys(List<byte[]> keys, boolean last) {}

    /** Reads all keys in order, at one revision. Do not ask for a part after the last one. */
    public CompletableFuture<Parts<SomeKeys>> allKeys(RequestContext request) {
        access.counts(request, Range.of(FIRST_KEY, Keys.prefixEnd(FIRST_KEY)));
        return access.open(request, Consistency.LINEARIZABLE, view -> {
            view.authorization().requireRead(FIRST_KEY, null); // before the hold, which only the parts can close
            ReadView.Hold hold = view.hold();
            VersionCursor cursor = view.cursor(FIRST_KEY, null);
            return new Parts<>(
                    access,
                    request,
                    Parts.Source.ofSize(PART_BYTES, () -> Optional.of(someKeys(request, cursor))),
                    hold::close);
        });
    }

    private static SomeKeys someKeys(RequestContext request, VersionCursor cursor) {
        List<byte[]> keys = new ArrayList<>();
        for (int bytes = 0; bytes < PART_BYTES; bytes += keys.getLast().length) {
            if (!cursor.next()) {
                return new SomeKeys(keys, true);
            }
            keys.add(cursor.key());
            request.sent(cursor.key().length);
        }
        return new SomeKeys(keys, false);
    }

    /** Reads a page of the keys and folders directly below a prefix. */
    public CompletableFuture<Folder> folder(
            RequestContext request, Grouping grouping, byte[] start, int limit, Consistency consistency) {
        access.counts(request, Range.of(grouping.prefix(), Keys.prefixEnd(grouping.prefix())));
        return access.readLong(request, consistency, view -> {
            Folder folder = Folder.read(view, grouping, start, limit);
            folder.folders().forEach(child -> request.sent(child.prefix().length));
            folder.keys().forEach(key -> request.sent(key.key().length));
            return folder;
        });
    }

    /** Searches a limited part of the keys with a prefix. */
    public CompletableFuture<Search.Page> search(
            RequestContext request, Search search, byte[] prefix, byte[] start, int limit, Consistency consistency) {
        access.counts(request, Range.of(prefix, Keys.prefixEnd(prefix)));
        return access.readLong(request, consistency, view -> {
            Search.Page page = search.read(view, prefix, start, limit);
            for (Search.Match match : page.matches()) {
                request.sent(match.key().key().length);
                request.sent(match.excerpt() == null ? 0 : match.excerpt().getBytes(StandardCharsets.UTF_8).length);
            }
            return page;
        });
    }

    private <T> CompletableFuture<T> read(
            RequestContext request, Operation operation, Consistency consistency, Function<ReadView, T> reader) {
        validate(operation);
        access.counts(request, operation);
        CompletableFuture<T> answer = isSmall(operation)
                ? access.read(request, consistency, reader)
                : access.state(request, consistency)
                        .thenComposeAsync(view -> readMany(request, operation, view, reader), request.thread());
        if (consistency == Consistency.LINEARIZABLE) {
            return answer;
        }
        // The client has seen the revision at another member: wait until this one has it.
        return answer.exceptionallyCompose(failure -> failure.getCause() instanceof StoreException rejected
                        && rejected.failure().code() == ErrorCode.FUTURE_REVISION
                ? read(request, operation, Consistency.LINEARIZABLE, reader)
                : answer);
    }

    private <T> CompletableFuture<T> readMany(
            RequestContext request, Operation operation, ReadView view, Function<ReadView, T> reader) {
        return access.list(request, view.examinedKeys(operation), view, reader);
    }

    /** The replica admits each write of the default size, because locks and preconditions need transactions of their own. */
    private <O extends Operation> O admit(O write) {
        if (admitsLessThanDefault) {
            validate(write);
        }
        return write;
    }

    /** Rejects a read that cannot succeed before it waits for a state. The replica checks writes. */
    private void validate(Operation operation) {
        ErrorCode error = OperationValidator.check(operation, admitted);
        if (error != null) {
            throw new StoreException(error, access.node().status().revision());
        }
    }

    /**
     * Whether an operation is cheap enough for an event loop. Such an operation reads at most one key, or counts keys at the
     * current revision, which needs no scan. A transaction may also compare one key.
     */
    static boolean isSmall(Operation operation) {
        return switch (operation) {
            case Range range -> range.rangeEnd().length == 0 || (range.countOnly() && range.revision() <= 0);
            case Txn txn ->
                txn.compare().size() <= 1
                        && txn.compare().stream().allMatch(compare -> compare.rangeEnd().length == 0)
                        && isSmall(txn.success())
                        && isSmall(txn.failure());
            default -> false;
        };
    }

    private static boolean isSmall(List<TxnOperation> branch) {
        return branch.isEmpty() || (branch.size() == 1 && branch.getFirst() instanceof Range range && isSmall(range));
    }
}
