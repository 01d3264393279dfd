package dev.paxoskv.node.paxos.model;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The binary format of {@link Entry} and {@link Configuration}: big-endian, with a kind byte first. */
final class EntryEncoding {
    static final byte KIND_NO_OP = 1;
    static final byte KIND_BATCH = 2;
    static final byte KIND_RECONFIGURATION = 3;
    static final byte KIND_STAMPED_BATCH = 4;

    private EntryEncoding() {}

    static Entry decode(byte[] encoded) {
        if (encoded.length == 0) {
            throw new IllegalArgumentException("an entry needs at least a kind byte");
        }
        return switch (encoded[0]) {
            case KIND_NO_OP -> Entry.NoOp.NO_OP;
            case KIND_BATCH, KIND_STAMPED_BATCH -> decodeBatch(encoded);
            case KIND_RECONFIGURATION -> decodeReconfiguration(encoded);
            default -> new Entry.Unknown(encoded);
        };
    }

    static byte[] encodeBatch(List<Command> commands, @Nullable Stamp stamp) {
        int size = 1 + (stamp == null ? 0 : Stamp.BYTES) + Integer.BYTES;
        for (Command command : commands) {
            size = Math.addExact(size, command.encodedSize());
        }
        ByteBuffer out = ByteBuffer.allocate(size);
        if (stamp == null) {
            out.put(KIND_BATCH);
        } else {
            out.put(KIND_STAMPED_BATCH).putLong(stamp.millis()).putLong(stamp.jumpMillis());
        }
        out.putInt(commands.size());
        for (Command command : commands) {
            out.putLong(command.session())
                    .putLong(command.sequence())
                    .putLong(command.lowWaterMark())
                    .putInt(command.payload().size())
                    .put(command.payload().bytes());
        }
        return out.array();
    }

    private static Entry.Batch decodeBatch(byte[] encoded) {
        ByteBuffer in = ByteBuffer.wrap(encoded, 1, encoded.length - 1);
        try {
            Stamp stamp = encoded[0] == KIND_STAMPED_BATCH ? new Stamp(in.getLong(), in.getLong()) : null;
            int count = in.getInt();
            if (count <= 0 || count > in.remaining() / Command.HEADER_BYTES) {
                throw new IllegalArgumentException("a batch cannot hold " + count + " commands");
            }
            List<Command> commands = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                commands.add(new Command(in.getLong(), in.getLong(), in.getLong(), payload(encoded, in)));
            }
            requireEnd(in);
            return Entry.Batch.decoded(List.copyOf(commands), stamp, encoded);
        } catch (BufferUnderflowException tooShort) {
            throw new IllegalArgumentException("a batch is cut short", tooShort);
        }
    }

    /** Returns the next field of an entry as a part of the entry's array, which the batch keeps anyway. */
    private static Payload payload(byte[] encoded, ByteBuffer in) {
        int length = length(in);
        Payload payload = new Payload(encoded, in.position(), length);
        in.position(in.position() + length);
        return payload;
    }

    static byte[] encodeReconfiguration(Configuration configuration) {
        byte[] body = ConfigurationEncoding.encode(configuration);
        return ByteBuffer.allocate(1 + body.length)
                .put(KIND_RECONFIGURATION)
                .put(body)
                .array();
    }

    private static Entry.Reconfiguration decodeReconfiguration(byte[] encoded) {
        ByteBuffer in = ByteBuffer.wrap(encoded, 1, encoded.length - 1);
        try {
            Configuration configuration = ConfigurationEncoding.decode(in);
            requireEnd(in);
            return new Entry.Reconfiguration(configuration);
        } catch (BufferUnderflowException tooShort) {
            throw new IllegalArgumentException("a reconfiguration is cut short", tooShort);
        }
    }

    static byte[] bytes(ByteBuffer in) {
        byte[] bytes = new byte[length(in)];
        in.get(bytes);
        return bytes;
    }

    private static int length(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException("invalid field length: " + length + " bytes");
        }
        return length;
    }

    private static void requireEnd(ByteBuffer in) {
        if (in.hasRemaining()) {
            throw new IllegalArgumentException(in.remaining() + " unexpected bytes after the end of an entry");
        }
    }
}
