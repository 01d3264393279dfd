package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.session.SessionTable;
import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import dev.paxoskv.node.statemachine.store.LazyBytes;
import dev.paxoskv.node.statemachine.store.StateHash;
import dev.paxoskv.node.statemachine.store.StateStore;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/** Everything but the versions: the counters and the tables, which the state machine saves in the store's meta entries. */
final class SavedState {

    private static final String COUNTERS = "statemachine.counters";
    private static final String SESSIONS = "statemachine.sessions";

    /** An entry of its own, which a stored state can lack. */
    static final String AUTHORS = "statemachine.authors";

    private static final String KEPT = "statemachine.kept";

    private static final int FORMAT = 1;

    private final StateStore store;
    private final Revisions revisions;
    private final StateHash chain;
    private final SessionTable sessions;
    private final LeaseTable leases;
    private final AuthTable auth;
    private final QuotaTable quotas;
    private final ClassTable classes;
    private final FollowCommands follow;
    private final Fence fence;

    SavedState(
            StateStore store,
            Revisions revisions,
            StateHash chain,
            SessionTable sessions,
            LeaseTable leases,
            AuthTable auth,
            QuotaTable quotas,
            ClassTable classes,
            FollowCommands follow,
            Fence fence) {
        this.store = store;
        this.revisions = revisions;
        this.chain = chain;
        this.sessions = sessions;
        this.leases = leases;
        this.auth = auth;
        this.quotas = quotas;
        this.classes = classes;
        this.follow = follow;
        this.fence = fence;
    }

    void save(long appliedSlot) {
        long kept = revisions.kept().after();
        boolean keeps = kept != KeptRevisions.NONE;
        Counters counters = new Counters(
                appliedSlot, revisions.current(), revisions.compacted(), keeps ? kept : Revisions.NEVER, chain.value());
        store.putMeta(COUNTERS, counters.encode());
        if (keeps) {
            store.putMeta(KEPT, revisions.kept().encode());
        }
        store.putMeta(SESSIONS, tables());
        LazyBytes authors = revisions.authors().encode();
        if (authors.length() > 0 || store.meta(AUTHORS) != null) {
            store.putMeta(AUTHORS, authors);
        }
    }

    /** Writes the entries, for example those of a capture of another state machine. */
    static void put(BiConsumer<String, byte[]> meta, byte[] counters, byte[] sessions) {
        meta.accept(COUNTERS, counters);
        meta.accept(SESSIONS, sessions);
    }

    /** Encodes the counters. */
    byte[] counters(long appliedSlot) {
        return counters(appliedSlot, revisions.current(), revisions.compacted(), chain.value());
    }

    static byte[] counters(long appliedSlot, long revision, long compactRevision, long chainHash) {
        return new Counters(appliedSlot, revision, compactRevision, Revisions.NEVER, chainHash).encode();
    }

    /** The sessions, the leases, the users, the quotas, the classes and the times of revisions, in bytes. */
    LazyBytes tables() {
        return tables(LeaseTableCodec.encode(sessions, leases));
    }

    /** The same in an order that is equal on all members. */
    byte[] sortedTables() {
        return tables(LeaseTableCodec.encodeSorted(sessions, leases)).get();
    }

    private LazyBytes tables(BinaryWriter sessionsAndLeases) {
        BinaryWriter others = QuotaTableCodec.encode(quotas, AuthTableCodec.encode(auth.state(), sessionsAndLeases));
        BinaryWriter dated = RevisionTimesCodec.encode(revisions.times(), ClassTableCodec.encode(classes, others));
        return FenceCodec.encode(fence.id(), FollowStateCodec.encode(follow.state(), dated))
                .toLazyBytes();
    }

    /** Restores everything from the store; returns the applied slot. A store without saved state is new. */
    long restore() {
        byte[] counters = store.meta(COUNTERS);
        byte[] table = store.meta(SESSIONS);
        if (counters == null || table == null) {
            requireFresh(counters == null && table == null);
            return 0;
        }
        Counters saved = Counters.of(counters);
        FenceCodec.Decoded fenced = FenceCodec.decode(table);
        fence.restore(fenced.id());
        FollowStateCodec.Decoded followed = FollowStateCodec.decode(fenced.others());
        follow.restore(followed.state());
        RevisionTimesCodec.Decoded dated = RevisionTimesCodec.decode(followed.others());
        revisions.restore(saved.revision, saved.compactRevision, dated.times());
        chain.reset(saved.chainHash);
        byte[] authors = store.meta(AUTHORS);
        if (authors != null) {
            revisions.authors().restore(authors, saved.revision);
        }
        byte[] kept = store.meta(KEPT);
        if (kept != null) {
            revisions.kept().restore(kept, saved.keptRevision);
        }
        byte[] withoutQuotas = QuotaTableCodec.decode(ClassTableCodec.decode(dated.others(), classes), quotas);
        LeaseTableCodec.decode(AuthTableCodec.decode(withoutQuotas, auth), sessions, leases);
        leases.attachAll(store);
        return saved.appliedSlot;
    }

    /**
     * Returns a meta entry for a state at a higher revision. All earlier revisions count as compacted.
     *
     * @param added the number to add to the revision
     */
    static byte[] withHigherRevision(String name, byte[] entry, long added) {
        if (!name.equals(COUNTERS)) {
            return entry;
        }
        Counters saved = Counters.of(entry);
        long revision = saved.revision + added;
        return counters(saved.appliedSlot, revision, revision, saved.chainHash);
    }

    /** Returns a meta entry for a state with other {@link #tables()}. */
    static byte[] withTables(String name, byte[] entry, UnaryOperator<byte[]> change) {
        return name.equals(SESSIONS) ? change.apply(entry) : entry;
    }

    /**
     * @param keptRevision no space of later changes was freed. A release that frees it regardless writes {@link Revisions#NEVER}
     *     here first, and so does a snapshot
     */
    private record Counters(long appliedSlot, long revision, long compactRevision, long keptRevision, long chainHash) {
        byte[] encode() {
            return new BinaryWriter()
                    .putByte(FORMAT)
                    .putFixed(appliedSlot)
                    .putFixed(revision)
                    .putFixed(compactRevision)
                    .putFixed(keptRevision)
                    .putFixed(chainHash)
                    .toBytes();
        }

        static Counters of(byte[] entry) {
            BinaryReader in = new BinaryReader(entry, "counters of the state machine");
            if (in.getByte() != FORMAT) {
                throw in.damaged("an unknown format");
            }
            long appliedSlot = in.getFixed();
            long revision = in.getFixed();
            long compactRevision = in.getFixed();
            Counters counters = new Counters(appliedSlot, revision, compactRevision, in.getFixed(), in.getFixed());
            in.requireEnd();
            return counters;
        }
    }

    private void requireFresh(boolean nothingSaved) {
        if (!nothingSaved || store.versionCount() != 0) {
            throw new IllegalStateException(
                    "the store holds keys or sessions, but not the counters that belong to them:"
                            + " the data directory is damaged");
        }
    }
}
