package dev.paxoskv.node.statemachine.command;

import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.util.Arrays;

/**
 * A key with one of its versions, for replies. The arrays are shared with the store and must not be changed.
 *
 * @param value empty if the reader requested only keys
 */
public record KeyValue(byte[] key, byte[] value, long createRevision, long modRevision, long version, long lease) {

    private static final byte[] NO_VALUE = new byte[0];

    /** Creates a key with one of its versions. */
    public static KeyValue of(byte[] key, Version version) {
        return new KeyValue(
                key,
                version.value(),
                version.createRevision(),
                version.modRevision(),
                version.version(),
                version.lease());
    }

    /** Creates a key with one of its versions, without the value. */
    public static KeyValue of(byte[] key, VersionInfo info) {
        return new KeyValue(key, NO_VALUE, info.createRevision(), info.modRevision(), info.version(), info.lease());
    }

    public KeyValue withoutValue() {
        return new KeyValue(key, NO_VALUE, createRevision, modRevision, version, lease);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof KeyValue that
                && createRevision == that.createRevision
                && modRevision == that.modRevision
                && version == that.version
                && lease == that.lease
                && Arrays.equals(key, that.key)
                && Arrays.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * Arrays.hashCode(key) + Arrays.hashCode(value)) + Long.hashCode(modRevision);
    }

    @Override
    public String toString() {
        return "KeyValue[key=" + Keys.printable(key) + ", value=" + value.length + " bytes, createRevision="
                + createRevision + ", modRevision=" + modRevision + ", version=" + version + ", lease=" + lease + "]";
    }
}
