package dev.paxoskv.node.simulation.clients;

import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.Operation;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The operations that clients have requested. A payload in the log contains only the number of its operation. So the
 * simulator needs no encoding, and finds an unexpected payload immediately.
 */
public final class Operations {
    private static final byte WRITE = 1;
    private static final byte OPEN_SESSION = 2;
    private static final byte OTHER = 3;

    private final TreeMap<Long, ClientWrite> writes = new TreeMap<>();
    private final TreeMap<Long, Operation> others = new TreeMap<>();

    /** A write of a client. Every value is unique in its run. */
    public sealed interface ClientWrite {

        String key();

        /** The value of the key after a successful write; null if the key is deleted. */
        @Nullable String value();
    }

    public record Put(String key, String value) implements ClientWrite {}

    public record Delete(String key) implements ClientWrite {
        @Override
        public @Nullable String value() {
            return null;
        }
    }

    public record TokenWrite(String key, String value, long token) implements ClientWrite {}

    /** Writes the value if the key holds the expected one (null: if the key does not exist). */
    public record CompareAndSet(String key, @Nullable String expected, String value) implements ClientWrite {}

    /** Stores a write and returns its payload, with padding. */
    public byte[] payload(long number, ClientWrite write, int padding) {
        writes.put(number, write);
        return ByteBuffer.allocate(1 + Long.BYTES + padding)
                .put(WRITE)
                .putLong(number)
                .array();
    }

    /**
     * Stores any other operation and returns its payload. The {@code ReferenceStore} copies its effect from the state
     * machine.
     */
    public byte[] payload(long number, Operation operation) {
        others.put(number, operation);
        return ByteBuffer.allocate(1 + Long.BYTES).put(OTHER).putLong(number).array();
    }

    /** The payload of a command in the log. */
    public static byte[] payload(Command command) {
        byte[] payload = new byte[command.payload().size()];
        command.payload().bytes().get(payload);
        return payload;
    }

    /** The payload that opens a member's session. */
    public static byte[] openSession(long member, long incarnation) {
        return ByteBuffer.allocate(1 + 2 * Long.BYTES)
                .put(OPEN_SESSION)
                .putLong(member)
                .putLong(incarnation)
                .array();
    }

    /** Whether a client requested this payload, or it opens a session. */
    public boolean isKnown(byte[] payload) {
        return payload.length > 0
                && switch (payload[0]) {
                    case OPEN_SESSION -> true;
                    case WRITE -> writes.containsKey(number(payload));
                    case OTHER -> others.containsKey(number(payload));
                    default -> false;
                };
    }

    public static boolean isWrite(byte[] payload) {
        return payload[0] == WRITE;
    }

    public static boolean isOther(byte[] payload) {
        return payload[0] == OTHER;
    }

    /** The number of the write. */
    public static long number(byte[] payload) {
        return ByteBuffer.wrap(payload).getLong(1);
    }

    /** The member whose session this payload opens. */
    static long openingMember(byte[] payload) {
        return ByteBuffer.wrap(payload).getLong(1);
    }

    private ClientWrite write(byte[] payload) {
        return write(number(payload));
    }

    /** The write of this number; a client must have requested it. */
    public ClientWrite write(long number) {
        return Objects.requireNonNull(writes.get(number));
    }

    /** The operation of a payload, for the state machine. */
    public Operation operation(byte[] payload) {
        if (isOther(payload)) {
            return Objects.requireNonNull(others.get(number(payload)));
        }
        if (!isWrite(payload)) {
            ByteBuffer in = ByteBuffer.wrap(payload);
            return new Operation.OpenSession(in.getLong(1), in.getLong(1 + Long.BYTES));
        }
        return switch (write(payload)) {
            case Put(String key, String value) -> Operation.Put.of(bytes(key), bytes(value));
            case Delete(String key) -> Operation.DeleteRange.of(bytes(key));
            case TokenWrite(String key, String value, long token) ->
                new Operation.TokenWrite(bytes(key), bytes(value), token);
            case CompareAndSet(String key, String expected, String value) ->
                new Operation.Txn(
                        List.of(holds(key, expected)),
                        List.of(Operation.Put.of(bytes(key), bytes(value))),
                        List.of(Operation.Range.of(bytes(key))));
        };
    }

    private static Compare holds(String key, @Nullable String expected) {
        return expected == null
                ? Compare.number(bytes(key), Compare.Target.VERSION, Compare.Result.EQUAL, 0)
                : Compare.value(bytes(key), Compare.Result.EQUAL, bytes(expected));
    }

    public String describe(byte[] payload) {
        if (payload.length == 0) {
            return "?";
        }
        if (isOther(payload)) {
            return String.valueOf(others.get(number(payload)));
        }
        return isWrite(payload) ? "w" + number(payload) : "open";
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
