package dev.paxoskv.node.simulation.clients;

import dev.paxoskv.node.statemachine.command.Denial;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Reply;

/**
 * The result of a write that its client gets.
 *
 * @param revision the revision of the store after it
 * @param succeeded whether its condition held
 */
public record WriteResult(long revision, boolean succeeded) {

    /** Converts the reply of a node. */
    public static WriteResult of(Reply reply) {
        return switch (reply) {
            case Reply.Failure(ErrorCode code, long revision, Denial _) -> new WriteResult(revision, false);
            case Reply.StoredReply stored -> of(stored.result());
            case Reply.TxnReply txn -> new WriteResult(txn.revision(), txn.succeeded());
            case Reply.PutReply put -> new WriteResult(put.revision(), true);
            case Reply.DeleteReply delete -> new WriteResult(delete.revision(), true);
            case Reply.TokenReply token -> new WriteResult(token.revision(), true);
            case Reply.RangeReply range -> new WriteResult(range.revision(), true);
            case Reply.CompactReply compact -> new WriteResult(compact.revision(), true);
            case Reply.LeaseReply lease -> new WriteResult(lease.revision(), true);
            case Reply.AuthReply auth -> new WriteResult(auth.revision(), true);
            case Reply.FollowReply change -> new WriteResult(change.revision(), true);
            case Reply.FenceReply change -> new WriteResult(change.revision(), true);
            case Reply.ClassReply change -> new WriteResult(change.revision(), true);
            case Reply.QuotaReply quota -> new WriteResult(quota.revision(), true);
            case Reply.SessionReply session -> new WriteResult(session.revision(), true);
        };
    }
}
