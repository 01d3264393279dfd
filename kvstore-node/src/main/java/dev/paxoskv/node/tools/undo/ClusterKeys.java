package dev.paxoskv.node.tools.undo;

import dev.paxoskv.client.Keys;
import dev.paxoskv.client.Pages;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.ReadOptions;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.ClusterCalls;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.Problem;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.PastKeysPage;
import dev.paxoskv.client.internal.wire.TxnBody;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.ChangePage;
import dev.paxoskv.client.model.Cluster;
import dev.paxoskv.client.model.DiffPage;
import dev.paxoskv.client.model.Entry;
import dev.paxoskv.client.model.HistoryPage;
import dev.paxoskv.client.model.RevisionInfo;
import dev.paxoskv.client.model.TxnResult;
import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.platform.input.RevisionRange;
import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.statemachine.Author;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.tools.rest.BulkWrites;
import dev.paxoskv.node.tools.undo.kubernetes.KeyReader;
import dev.paxoskv.node.undo.Batches;
import dev.paxoskv.node.undo.Difference;
import dev.paxoskv.node.undo.Origin;
import dev.paxoskv.node.undo.Selection;
import dev.paxoskv.node.undo.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cluster as {@code diff}, {@code revert} and {@code apply} use it. They need permissions only for the prefix. Used by one thread. */
public final class ClusterKeys implements Batches.Store, AutoCloseable {

    private static final Set<String> NO_HISTORY = Set.of("compacted", "time_unknown");
    private static final int NAMES_AT_ONCE = 5_000;

    private final RestClient client;
    private final RestClient history;
    private final Consumer<String> progress;
    private boolean lacksDetails;

    /** Takes over a client, and closes it in the end. */
    public ClusterKeys(RestClient client, Consumer<String> progress) {
        this.client = client;
        this.history = client.observed(ClusterKeys::requireHistory);
        this.progress = progress;
    }

    public String clusterId() {
        return client.send(ClusterCalls.CONFIRMED_VIEW, Cluster.class).clusterId();
    }

    /** The history of the cluster does not reach a point. Another source may have it. */
    static final class NoHistoryException extends RuntimeException {
        /** The answer for a time inside the history whose revision is unknown; else null. */
        final transient @Nullable Problem unclearTime;

        NoHistoryException(String message, @Nullable Problem unclearTime) {
            super(message, null, false, false);
            this.unclearTime = unclearTime;
        }
    }

    /** Returns the revision of a point, or throws a {@link NoHistoryException}. */
    long revisionAt(PointInTime point) {
        return point instanceof PointInTime.Revision(long revision)
                ? revision
                : history.send(KeyCalls.revision(point.text(), null), RevisionInfo.class)
                        .revision();
    }

    /** Whether the history has a point. */
    boolean reaches(PointInTime point) {
        return lookUp(KeyCalls.revision(point.text(), null), RevisionInfo.class).isPresent();
    }

    /** Returns what the cluster knows of a revision. */
    Origin originOf(long revision) {
        return origin(
                lookUp(KeyCalls.revision(revision, null), RevisionInfo.class).orElse(null));
    }

    private static Origin origin(@Nullable RevisionInfo known) {
        return known == null
                ? Origin.UNKNOWN
                : origin(
                        known.revision(),
                        known.time(),
                        new Author(
                                known.user(),
                                Objects.equals(known.leaseExpired(), true),
                                Objects.equals(known.userHidden(), true)));
    }

    private static Origin origin(long revision, @Nullable Instant time, Author author) {
        return new Origin(revision, time == null ? 0 : time.toEpochMilli(), author);
    }

    /** Returns the change that made the newer state of a key, as far as it is known. For a missing key, that is its last deletion. */
    public Origin lastChange(Difference difference) {
        return lastChange(difference.key(), difference.after());
    }

    Origin lastChange(byte[] key, @Nullable KeyValue now) {
        Call call = KeyCalls.history(Bytes.of(key))
                .with("limit", 1)
                .with("cursor", now == null ? null : Long.toString(now.modRevision()));
        return lookUp(call, HistoryPage.class)
                .flatMap(page -> page.items().stream().findFirst())
                .filter(last -> now == null ? last.deleted() : last.modRevision() == now.modRevision())
                .map(last -> origin(
                        last.modRevision(),
                        last.time(),
                        new Author(last.user(), last.leaseExpired(), last.userHidden())))
                .orElse(Origin.UNKNOWN);
    }

    /** Reports the revision of each change of a prefix in a range of revisions. Returns whether all of them are known. */
    boolean revisionsOf(String prefix, long first, long last, LongConsumer receiver) {
        Call call = KeyCalls.select(KeyCalls.changeList(first - 1, last, null), null, prefix, null, null);
        String cursor = null;
        do {
            Optional<ChangePage> page = lookUp(call.with("cursor", cursor), ChangePage.class);
            if (page.isEmpty()) {
                return false;
            }
            page.get().items().forEach(change -> receiver.accept(change.origin().revision()));
            cursor = page.get().cursor();
        } while (cursor != null);
        return true;
    }

    /** Asks for a detail that a plan can do without. After a timeout it asks no more, because each key would wait again. */
    private <T> Optional<T> lookUp(Call call, Class<T> type) {
        if (lacksDetails) {
            return Optional.empty();
        }
        try {
            Answer answer = client.answer(call);
            return answer.isSuccess() ? Optional.of(answer.as(type)) : Optional.empty();
        } catch (UnavailableException _) {
            lacksDetails = true;
            return Optional.empty();
        }
    }

    /**
     * Reports what differs since a point or a range of revisions, or throws a {@link NoHistoryException}.
     *
     * @return the last page, which names the two revisions
     */
    DiffPage compare(
            Selection keys, @Nullable String from, @Nullable RevisionRange undo, Consumer<Difference> receiver) {
        Bytes start = Bytes.of(keys.prefix());
        Call call = KeyCalls.select(
                KeyCalls.diff(from, undo == null ? null : undo.text(), keys.author(), keys.onlyDeleted()),
                keys.oneKey() ? start : null,
                keys.oneKey() ? null : start,
                null,
                null);
        DiffPage page = null;
        do {
            page = history.send(call.with("cursor", page == null ? null : page.cursor()), DiffPage.class);
            for (DiffPage.Item item : page.items()) {
                receiver.accept(new Difference(
                        entry(item.key(), item.before()),
                        entry(item.key(), item.after()),
                        Difference.Action.KEEP.text().equals(item.action()),
                        Difference.Action.ERASED.text().equals(item.action()),
                        origin(item.lastChange())));
            }
        } while (page.cursor() != null);
        return page;
    }

    /** Reports how the selected keys differ from others, and returns the revision at which it has read them. */
    long compare(Iterator<KeyValue> others, Selection keys, Consumer<Difference> receiver) {
        Pages<Entry> current = list(keys.start(), keys.end(), true);
        Difference.between(others, current.stream().map(ClusterKeys::entry).iterator(), receiver);
        return current.revision();
    }

    /** Returns the oldest revision that an undo can reach. The history of a key tells it without further permissions. */
    long oldestRevision(byte[] key) {
        HistoryPage page = lastVersion(key);
        return page.oldestRevision() != 0 ? page.oldestRevision() : Math.max(1, page.compactRevision());
    }

    /** Says how far back the history goes. */
    String reach(byte[] key) {
        long oldest = oldestRevision(key);
        long written = originOf(oldest).millis();
        return "revision " + oldest + (written != 0 ? ", written at " + Times.withAge(written) : "");
    }

    private HistoryPage lastVersion(byte[] key) {
        return client.send(KeyCalls.history(Bytes.of(key)).with("limit", 1), HistoryPage.class);
    }

    /** Returns the selected keys in their order, as they are now or at a revision. */
    Iterator<KeyValue> keys(Selection selection, @Nullable Long revision) {
        return (revision == null ? state() : stateAt(revision, _ -> {}))
                .range(selection.start(), selection.end(), true);
    }

    /**
     * Returns an old state. Its reads can throw a {@link NoHistoryException}.
     *
     * @param erased receives the keys that a read of values leaves out
     */
    KeyReader stateAt(long revision, Consumer<byte[]> erased) {
        return (from, to, withValues) -> {
            Call call = KeyCalls.keysOnly(
                            KeyCalls.select(
                                    KeyCalls.pastKeys(revision),
                                    null,
                                    null,
                                    Bytes.of(from),
                                    KeyRange.of(from, to).to() == null ? null : Bytes.of(to)),
                            !withValues)
                    .with("limit", withValues ? null : NAMES_AT_ONCE);
            Stream<PastKeysPage> pages = Stream.iterate(
                    history.send(call, PastKeysPage.class),
                    Objects::nonNull,
                    page -> page.cursor() == null
                            ? null
                            : history.send(call.with("cursor", page.cursor()), PastKeysPage.class));
            return pages.<KeyValue>mapMulti((page, keys) -> page.items().forEach(item -> {
                        if (item.erased() && withValues) {
                            erased.accept(item.entry().key().toByteArray());
                        } else {
                            keys.accept(entry(item.entry()));
                        }
                    }))
                    .iterator();
        };
    }

    /** Returns the current state. Each read sees a revision of its own. */
    KeyReader state() {
        return new KeyReader() {
            @Override
            public Iterator<KeyValue> range(byte[] from, byte[] to, boolean withValues) {
                return list(from, to, withValues).stream()
                        .map(ClusterKeys::entry)
                        .iterator();
            }

            @Override
            public boolean isDeletedAfter(byte[] key, long since) {
                return lastVersion(key).items().stream().anyMatch(last -> last.deleted() && last.modRevision() > since);
            }
        };
    }

    private Pages<Entry> list(byte[] from, byte[] to, boolean withValues) {
        Keys keys = KeyRange.of(from, to).to() == null // of the prefixes in UTF-8, only the empty one has no end
                ? Keys.prefix("")
                : Keys.range(Bytes.of(from), Bytes.of(to));
        ReadOptions options =
                withValues ? new ReadOptions() : new ReadOptions().keysOnly().pageSize(NAMES_AT_ONCE);
        return PaxosKvClient.over(history).list(keys, options);
    }

    /** Reports the changes of a key that the history still has. */
    void versionsOf(byte[] key, Consumer<HistoryPage.Version> receiver) {
        String cursor = null;
        do {
            HistoryPage page = history.send(KeyCalls.history(Bytes.of(key)).with("cursor", cursor), HistoryPage.class);
            page.items().forEach(receiver);
            cursor = page.cursor();
        } while (cursor != null);
    }

    private static void requireHistory(Answer answer) {
        if (!answer.isSuccess() && NO_HISTORY.contains(Problem.of(answer).code())) {
            Problem problem = Problem.of(answer);
            throw new NoHistoryException(problem.text(), problem.code().equals("compacted") ? null : problem);
        }
    }

    private static @Nullable KeyValue entry(Bytes key, DiffPage.@Nullable State state) {
        return state == null
                ? null
                : entry(new Entry(
                        key,
                        state.value(),
                        state.createRevision(),
                        state.modRevision(),
                        state.version(),
                        state.lease()));
    }

    private static KeyValue entry(Entry entry) {
        return new KeyValue(
                entry.key().toByteArray(),
                entry.value().toByteArray(),
                entry.createRevision(),
                entry.modRevision(),
                entry.version(),
                entry.lease() == null ? 0 : Long.parseUnsignedLong(entry.lease(), 16));
    }

    /** Retries also after an unknown outcome: if the transaction was executed, its conditions fail. */
    @Override
    public boolean write(List<Step> steps) {
        return commit(steps).isPresent();
    }

    /** The same, but returns the revision of the write. */
    OptionalLong commit(List<Step> steps) {
        return commit(transaction(steps, List.of()));
    }

    private OptionalLong commit(TxnBody transaction) {
        return revisionOf(
                BulkWrites.commitIfAdmitted(client, progress, transaction).orElseThrow(Batches.TooLargeException::new));
    }

    /** Like {@link #write}, if another key also has this create revision, which is 0 for a missing key. */
    boolean writeWhile(byte[] key, long createRevision, List<Step> steps) {
        return commit(transaction(steps, List.of(TxnBody.Condition.createRevisionIs(Bytes.of(key), createRevision))))
                .isPresent();
    }

    /** Fails as {@link #write} would, but writes nothing, because no revision is negative. */
    void rehearse(List<Step> steps) {
        TxnBody.Condition never =
                new TxnBody.Condition(Bytes.of(steps.getFirst().key()), "<", null, null, 0L, null, null);
        var _ = commit(new TxnBody(List.of(never), transaction(steps, List.of()).success(), List.of()));
    }

    /** Writes without a retry after an unknown outcome, so a missing revision means that nothing was written. */
    public OptionalLong writeOnce(List<Step> steps) {
        return revisionOf(client.send(KeyCalls.txn(Wire.write(transaction(steps, List.of()))), TxnResult.class));
    }

    private static OptionalLong revisionOf(TxnResult result) {
        return result.succeeded() ? OptionalLong.of(result.revision()) : OptionalLong.empty();
    }

    private static TxnBody transaction(List<Step> steps, List<TxnBody.Condition> others) {
        List<TxnBody.Condition> conditions = new ArrayList<>(others);
        List<TxnBody.Step> operations = new ArrayList<>();
        for (Step step : steps) {
            Bytes key = Bytes.of(step.key());
            byte[] value = step.value();
            conditions.add(TxnBody.Condition.modRevisionIs(key, step.seenRevision()));
            operations.add(
                    value == null
                            ? new TxnBody.Step(null, /* delete= */ only(key), null)
                            : new TxnBody.Step(new TxnBody.Put(key, Bytes.of(value), null), null, null));
        }
        return new TxnBody(conditions, operations, List.of());
    }

    @Override
    public @Nullable KeyValue read(byte[] key) {
        TxnBody.Step get = new TxnBody.Step(null, null, new TxnBody.Get(only(Bytes.of(key)), null, null));
        TxnResult read = BulkWrites.commit(client, progress, new TxnBody(List.of(), List.of(get), List.of()));
        return read.results().stream()
                .flatMap(result -> result.items().stream())
                .findFirst()
                .map(ClusterKeys::entry)
                .orElse(null);
    }

    private static TxnBody.Keys only(Bytes key) {
        return new TxnBody.Keys(key, null, null, null);
    }

    @Override
    public void close() {
        client.close();
    }
}
