package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.store.BinaryWriter;
import dev.paxoskv.node.statemachine.store.BorrowedVersion;
import dev.paxoskv.node.statemachine.store.StateSink;
import dev.paxoskv.node.statemachine.store.Version;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * Writes the counters and the session table of a {@link CapturedState} to a {@link StateSink} that has received its
 * versions. A state machine on that state then continues where the capture was taken.
 */
public final class StateRestorer {

    private StateRestorer() {}

    /**
     * Completes a state.
     *
     * @param sink has received all versions
     * @param counters {@link CapturedState#counters()}
     * @param sessions {@link CapturedState#sessions()}, or these {@linkplain #withoutSessions without sessions}
     */
    public static void complete(StateSink sink, byte[] counters, byte[] sessions) {
        SavedState.put(sink::putMeta, counters, sessions);
    }

    /** Adds {@link CapturedState#authors()} to a state. */
    public static void addAuthors(StateSink sink, byte[] authors) {
        if (authors.length > 0) {
            sink.putMeta(SavedState.AUTHORS, authors);
        }
    }

    /**
     * Returns a sink for a state that continues at a higher revision. Its versions keep their revisions. All earlier revisions
     * count as compacted, so clients that know them read everything again.
     *
     * @param sink receives the state
     * @param added the number to add to the revision; 0 to change nothing
     */
    public static StateSink withHigherRevision(StateSink sink, long added) {
        return added == 0 ? sink : withMeta(sink, (name, entry) -> SavedState.withHigherRevision(name, entry, added));
    }

    /** Returns a sink for an {@link ImportedState} that follows the etcd from which it comes. */
    public static StateSink following(StateSink sink) {
        return withTables(sink, tables -> {
            AuthTable auth = new AuthTable();
            AuthTableCodec.decode(tables, auth);
            return FollowStateCodec.encode(FollowState.following(auth.state().revision()), tables);
        });
    }

    /** Returns a sink that changes whether a state follows an etcd. */
    public static StateSink withFollowState(StateSink sink, UnaryOperator<FollowState> change) {
        return withTables(sink, tables -> {
            FenceCodec.Decoded fenced = FenceCodec.decode(tables);
            FollowStateCodec.Decoded found = FollowStateCodec.decode(fenced.others());
            return fenced.with(FollowStateCodec.encode(change.apply(found.state()), found.others()));
        });
    }

    /** Returns a sink that removes the fence of a state. */
    public static StateSink withoutFence(StateSink sink) {
        return withTables(sink, tables -> FenceCodec.decode(tables).others());
    }

    private static StateSink withTables(StateSink sink, UnaryOperator<byte[]> change) {
        return withMeta(sink, (name, entry) -> SavedState.withTables(name, entry, change));
    }

    private static StateSink withMeta(StateSink sink, BiFunction<String, byte[], byte[]> change) {
        return new StateSink() {
            @Override
            public void expectRevisionOrder(long compactRevision) {
                sink.expectRevisionOrder(compactRevision);
            }

            @Override
            public void add(byte[] key, Version version) {
                sink.add(key, version);
            }

            @Override
            public void addAll(List<BorrowedVersion> versions) {
                sink.addAll(versions);
            }

            @Override
            public void putMeta(String name, byte[] value) {
                sink.putMeta(name, change.apply(name, value));
            }
        };
    }

    /**
     * Returns the leases, users, quotas, classes and times of {@link CapturedState#sessions()}, without the sessions. This is for a
     * state that continues in another cluster. The members of the old cluster are not there, and the login tokens that
     * they issued are no longer valid.
     */
    public static byte[] withoutSessions(byte[] sessions) {
        QuotaTable quotas = new QuotaTable();
        ClassTable classes = new ClassTable();
        AuthTable auth = new AuthTable();
        FenceCodec.Decoded fenced = FenceCodec.decode(sessions);
        FollowStateCodec.Decoded followed = FollowStateCodec.decode(fenced.others());
        RevisionTimesCodec.Decoded dated = RevisionTimesCodec.decode(followed.others());
        byte[] others = AuthTableCodec.decode(
                QuotaTableCodec.decode(ClassTableCodec.decode(dated.others(), classes), quotas), auth);
        BinaryWriter tables = QuotaTableCodec.encode(
                quotas, AuthTableCodec.withoutTokenKeys(auth.state(), LeaseTableCodec.withoutSessions(others)));
        return fenced.with(FollowStateCodec.encode(
                        followed.state(),
                        RevisionTimesCodec.encode(dated.times(), ClassTableCodec.encode(classes, tables)))
                .toBytes());
    }
}
