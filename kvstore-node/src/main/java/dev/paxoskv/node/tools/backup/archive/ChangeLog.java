package dev.paxoskv.node.tools.backup.archive;

import dev.paxoskv.node.statemachine.Author;
import dev.paxoskv.node.statemachine.command.FollowOperation;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Outcome;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Finds who changed which keys, by a replay: only the state tells which branch a transaction took, and which keys a range or
 * a lease had. Used by one thread.
 */
public final class ChangeLog {

    private static final String FOLLOW = "follow";
    static final String EXPIRY = "lease-expiry";
    private final ArchiveFiles files;
    private final Catalog catalog;
    private final byte[] prefix;

    private final Reader reader;
    private final Consumer<String> warnings;
    private long revision;
    private boolean empty = true;

    /**
     * The change of a key.
     *
     * @param millis the time of the leader; 0 if it is unknown
     * @param user empty if nobody had logged in
     * @param request the kind of the request, such as {@code txn} or {@code lease-expiry}; empty if it is unknown
     * @param version the new version, or a tombstone
     */
    public record Change(long millis, String user, String request, byte[] key, Version version) {

        /** The follower of an etcd only copies what others have written. */
        public Author author() {
            return request.equals(EXPIRY) ? Author.EXPIRY : request.equals(FOLLOW) ? Author.UNKNOWN : Author.of(user);
        }
    }

    /**
     * A change of users, roles, quotas or classes. It creates no revision.
     *
     * @param revision the revision that the store had at that time
     */
    public record Administration(long millis, String user, long revision, Operation operation) {}

    /** Receives the result. */
    public interface Reader {
        /** Returns whether it wants more. */
        boolean changed(Change change);

        /** Precedes each call of {@link #changed}. During this call, the supplier reads the version that the change replaces. */
        default void replacing(Change change, Supplier<Optional<Version>> previous) {}

        /** All changes up to this revision were reported, except those in gaps. */
        default void reached(long revision) {}

        /** Receives these whatever the prefix is. */
        default void administered(Administration change) {}

        /** The changes in a gap are unknown. */
        void skipped(Gap gap);
    }

    ChangeLog(ArchiveFiles files, Catalog catalog, byte[] prefix, Reader reader, Consumer<String> warnings) {
        this.files = files;
        this.catalog = catalog;
        this.prefix = prefix;

        this.reader = reader;
        this.warnings = warnings;
    }

    void read(ReplayPoint start, ReplayPoint end, Path workDirectory) throws IOException {
        List<RestoreWindow> windows = catalog.windows();
        int last = windows.indexOf(end.window());
        for (int i = windows.indexOf(start.window()); i <= last; i++) {
            RestoreWindow window = windows.get(i);
            ReplayPoint from = window.equals(start.window())
                    ? start
                    : new ReplayPoint(window, window.firstSlot(), ReplayPoint.ANY);
            ReplayPoint to = i == last ? end : ReplayPoint.endOf(window);
            if (!readWindow(from, to, workDirectory)) {
                return;
            }
            if (i < catalog.gaps().size() && to.slot() == window.lastSlot()) {
                reader.skipped(catalog.gaps().get(i));
            }
        }
    }

    /** Whether no change of any key was read. */
    boolean isEmpty() {
        return empty;
    }

    /** Returns false if nothing more is wanted. */
    private boolean readWindow(ReplayPoint from, ReplayPoint to, Path workDirectory) throws IOException {
        try (Replay replay = Replay.towards(files, from, workDirectory, warnings)) {
            if (from.revision() == ReplayPoint.ANY) {
                replay.advanceTo(from.slot());
            }
            revision = Math.max(replay.view().revision(), from.revision() == ReplayPoint.ANY ? 0 : from.revision());
            reader.reached(revision);
            try {
                return replay.advanceTo(to.slot(), (operation, outcome) -> {
                            reportAdministration(replay, operation, outcome, from);
                            return report(replay, operation, ReplayPoint.revisionAfter(outcome), to.revision());
                        })
                        && revision < to.revision();
            } catch (DamagedFileException damage) {
                if (replay.view().revision() < to.revision()) {
                    throw damage;
                }
                warnings.accept(String.valueOf(damage.getMessage())); // all keys are reported
                return false;
            }
        }
    }

    /** The point of a revision includes what happens until the next one. */
    private void reportAdministration(Replay replay, Operation request, Outcome outcome, ReplayPoint from) {
        Operation operation = request instanceof Operation.OnBehalf behalf ? behalf.operation() : request;
        if (outcome instanceof Outcome.Applied(Reply reply, boolean repeated)
                && !repeated
                && (from.revision() == ReplayPoint.ANY || reply.revision() > from.revision())
                && isAdministration(operation, reply)) {
            reader.administered(new Administration(replay.millis(), user(request), reply.revision(), operation));
        }
    }

    /** Nodes add token keys by themselves, and repeat a quota until its keys are counted. */
    private static boolean isAdministration(Operation operation, Reply reply) {
        return reply instanceof Reply.QuotaReply quota
                ? quota.counted() || operation instanceof Operation.RemoveQuota
                : reply instanceof Reply.ClassReply
                        || (reply instanceof Reply.FollowReply && operation instanceof FollowOperation.ReplaceUsers)
                        || (reply instanceof Reply.AuthReply && !(operation instanceof Operation.AddTokenKey));
    }

    private static String user(Operation operation) {
        return operation instanceof Operation.OnBehalf behalf
                ? behalf.principal().user()
                : "";
    }

    private boolean report(Replay replay, Operation operation, long reached, long lastRevision) {
        if (reached <= revision) {
            return true;
        }
        String user = user(operation);
        VersionCursor changes = replay.changes(revision + 1);
        revision = reached;
        while (changes.next() && changes.info().modRevision() <= lastRevision) {
            empty = false;
            byte[] key = changes.key();
            boolean wanted = Arrays.equals(key, 0, Math.min(key.length, prefix.length), prefix, 0, prefix.length);
            if (wanted) {
                Change change = new Change(replay.millis(), user, request(operation), key, changes.version());
                reader.replacing(
                        change, () -> replay.before(key, change.version().modRevision()));
                if (!reader.changed(change)) {
                    return false;
                }
            }
        }
        reader.reached(Math.min(revision, lastRevision));
        return revision <= lastRevision;
    }

    private static String request(Operation operation) {
        return switch (operation) {
            case Operation.OnBehalf behalf -> request(behalf.operation());
            case Operation.SessionWrite attempt -> request(attempt.write());
            case Operation.Put _ -> "put";
            case Operation.DeleteRange _ -> "delete";
            case Operation.Txn txn -> request(txn);
            case FollowOperation _ -> FOLLOW;
            case Operation.TokenWrite _ -> "token-write";
            case Operation.RevokeLease _ -> "lease-revoke";
            case Operation.LeaseOperation _ -> EXPIRY;
            case Operation.Range _,
                    Operation.Compact _,
                    Operation.OpenSession _,
                    Operation.OpenClientSession _,
                    Operation.QuotaOperation _,
                    Operation.ClassOperation _,
                    Operation.SetFence _,
                    Operation.AuthOperation _ ->
                throw new IllegalStateException("changes no key: " + operation.getClass());
        };
    }

    /** A plain put over REST is a transaction that also reads the key. Users know it as a put. */
    private static String request(Operation.Txn txn) {
        List<Operation.TxnOperation> writes = txn.success().stream()
                .filter(each -> !(each instanceof Operation.Range))
                .toList();
        return txn.compare().isEmpty() && writes.size() == 1 && writes.getFirst() instanceof Operation.Put
                ? "put"
                : "txn";
    }
}
