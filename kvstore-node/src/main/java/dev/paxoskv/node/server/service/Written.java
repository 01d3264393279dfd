package dev.paxoskv.node.server.service;

import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.DeleteReply;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.command.Reply.TxnReply;
import org.jspecify.annotations.Nullable;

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
        @Nullable KeyValue before) {

    static Written of(Reply reply) {
        return reply instanceof TxnReply txn
                ? of(txn.succeeded(), txn.revision(), txn.responses().getFirst())
                : of(true, reply.revision(), reply);
    }

    private static Written of(boolean succeeded, long revision, Reply first) {
        return switch (first) {
            case RangeReply read when read.kvs().isEmpty() -> new Written(succeeded, revision, true, false, null);
            case RangeReply read ->
                new Written(succeeded, revision, true, true, read.kvs().getFirst());
            case DeleteReply delete -> new Written(succeeded, revision, true, delete.deleted() > 0, null);
            case Reply _ -> new Written(succeeded, revision, false, false, null);
        };
    }
}
