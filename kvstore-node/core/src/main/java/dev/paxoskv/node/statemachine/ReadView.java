package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.OperationValidator;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.ReadableVersions;
import dev.paxoskv.node.statemachine.store.StateHash;
import dev.paxoskv.node.statemachine.store.StateStore;
import dev.paxoskv.node.statemachine.store.StateView;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The immutable state after an applied slot, for readers on any thread. It can be read for some seconds after a newer one
 * was published, and as long as a {@link Hold} of it is open. Later reads throw {@link ExpiredException}. Requests
 * follow the rules of {@link OperationValidator}, and errors are replies, not exceptions. An exception means that the storage
 * engine cannot read, which is fatal for the node.
 */
public final class ReadView {
    private static final byte[] FIRST_KEY = {};

    private final StateStore store;
    private final StateView view;
    private final LeaseTable leases;
    private final AuthState auth;
    private final QuotaTable quotas;
    private final RequestClasses classes;
    private final FollowState follow;
    private final long fence;
    private final Principal principal;
    private final Limits limits;
    private final long revision;
    private final long compactRevision;
    private final RevisionTimes times;
    private final Local local;
    private final long appliedSlot;

    /**
     * What this member knows of revisions beside the replicated state.
     *
     * @param keptRevision the view has all changes after it, even if they are compacted
     */
    record Local(RevisionAuthors authors, KeptRevisions kept, long keptRevision) {}

    ReadView(
            StateStore store,
            StateView view,
            LeaseTable leases,
            AuthState auth,
            QuotaTable quotas,
            RequestClasses classes,
            FollowState follow,
            long fence,
            Principal principal,
            Limits limits,
            long revision,
            long compactRevision,
            RevisionTimes times,
            Local local,
            long appliedSlot) {
        this.store = store;
        this.view = view;
        this.leases = leases;
        this.auth = auth;
        this.quotas = quotas;
        this.classes = classes;
        this.follow = follow;
        this.fence = fence;
        this.principal = principal;
        this.limits = limits;
        this.revision = revision;
        this.compactRevision = compactRevision;
        this.times = times;
        this.local = local;
        this.appliedSlot = appliedSlot;
    }

    /**
     * The same view for a client: it rejects what the principal may not read. Reads that have a {@link Reply} fail with it, all others
     * throw a {@link DeniedException}.
     */
    public ReadView as(Principal reader) {
        return auth.isEnabled() ? with(reader, compactRevision) : this;
    }

    /**
     * The same view, which can also read the older revisions of an earlier one: compaction keeps them as long as that one is
     * held.
     *
     * @param held an earlier view of the {@linkplain #isOfSameStore same store}, with an open {@link #hold()}
     */
    public ReadView withRevisionsOf(ReadView held) {
        return with(principal, Math.min(compactRevision, held.compactRevision));
    }

    /** The same view with the compacted revisions that the undo history does not have yet. */
    public KeptView kept() {
        return new KeptView(with(principal, Math.min(compactRevision, local.keptRevision)), compactRevision(), local);
    }

    private ReadView with(Principal reader, long oldest) {
        return new ReadView(
                store,
                view,
                leases,
                auth,
                quotas,
                classes,
                follow,
                fence,
                reader,
                limits,
                revision,
                oldest,
                times,
                local,
                appliedSlot);
    }

    /**
     * The permissions of the reader of this view. The reader may do everything, unless the view was made
     * {@linkplain #as for a client}.
     */
    public Authorization authorization() {
        return new Authorization(auth, principal, leases);
    }

    /** The users and roles. */
    public AuthState auth() {
        return auth;
    }

    /** The memory for the users, roles, quotas and classes. */
    public MetadataSize metadataSize() {
        return new MetadataSize(auth, quotas.all(), classes.all());
    }

    /** All quotas, by prefix. Unlike the rest of the view, they show everything that was applied by now. */
    public Collection<Quota> quotas() {
        authorization().requireAdministrator();
        return quotas.all();
    }

    /** The quotas of the prefixes whose keys the reader may all read. */
    public List<Quota> readableQuotas() {
        return quotas.all().stream()
                .filter(quota -> authorization()
                                .checkRead(
                                        quota.prefix(),
                                        KeyRange.ofPrefix(quota.prefix()).to())
                        == null)
                .toList();
    }

    /** The classes of requests. Callers that show them to clients ask {@link #authorization()} first. */
    public RequestClasses classes() {
        return classes;
    }

    /** The memory for a response with the keys of a lease; empty if that exceeds its limit, which is twice that of a read. */
    public OptionalLong bytesToListKeys(Lease lease) {
        long limit = 2 * limits.maxReadBytes();
        long bytes = lease.listedBytes(limit);
        return bytes <= limit ? OptionalLong.of(bytes) : OptionalLong.empty();
    }

    /** Whether the cluster follows an etcd. The texts of its report are only for administrators. */
    public FollowState follow() {
        return follow;
    }

    /** The id of the fence that an administrator has set; 0 for none. */
    public long fence() {
        return fence;
    }

    /** The revision of the store. */
    public long revision() {
        return revision;
    }

    /** The lowest revision that can be read, 0 if nothing was compacted yet. */
    public long compactRevision() {
        return Math.max(0, compactRevision);
    }

    /** The times of the revisions. It may still have some that are compacted. */
    public RevisionTimes times() {
        return times;
    }

    /** Returns who made a revision. A user whom the reader may not see is unknown. */
    public Author authorOf(long changeRevision) {
        return authorization().visible(changeRevision > revision ? Author.UNKNOWN : local.authors.get(changeRevision));
    }

    /** The last applied slot of this view. */
    public long appliedSlot() {
        return appliedSlot;
    }

    /**
     * The leases. Unlike the rest of the view, they show everything that was applied by now. Callers that answer clients ask {@link
     * #authorization()} first.
     */
    public LeaseTable leases() {
        return leases;
    }

    /** Keeps the view readable until it is closed. Long reads need a hold. Repeated calls of close have no effect. */
    public interface Hold extends AutoCloseable {
        @Override
        void close();
    }

    /** The view expired before it was read. Retry with a newer one. */
    public static final class ExpiredException extends IllegalStateException {
        ExpiredException() {
            super("the request waited too long, and the state that it should read has expired; retry");
        }
    }

    /**
     * Holds the view.
     *
     * @throws ExpiredException if it has expired
     */
    public Hold hold() {
        if (!view.enter()) {
            throw new ExpiredException();
        }
        return new OpenHold(view);
    }

    private static final class OpenHold implements Hold {
        private final StateView view;
        private boolean open = true;

        OpenHold(StateView view) {
            this.view = view;
        }

        @Override
        public synchronized void close() {
            if (open) {
                open = false;
                view.exit();
            }
        }
    }

    /** The number of open holds and captures of all views of this store. */
    public long heldViews() {
        return store.heldViews();
    }

    /** The number of keys. */
    public long size() {
        return view.size();
    }

    /** The number of stored versions that are not current, tombstones included. */
    public long historySize() {
        return view.versionCount() - view.size();
    }

    /** Returns a key's newest version; null if the key does not exist. */
    public @Nullable KeyValue get(byte[] key) {
        authorization().requireRead(key, Keys.successor(key));
        try (Hold _ = hold()) {
            Version version = view.get(key);
            return version == null ? null : KeyValue.of(key, version);
        }
    }

    /** Answers a range request exactly like etcd: a {@link Reply.RangeReply} or a {@link Reply.Failure}. */
    public Reply range(Range range) {
        return range(range, reader(), true);
    }

    /** The same, but leaves most entries of a large reply to an empty tail. */
    public Reply range(Range range, RangeTail tail) {
        return range(range, reader().withTail(tail), true);
    }

    /**
     * Like {@link #range}, but without counting the keys beyond the limit: the count is -1 then. So a page of a pinned old
     * revision costs only the page.
     */
    public Reply page(Range range) {
        return range(range, reader(), false);
    }

    /** The same for a range in the order of its keys, but the page also ends with the entry that reaches this size. */
    public Reply page(Range range, long enoughBytes) {
        return range(range, reader().upTo(enoughBytes), false);
    }

    /**
     * Leaves all entries of a range to an empty tail, in the order of their keys and without a limit for their size. Returns the
     * error if the range cannot be read. Requires an open {@link #hold()}.
     */
    public Reply.@Nullable Failure scan(Range range, RangeTail tail) {
        ErrorCode error = check(range);
        if (error == null) {
            error = RangeReader.checkRevision(range.revision(), revision, compactRevision);
        }
        if (error == null) {
            tail.begin(
                    range.revision() <= 0 ? view : at(range.revision()),
                    KeyRange.of(range.key(), range.rangeEnd()),
                    range.keysOnly(),
                    range.limit() > 0 ? range.limit() : Long.MAX_VALUE);
        }
        return error == null ? null : authorization().failure(range, error, revision);
    }

    private RangeReader reader() {
        return new RangeReader(view, revision, compactRevision, limits.readBudget());
    }

    private Reply range(Range range, RangeReader reader, boolean counted) {
        ErrorCode error = check(range);
        if (error != null) {
            return authorization().failure(range, error, revision);
        }
        try (Hold _ = hold()) {
            return reader.read(range, counted);
        }
    }

    /**
     * Returns the most keys that an operation examines; empty if that is unknown. It reads no values and checks no
     * permissions, so use it only to schedule the operation.
     */
    public OptionalLong examinedKeys(Operation operation) {
        try (Hold _ = hold()) {
            long keys = ReadCost.keys(view, operation);
            return keys < ReadCost.UNKNOWN ? OptionalLong.of(keys) : OptionalLong.empty();
        }
    }

    private @Nullable ErrorCode check(Operation operation) {
        return check(operation, limits);
    }

    private @Nullable ErrorCode check(Operation operation, Limits admitted) {
        ErrorCode error = OperationValidator.check(operation, admitted);
        return error == null ? authorization().check(operation) : error;
    }

    /**
     * Answers a read-only transaction: a {@link Reply.TxnReply} or a {@link Reply.Failure}.
     *
     * @throws IllegalArgumentException if the transaction is not read-only
     */
    public Reply read(Txn txn) {
        return read(txn, limits);
    }

    /** The same for a node that admits requests of another size. */
    public Reply read(Txn txn, Limits admitted) {
        if (!txn.isReadOnly()) {
            throw new IllegalArgumentException("a view can only answer a transaction without puts and deletes");
        }
        ErrorCode error = check(txn, admitted);
        if (error != null) {
            return authorization().failure(txn, error, revision);
        }
        try (Hold _ = hold()) {
            return new TxnReader(view, revision, compactRevision, limits.readTxnBudget()).run(txn);
        }
    }

    /**
     * Returns the keys in {@code [from, to)} with their versions, ascending; {@code to} null for no end. Requires an open
     * {@link #hold()}.
     */
    public VersionCursor cursor(byte[] from, byte @Nullable [] to) {
        authorization().requireRead(from, to);
        return view.range(from, to);
    }

    /**
     * Returns the readable versions of a key, including deletions, from the newest one at or below a revision to the oldest.
     * Requires an open {@link #hold()}.
     */
    public VersionCursor history(byte[] key, long fromRevision) {
        authorization().requireRead(key, Keys.successor(key));
        return fromRevision < compactRevision
                ? VersionCursor.EMPTY
                : new ReadableVersions(view.versions(key, fromRevision, Keys.successor(key)), compactRevision);
    }

    /**
     * Returns the changes of all keys in order, up to {@link #revision()}. Requires an open {@link #hold()}. They are
     * complete if the first revision is not below the compacted one, of this view or of an earlier held one of the
     * {@linkplain #isOfSameStore same store}.
     *
     * @param fromRevision the first revision
     * @param fromSubRevision the first change of that revision, from 0
     */
    public VersionCursor changes(long fromRevision, int fromSubRevision) {
        authorization().requireAdministrator();
        return view.changes(fromRevision, fromSubRevision);
    }

    /** The same for a reader that passes each change once, and so should not displace what caches have for others. */
    public VersionCursor scanChanges(long fromRevision, int fromSubRevision) {
        authorization().requireAdministrator();
        return view.scanChanges(fromRevision, fromSubRevision);
    }

    /**
     * Returns the first key in {@code [from, to)} that may have a {@link #history}, also if it is deleted; null if there is
     * none. Requires an open {@link #hold()}.
     */
    public byte @Nullable [] firstStoredKey(byte[] from, byte @Nullable [] to) {
        authorization().requireRead(from, to);
        VersionCursor versions = view.versions(from, Long.MAX_VALUE, to);
        return versions.next() ? versions.key() : null;
    }

    /**
     * Passes on the keys in {@code [from, to)} that a readable revision has written or deleted. Requires an open
     * {@link #hold()}.
     */
    public void keysChangedBy(long changeRevision, byte[] from, byte @Nullable [] to, Consumer<byte[]> receiver) {
        authorization().requireRead(from, to);
        VersionCursor changes = view.changes(changeRevision, 0);
        while (changes.next() && changes.info().modRevision() == changeRevision) {
            if (Keys.compare(changes.key(), from) >= 0 && Keys.isBefore(changes.key(), to)) {
                receiver.accept(changes.key());
            }
        }
    }

    /** Returns the version of a key that a change replaced; null if the key did not exist, or if that version was compacted. */
    public @Nullable KeyValue before(byte[] key, long revision) {
        authorization().requireRead(key, Keys.successor(key));
        if (revision - 1 < Math.max(1, compactRevision)) {
            return null;
        }
        try (Hold _ = hold()) {
            Version version = view.at(revision - 1).get(key);
            return version == null ? null : KeyValue.of(key, version);
        }
    }

    /**
     * Returns whether the other view shows an earlier or later state of the same data; false if a snapshot was installed
     * between them.
     */
    public boolean isOfSameStore(ReadView other) {
        return store.equals(other.store);
    }

    /** Returns the number of keys in {@code [from, to)}; {@code to} null for no end. */
    public long count(byte[] from, byte @Nullable [] to) {
        authorization().requireRead(from, to);
        try (Hold _ = hold()) {
            return view.count(from, to);
        }
    }

    /**
     * Returns the hash of all keys and their values at a revision. It is the same on every member, regardless of later
     * commands and compactions. Reads the whole state.
     *
     * @throws IllegalArgumentException if the revision is compacted, or in the future
     */
    public long hash(long atRevision) {
        return hash(atRevision, () -> {});
    }

    /**
     * The same, for a client that can give up.
     *
     * @param beforeKey runs before each key is read; its exception ends the read
     */
    public long hash(long atRevision, Runnable beforeKey) {
        authorization().requireAdministrator();
        try (Hold _ = hold()) {
            return hash(at(atRevision), atRevision, beforeKey);
        }
    }

    /** Returns the state after a readable revision. Requires an open {@link #hold()}. */
    StateView at(long atRevision) {
        if (atRevision > revision || atRevision < compactRevision) {
            throw new IllegalArgumentException("revision " + atRevision + " is not between the compacted revision "
                    + compactRevision() + " and the current one " + revision);
        }
        return atRevision == revision ? view : view.at(atRevision);
    }

    private static long hash(StateView at, long atRevision, Runnable beforeKey) {
        StateHash hash = new StateHash(atRevision);
        VersionCursor versions = at.range(FIRST_KEY, null);
        while (versions.next()) {
            beforeKey.run();
            hash.add(versions.key(), versions.version());
        }
        return hash.value();
    }
}
