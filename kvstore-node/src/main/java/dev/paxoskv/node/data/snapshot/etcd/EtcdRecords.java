package dev.paxoskv.node.data.snapshot.etcd;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import dev.paxoskv.etcd.KeyValue;
import dev.paxoskv.node.statemachine.store.Version;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The records of etcd's buckets: revisions as keys, protobuf messages as values. */
final class EtcdRecords {
    private static final int REVISION_BYTES = 2 * Long.BYTES + 1;
    private static final int SUB_REVISION_AT = Long.BYTES + 1;

    private EtcdRecords() {}

    /** A version of a key, or its tombstone. */
    record Change(byte[] key, Version version) {}

    /** A lease without its keys, which name it. */
    record Lease(long id, long ttl) {}

    /** The revision of a change: the main revision, an underscore, the sub-revision, and a "t" if it is a deletion. */
    static long revision(byte[] encoded) {
        boolean valid = (encoded.length == REVISION_BYTES || encoded.length == REVISION_BYTES + 1)
                && encoded[Long.BYTES] == '_'
                && encoded[0] >= 0;
        if (!valid) {
            throw BoltFile.damaged("it has an invalid revision of " + encoded.length + " bytes");
        }
        return ByteBuffer.wrap(encoded).getLong();
    }

    /** Returns the key of a change in the bucket of all changes. */
    static byte[] revision(long main, long sub, boolean deletion) {
        ByteBuffer encoded = ByteBuffer.allocate(REVISION_BYTES + (deletion ? 1 : 0));
        encoded.putLong(main).put((byte) '_').putLong(sub);
        return (deletion ? encoded.put((byte) 't') : encoded).array();
    }

    /**
     * Whether an element of the bucket of all changes only raises the revision. {@code etcdutl snapshot restore
     * --bump-revision} writes such a marker, and etcd never compacts it.
     */
    static boolean isMarker(byte[] revision, byte[] value) {
        return value.length == 0
                && revision.length == REVISION_BYTES
                && ByteBuffer.wrap(revision).getLong(SUB_REVISION_AT) == 0;
    }

    /** Reads an element of the bucket of all changes that is no marker. */
    static Change change(byte[] revision, byte[] value) {
        long main = revision(revision);
        long sub = ByteBuffer.wrap(revision).getLong(SUB_REVISION_AT);
        Fields fields = Fields.read(value, main);
        byte[] key = fields.bytes[1];
        if (key.length == 0 || sub < 0 || sub > Integer.MAX_VALUE) {
            throw BoltFile.damaged("the change of revision " + main + " has no key, or an invalid sub-revision");
        }
        if (revision.length > REVISION_BYTES) {
            return new Change(key, Version.tombstone(main, (int) sub));
        }
        Version version =
                new Version(main, (int) sub, fields.numbers[2], fields.numbers[4], fields.numbers[6], fields.bytes[5]);
        if (fields.numbers[3] != main
                || version.version() < 1
                || version.createRevision() < 1
                || version.createRevision() > main) {
            throw BoltFile.damaged("the change of revision " + main + " has invalid revisions");
        }
        return new Change(key, version);
    }

    /** Reads an element of the bucket of all leases. */
    static Lease lease(byte[] value) {
        Fields fields = Fields.read(value, 0);
        return new Lease(fields.numbers[1], fields.numbers[2]);
    }

    /** Returns the value of a change in the bucket of all changes. That of a deletion has only the key. */
    static byte[] encode(byte[] key, Version version) {
        KeyValue.Builder encoded = KeyValue.newBuilder().setKey(UnsafeByteOperations.unsafeWrap(key));
        if (!version.isTombstone()) {
            encoded.setCreateRevision(version.createRevision())
                    .setModRevision(version.modRevision())
                    .setVersion(version.version())
                    .setValue(UnsafeByteOperations.unsafeWrap(version.value()))
                    .setLease(version.lease());
        }
        return encoded.build().toByteArray();
    }

    /** Returns the value of a lease in the bucket of all leases. */
    static byte[] encode(Lease lease) throws IOException {
        int size =
                CodedOutputStream.computeInt64Size(1, lease.id()) + CodedOutputStream.computeInt64Size(2, lease.ttl());
        byte[] encoded = new byte[size];
        CodedOutputStream out = CodedOutputStream.newInstance(encoded);
        out.writeInt64(1, lease.id());
        out.writeInt64(2, lease.ttl());
        return encoded;
    }

    /** The fields of a message of numbers and byte strings, by their numbers. Fields of later versions are skipped. */
    private static final class Fields {
        private static final int COUNT = 8;

        private final long[] numbers = new long[COUNT];
        private final byte[][] bytes = new byte[COUNT][0];

        static Fields read(byte[] message, long revision) {
            Fields fields = new Fields();
            CodedInputStream in = CodedInputStream.newInstance(message);
            try {
                for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                    fields.readField(in, tag);
                }
                return fields;
            } catch (IOException invalid) {
                throw BoltFile.damaged(
                        "a record of revision " + revision + " is invalid (" + invalid.getMessage() + ")");
            }
        }

        private void readField(CodedInputStream in, int tag) throws IOException {
            int number = WireFormat.getTagFieldNumber(tag);
            int type = WireFormat.getTagWireType(tag);
            if (number < COUNT && type == WireFormat.WIRETYPE_VARINT) {
                numbers[number] = in.readInt64();
            } else if (number < COUNT && type == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                bytes[number] = in.readByteArray();
            } else {
                in.skipField(tag);
            }
        }
    }
}
