package dev.paxoskv.node.statemachine.command;

import dev.paxoskv.node.statemachine.command.Operation.Txn;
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
import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes kept replies: a kind, the revision, then the fields of that kind. Error codes are stored by name, so the order of
 * the enum does not matter.
 */
public final class ReplyCodec {

    private static final int PUT = 1;
    private static final int DELETE = 2;
    private static final int RANGE = 3;
    private static final int TXN = 4;
    private static final int COMPACT = 5;
    private static final int TOKEN = 6;
    private static final int SESSION = 7;
    private static final int FAILURE = 8;
    private static final int LEASE = 9;
    private static final int AUTH = 10;
    private static final int QUOTA = 11;
    private static final int CLASS = 12;
    private static final int FOLLOW = 13;
    private static final int FENCE = 14;
    private static final int STORED = 15;

    private ReplyCodec() {}

    public static void write(BinaryWriter out, Reply reply) {
        switch (reply) {
            case PutReply(long revision, KeyValue previous) -> {
                out.putByte(PUT).putVarint(revision);
                writeEntries(out, previous == null ? List.of() : List.of(previous));
            }
            case DeleteReply(long revision, long deleted, List<KeyValue> previous) -> {
                out.putByte(DELETE).putVarint(revision).putVarint(deleted);
                writeEntries(out, previous);
            }
            case RangeReply(long revision, List<KeyValue> kvs, long count, boolean more) -> {
                out.putByte(RANGE).putVarint(revision).putVarint(count).putByte(more ? 1 : 0);
                writeEntries(out, kvs);
            }
            case TxnReply(long revision, boolean succeeded, List<Reply> responses) -> {
                out.putByte(TXN).putVarint(revision).putByte(succeeded ? 1 : 0).putVarint(responses.size());
                responses.forEach(response -> write(out, response));
            }
            case StoredReply(long revision, Reply result, boolean repeated) ->
                write(out.putByte(STORED).putVarint(revision).putByte(repeated ? 1 : 0), result);
            case CompactReply(long revision) -> out.putByte(COMPACT).putVarint(revision);
            case TokenReply(long revision) -> out.putByte(TOKEN).putVarint(revision);
            case SessionReply(long revision, long session, long memberId, long incarnation) ->
                out.putByte(SESSION)
                        .putVarint(revision)
                        .putFixed(session)
                        .putFixed(memberId)
                        .putFixed(incarnation);
            case LeaseReply(long revision, List<Long> ttls) -> {
                out.putByte(LEASE).putVarint(revision).putVarint(ttls.size());
                ttls.forEach(out::putVarint);
            }
            case AuthReply(long revision, long authRevision) ->
                out.putByte(AUTH).putVarint(revision).putVarint(authRevision);
            case QuotaReply(long revision, boolean counted) ->
                out.putByte(QUOTA).putVarint(revision).putByte(counted ? 1 : 0);
            case FollowReply(long revision) -> out.putByte(FOLLOW).putVarint(revision);
            case FenceReply(long revision) -> out.putByte(FENCE).putVarint(revision);
            case ClassReply(long revision) -> out.putByte(CLASS).putVarint(revision);
            case Failure(ErrorCode code, long revision, Denial _) ->
                out.putByte(FAILURE).putVarint(revision).putBytes(nameOf(code));
        }
    }

    public static Reply read(BinaryReader in) {
        int kind = in.getByte();
        if (kind != STORED) {
            return read(in, kind, 0);
        }
        long revision = in.getVarint();
        boolean repeated = in.getByte() == 1;
        return new StoredReply(revision, read(in, in.getByte(), 0), repeated);
    }

    /** @param depth the number of transactions around the reply */
    private static Reply read(BinaryReader in, int kind, int depth) {
        if (depth > Txn.MAX_DEPTH) {
            throw in.damaged("replies nested too deeply");
        }
        long revision = in.getVarint();
        return switch (kind) {
            case PUT -> new PutReply(revision, firstOf(readEntries(in)));
            case DELETE -> new DeleteReply(revision, in.getVarint(), readEntries(in));
            case RANGE -> readRange(in, revision);
            case TXN -> readTxn(in, revision, depth + 1);
            case COMPACT -> new CompactReply(revision);
            case TOKEN -> new TokenReply(revision);
            case SESSION -> new SessionReply(revision, in.getFixed(), in.getFixed(), in.getFixed());
            case LEASE -> new LeaseReply(revision, readTtls(in));
            case AUTH -> new AuthReply(revision, in.getVarint());
            case QUOTA -> new QuotaReply(revision, in.getByte() == 1);
            case FOLLOW -> new FollowReply(revision);
            case FENCE -> new FenceReply(revision);
            case CLASS -> new ClassReply(revision);
            case FAILURE -> new Failure(readCode(in), revision);
            default -> throw in.damaged("a reply of the unknown kind " + kind);
        };
    }

    private static Reply readRange(BinaryReader in, long revision) {
        long count = in.getVarint();
        boolean more = in.getByte() == 1;
        return new RangeReply(revision, readEntries(in), count, more);
    }

    private static Reply readTxn(BinaryReader in, long revision, int depth) {
        boolean succeeded = in.getByte() == 1;
        int size = in.getCount();
        List<Reply> responses = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            responses.add(read(in, in.getByte(), depth));
        }
        return new TxnReply(revision, succeeded, responses);
    }

    private static List<Long> readTtls(BinaryReader in) {
        int size = in.getCount();
        List<Long> ttls = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            ttls.add(in.getVarint());
        }
        return ttls;
    }

    private static void writeEntries(BinaryWriter out, List<KeyValue> entries) {
        out.putVarint(entries.size());
        for (KeyValue entry : entries) {
            out.putBytes(entry.key())
                    .putBytes(entry.value())
                    .putVarint(entry.createRevision())
                    .putVarint(entry.modRevision())
                    .putVarint(entry.version())
                    .putFixed(entry.lease());
        }
    }

    private static List<KeyValue> readEntries(BinaryReader in) {
        int size = in.getCount();
        List<KeyValue> entries = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            entries.add(new KeyValue(
                    in.getBytes(), in.getBytes(), in.getVarint(), in.getVarint(), in.getVarint(), in.getFixed()));
        }
        return entries;
    }

    private static @Nullable KeyValue firstOf(List<KeyValue> entries) {
        return entries.isEmpty() ? null : entries.getFirst();
    }

    private static byte[] nameOf(ErrorCode code) {
        return code.name().getBytes(StandardCharsets.US_ASCII);
    }

    private static ErrorCode readCode(BinaryReader in) {
        String name = new String(in.getBytes(), StandardCharsets.US_ASCII);
        for (ErrorCode code : ErrorCode.values()) {
            if (code.name().equals(name)) {
                return code;
            }
        }
        throw in.damaged("the unknown error " + name);
    }
}
