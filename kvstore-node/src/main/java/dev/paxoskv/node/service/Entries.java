package dev.paxoskv.node.service;

import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.TokenWrite;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.DeleteReply;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.command.Reply.TxnReply;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Single keys, for clients that do not build transactions themselves. */
public final class Entries {
    private final Access access;

    Entries(Access access) {
        this.access = access;
    }

    /**
     * The result of a write with conditions.
     *
     * @param succeeded whether the conditions held
     * @param known whether the client may know if the key existed
     * @param existed whether the key existed before
     * @param before its version before, without the value; null after a deletion, and if it is not known
     */
    public record Written(
            boolean succeeded,
            long revision,
            boolean known,
            boolean existed,
            @Nullable KeyValue before) {}

    /** Returns the newest version of a key. */
    public CompletableFuture<Optional<KeyValue>> find(RequestContext request, byte[] key) {
        access.counts(request, Range.of(key));
        return access.read(
                request,
                Consistency.LINEARIZABLE,
                view -> Optional.ofNullable(key.length == 0 ? null : view.get(key))
                        .map(entry -> Meter.sent(request, entry)));
    }

    /**
     * Writes a key if all conditions hold. Also reads the revisions of its previous version, if the client may read the key. The
     * put does not return them, because it would return the previous value too, and every member would have to read that.
     */
    public CompletableFuture<Written> put(
            RequestContext request, byte[] key, byte[] value, long lease, List<Compare> conditions) {
        Put put = new Put(key, value, lease, false, false, false);
        boolean readable = access.rights(request).checkRead(key, Keys.successor(key)) == null;
        return write(request, key, conditions, readable ? List.of(Range.of(key).withKeysOnly(), put) : List.of(put));
    }

    /** Deletes a key if all conditions hold. */
    public CompletableFuture<Written> delete(RequestContext request, byte[] key, List<Compare> conditions) {
        return write(request, key, conditions, List.of(DeleteRange.of(key)));
    }

    private CompletableFuture<Written> write(
            RequestContext request, byte[] key, List<Compare> conditions, List<TxnOperation> writes) {
        List<TxnOperation> otherwise =
                conditions.isEmpty() ? List.of() : List.of(Range.of(key).withKeysOnly());
        TxnOperation operation =
                conditions.isEmpty() && writes.size() == 1 ? writes.getFirst() : new Txn(conditions, writes, otherwise);
        return access.write(request, operation, Reply.class)
                .thenApply(reply -> reply instanceof TxnReply txn
                        ? written(
                                txn.succeeded(), txn.revision(), txn.responses().getFirst())
                        : written(true, reply.revision(), reply));
    }

    private static Written written(boolean succeeded, long revision, Reply first) {
        return switch (first) {
            case RangeReply read when read.kvs().isEmpty() -> new Written(succeeded, revision, true, false, null);
            case RangeReply read ->
                new Written(succeeded, revision, true, true, read.kvs().getFirst());
            case DeleteReply delete -> new Written(succeeded, revision, true, delete.deleted() > 0, null);
            case Reply _ -> new Written(succeeded, revision, false, false, null);
        };
    }

    /** Returns the token with which the next {@link TokenWrite} succeeds. */
    public CompletableFuture<Long> nextToken(RequestContext request) {
        return access.read(request, Consistency.LINEARIZABLE, view -> view.revision() + 1);
    }

    /** Writes a key if the token is still the next one. */
    public CompletableFuture<Reply> write(RequestContext request, TokenWrite write) {
        return access.write(request, write, Reply.class);
    }
}
