package dev.paxoskv.node.statemachine.memory;

import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.StateView;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A view over trees that do not change.
 *
 * @param live the current version of each key that exists
 * @param versions all versions, tombstones included
 * @param changes the same in the order in which they were written
 */
record MemoryView(
        PersistentTree<byte[], Version> live,
        PersistentTree<VersionKey, Version> versions,
        PersistentTree<ChangeKey, Version> changes)
        implements StateView {

    static final MemoryView EMPTY = new MemoryView(
            PersistentTree.empty(Keys.ORDER),
            PersistentTree.empty(VersionKey.ORDER),
            PersistentTree.empty(ChangeKey.ORDER));

    private static final byte[] FIRST_KEY = {};

    /** Returns this state with one more version, which need not be the newest of its key. */
    MemoryView with(byte[] key, Version version) {
        PersistentTree<VersionKey, Version> more = versions.with(new VersionKey(key, version.modRevision()), version);
        Version newest = Objects.requireNonNull(
                        more.from(new VersionKey(key, Long.MAX_VALUE)).next())
                .value();
        return new MemoryView(
                newest.isTombstone() ? live.without(key) : live.with(key, newest),
                more,
                changes.with(new ChangeKey(version.modRevision(), version.subRevision(), key), version));
    }

    /** Returns this state without a version that no current read needs. */
    MemoryView without(VersionKey superseded, Version version) {
        return new MemoryView(
                live,
                versions.without(superseded),
                changes.without(new ChangeKey(version.modRevision(), version.subRevision(), superseded.key())));
    }

    /** The version of a key after a revision, or null if the key did not exist. */
    @Nullable Version versionAt(byte[] key, long revision) {
        PersistentTree.Node<VersionKey, Version> node =
                versions.from(new VersionKey(key, revision)).next();
        if (node == null || Keys.compare(node.key().key(), key) != 0) {
            return null;
        }
        return node.value().isTombstone() ? null : node.value();
    }

    @Override
    public @Nullable Version get(byte[] key) {
        return live.get(key);
    }

    @Override
    public @Nullable VersionInfo info(byte[] key) {
        Version version = get(key);
        return version == null ? null : version.info();
    }

    @Override
    public VersionCursor range(byte[] from, byte @Nullable [] to) {
        return new MemoryCursor<>(live.from(from), key -> key, to);
    }

    @Override
    public long count(byte[] from, byte @Nullable [] to) {
        int end = to == null ? live.size() : live.countBefore(to);
        return Math.max(0, end - live.countBefore(from));
    }

    @Override
    public long size() {
        return live.size();
    }

    @Override
    public StateView at(long revision) {
        return new PastView(this, revision);
    }

    @Override
    public VersionCursor versions(byte[] from, long fromRevision, byte @Nullable [] to) {
        return new MemoryCursor<>(versions.from(new VersionKey(from, fromRevision)), VersionKey::key, to);
    }

    @Override
    public VersionCursor changes(long fromRevision, int fromSubRevision) {
        return new MemoryCursor<>(
                changes.from(new ChangeKey(fromRevision, fromSubRevision, FIRST_KEY)), ChangeKey::key, null);
    }

    @Override
    public long changesSince(long revision) {
        return (long) changes.size() - changes.countBefore(new ChangeKey(revision + 1, 0, FIRST_KEY));
    }

    @Override
    public long versionCount() {
        return versions.size();
    }
}
