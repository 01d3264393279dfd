package dev.paxoskv.node.paxos.model;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The value of a log slot.
 *
 * <p>An entry has one binary format, which is created once and used by the journal, the log and the network. It has a
 * kind byte, then the fields of that kind, big-endian. A kind that this version does not know becomes {@link Unknown}.
 * A node can store and forward it, but stops when it has to apply it.
 *
 * <p>Entries are immutable; {@link #encoded()} is not copied and must not be changed.
 */
public sealed interface Entry {

    /** The binary format. */
    byte[] encoded();

    /** The size of the binary format in bytes, for limits and flow control. */
    int size();

    /**
     * Parses the binary format.
     *
     * @throws IllegalArgumentException if the bytes are not a valid entry of their kind
     */
    static Entry decode(byte[] encoded) {
        return EntryEncoding.decode(encoded);
    }

    /** Whether these bytes are a {@link Reconfiguration}, without decoding the rest. */
    static boolean isReconfiguration(byte[] encoded) {
        return encoded.length > 0 && encoded[0] == EntryEncoding.KIND_RECONFIGURATION;
    }

    /** An entry without effect. It fills a gap, or gives a new leader a slot of its own ballot. */
    enum NoOp implements Entry {
        /** The only instance. */
        NO_OP;

        private static final byte[] ENCODED = {EntryEncoding.KIND_NO_OP};

        @Override
        public byte[] encoded() {
            return ENCODED;
        }

        @Override
        public int size() {
            return ENCODED.length;
        }
    }

    /** Commands that share a slot: all that arrived during the previous write to the disk. */
    final class Batch implements Entry {
        private final List<Command> commands;
        private final @Nullable Stamp stamp;
        private final byte[] encoded;

        private Batch(List<Command> commands, @Nullable Stamp stamp, byte[] encoded) {
            this.commands = commands;
            this.stamp = stamp;
            this.encoded = encoded;
        }

        /**
         * Creates a batch of these commands, in this order.
         *
         * @throws IllegalArgumentException if there are none
         */
        public static Batch of(List<Command> commands) {
            return of(commands, null);
        }

        /** The same with a stamp. */
        public static Batch of(List<Command> commands, @Nullable Stamp stamp) {
            if (commands.isEmpty()) {
                throw new IllegalArgumentException("a batch needs at least one command");
            }
            List<Command> copy = List.copyOf(commands);
            return new Batch(copy, stamp, EntryEncoding.encodeBatch(copy, stamp));
        }

        static Batch decoded(List<Command> commands, @Nullable Stamp stamp, byte[] encoded) {
            return new Batch(commands, stamp, encoded);
        }

        /** The commands, in execution order. */
        public List<Command> commands() {
            return commands;
        }

        /** The time at which the leader proposed the batch; null below the feature level of stamps. */
        public @Nullable Stamp stamp() {
            return stamp;
        }

        @Override
        public byte[] encoded() {
            return encoded;
        }

        @Override
        public int size() {
            return encoded.length;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Batch that && Arrays.equals(encoded, that.encoded);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(encoded);
        }

        @Override
        public String toString() {
            return "Batch" + commands;
        }
    }

    /**
     * Changes the members. If it is chosen at slot s, it is in force from slot s + alpha: {@link Configurations}.
     *
     * @param configuration the new configuration
     */
    record Reconfiguration(Configuration configuration) implements Entry {
        @Override
        public byte[] encoded() {
            return EntryEncoding.encodeReconfiguration(configuration);
        }

        @Override
        public int size() {
            return encoded().length;
        }
    }

    /** An entry of a kind that only newer versions know. */
    final class Unknown implements Entry {
        private final byte[] encoded;

        Unknown(byte[] encoded) {
            this.encoded = encoded;
        }

        /** The kind byte. */
        public int kind() {
            return encoded[0];
        }

        @Override
        public byte[] encoded() {
            return encoded;
        }

        @Override
        public int size() {
            return encoded.length;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Unknown that && Arrays.equals(encoded, that.encoded);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(encoded);
        }

        @Override
        public String toString() {
            return "Unknown[kind " + kind() + ", " + encoded.length + " bytes]";
        }
    }
}
