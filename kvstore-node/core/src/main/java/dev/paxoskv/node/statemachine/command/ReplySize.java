package dev.paxoskv.node.statemachine.command;

import dev.paxoskv.node.statemachine.command.Reply.AuthReply;
import dev.paxoskv.node.statemachine.command.Reply.ClassReply;
import dev.paxoskv.node.statemachine.command.Reply.CompactReply;
import dev.paxoskv.node.statemachine.command.Reply.DeleteReply;
import dev.paxoskv.node.statemachine.command.Reply.Failure;
import dev.paxoskv.node.statemachine.command.Reply.FenceReply;
import dev.paxoskv.node.statemachine.command.Reply.FollowReply;
import dev.paxoskv.node.statemachine.command.Reply.LeaseReply;
import dev.paxoskv.node.statemachine.command.Reply.PutReply;
import dev.paxoskv.node.statemachine.command.Reply.QuotaReply;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.command.Reply.SessionReply;
import dev.paxoskv.node.statemachine.command.Reply.StoredReply;
import dev.paxoskv.node.statemachine.command.Reply.TokenReply;
import dev.paxoskv.node.statemachine.command.Reply.TxnReply;
import java.util.List;

/** The size of a reply for the limits, in bytes: its keys and values, and a fixed size for the rest. */
public final class ReplySize {

    private static final int REPLY_BYTES = 64;
    private static final long ENTRY_BYTES = 64;

    private ReplySize() {}

    public static long of(Reply reply) {
        return switch (reply) {
            case PutReply put -> REPLY_BYTES + (put.previous() == null ? 0 : of(put.previous()));
            case DeleteReply delete -> REPLY_BYTES + of(delete.previous());
            case RangeReply range -> REPLY_BYTES + of(range.kvs());
            case TxnReply txn -> REPLY_BYTES + ofAll(txn.responses());
            case StoredReply stored -> of(stored.result());
            case LeaseReply lease ->
                REPLY_BYTES + (long) Long.BYTES * lease.ttls().size();
            case CompactReply _,
                    AuthReply _,
                    QuotaReply _,
                    ClassReply _,
                    FenceReply _,
                    FollowReply _,
                    TokenReply _,
                    SessionReply _,
                    Failure _ -> REPLY_BYTES;
        };
    }

    public static long of(KeyValue entry) {
        return ofEntry(entry.key(), entry.value().length);
    }

    static long ofEntry(byte[] key, int valueBytes) {
        return ENTRY_BYTES + key.length + valueBytes;
    }

    private static long of(List<KeyValue> entries) {
        long bytes = 0;
        for (KeyValue entry : entries) {
            bytes += of(entry);
        }
        return bytes;
    }

    private static long ofAll(List<Reply> replies) {
        long bytes = 0;
        for (Reply reply : replies) {
            bytes += of(reply);
        }
        return bytes;
    }
}
