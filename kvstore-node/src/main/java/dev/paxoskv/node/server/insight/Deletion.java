package dev.paxoskv.node.server.insight;

import dev.paxoskv.node.statemachine.Authorization;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keys that one request or a series of requests has deleted.
 *
 * @param firstRevision lower than the revision if several requests have deleted them
 * @param prefix all of them have it; null if the reader may not know it
 * @param user null if it is unknown, or the reader may not know it
 */
public record Deletion(
        long firstRevision,
        long revision,
        long keys,
        byte @Nullable [] prefix,
        @Nullable String user) {
    static final int LEAST_KEYS = 10;

    /** Returns null unless a command has deleted keys. It is fast enough for each command of the log. */
    public static @Nullable Deletion of(Operation command, Reply reply) {
        long keys = count(reply);
        if (keys == 0) {
            return null;
        }
        byte[] prefix = prefixes(command, reply).reduce(Deletion::common).orElse(new byte[0]);
        String user = command instanceof Operation.OnBehalf behalf
                ? behalf.principal().user()
                : null;
        return new Deletion(
                reply.revision(),
                reply.revision(),
                keys,
                Traffic.place(prefix, true).bytes(),
                user);
    }

    /** Whether it is worth an event. */
    public boolean isLarge() {
        return keys >= LEAST_KEYS;
    }

    /** Adds a later deletion of the same user. */
    Deletion then(Deletion later) {
        return new Deletion(
                firstRevision, later.revision, keys + later.keys, common(knownPrefix(), later.knownPrefix()), user);
    }

    byte[] knownPrefix() {
        return prefix == null ? new byte[0] : prefix;
    }

    private static long count(Reply reply) {
        if (reply instanceof Reply.StoredReply stored) {
            return stored.repeated() ? 0 : count(stored.result());
        }
        long keys = reply instanceof Reply.DeleteReply delete ? delete.deleted() : 0;
        if (reply instanceof Reply.TxnReply txn) {
            for (Reply each : txn.responses()) {
                keys += count(each);
            }
        }
        return keys;
    }

    private static Stream<byte[]> prefixes(Operation operation, Reply reply) {
        return switch (operation) {
            case Operation.OnBehalf behalf -> prefixes(behalf.operation(), reply);
            case Operation.SessionWrite attempt
            when reply instanceof Reply.StoredReply stored -> prefixes(attempt.write(), stored.result());
            case Operation.DeleteRange delete
            when count(reply) > 0 -> Stream.of(prefixOf(KeyRange.of(delete.key(), delete.rangeEnd())));
            case Operation.Txn txn
            when reply instanceof Reply.TxnReply done -> {
                List<? extends Operation> branch = done.succeeded() ? txn.success() : txn.failure();
                yield IntStream.range(
                                0, Math.min(branch.size(), done.responses().size()))
                        .boxed()
                        .flatMap(i -> prefixes(branch.get(i), done.responses().get(i)));
            }
            case Operation _ -> Stream.empty();
        };
    }

    private static byte[] prefixOf(KeyRange range) {
        byte[] to = range.to();
        if (to == null) {
            return new byte[0];
        }
        return Arrays.equals(to, Keys.prefixEnd(range.from())) ? range.from() : common(range.from(), to);
    }

    private static byte[] common(byte[] one, byte[] other) {
        int length = Arrays.mismatch(one, other);
        return length < 0 ? one : Arrays.copyOf(one, length);
    }

    Deletion seenWith(Authorization rights) {
        boolean isReadable = prefix != null
                && rights.checkRead(prefix, KeyRange.ofPrefix(prefix).to()) == null;
        return new Deletion(
                firstRevision, revision, keys, isReadable ? prefix : null, rights.isAdministrator() ? user : null);
    }
}
