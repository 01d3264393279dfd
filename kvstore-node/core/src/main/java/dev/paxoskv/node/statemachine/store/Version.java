package dev.paxoskv.node.statemachine.store;

import java.util.Arrays;

/**
 * A version of a key, or a tombstone: the key was deleted at {@code modRevision}.
 *
 * <p>A key changes at most once per revision, so {@code (key, modRevision)} identifies a version. Immutable; the value is
 * shared and must not be changed.
 *
 * @param modRevision the revision of the change that created this version
 * @param subRevision the position of that change among the changes of its revision, from 0
 * @param createRevision the revision of the put that created the key; 0 for a tombstone
 * @param version the number of writes since the key was created, from 1; 0 for a tombstone
 * @param lease the lease of the key; 0 for none
 * @param value the value; empty for a tombstone
 */
public record Version(long modRevision, int subRevision, long createRevision, long version, long lease, byte[] value) {

    private static final byte[] NO_VALUE = new byte[0];

    /** Returns the tombstone of a key that the given change deleted. */
    public static Version tombstone(long modRevision, int subRevision) {
        return new Version(modRevision, subRevision, 0, 0, 0, NO_VALUE);
    }

    /** Returns whether this is a tombstone. */
    public boolean isTombstone() {
        return version == 0;
    }

    /** Returns this version without its value. */
    public VersionInfo info() {
        return new VersionInfo(modRevision, createRevision, version, lease, value.length);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Version that
                && modRevision == that.modRevision
                && subRevision == that.subRevision
                && createRevision == that.createRevision
                && version == that.version
                && lease == that.lease
                && Arrays.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(modRevision) + Arrays.hashCode(value);
    }
}
