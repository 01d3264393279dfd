package dev.paxoskv.node.paxos.model;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * The initial state of a cluster. Every member stores it durably before it votes, and it never changes.
 *
 * @param cluster the cluster's id
 * @param alpha the window of Lamport's alpha rule, in slots: at least 1, see {@link Configurations}
 * @param configuration the first members; counts as chosen at slot 0
 */
public record Genesis(ClusterId cluster, int alpha, Configuration configuration) {
    private static final byte FORMAT = 1;

    /**
     * Checks the window.
     *
     * @throws IllegalArgumentException if alpha is below 1
     */
    public Genesis {
        if (alpha < 1) {
            throw new IllegalArgumentException("alpha must be at least 1, got " + alpha);
        }
    }

    /**
     * Whether the cluster began with the data of another one. It then has a single first voter, and continues the epochs of
     * its source or, if that is an etcd, starts above the base level.
     */
    public boolean isRestored() {
        return configuration.epoch() > 1
                || (configuration.voters().size() == 1 && configuration.featureLevel() > Configuration.BASE_LEVEL);
    }

    /** The binary format. */
    public byte[] encoded() {
        byte[] body = ConfigurationEncoding.encode(configuration);
        return ByteBuffer.allocate(1 + Long.BYTES + Integer.BYTES + body.length)
                .put(FORMAT)
                .putLong(cluster.value())
                .putInt(alpha)
                .put(body)
                .array();
    }

    /**
     * Parses the binary format.
     *
     * @throws IllegalArgumentException if the bytes are not a genesis in a supported format
     */
    public static Genesis decode(byte[] encoded) {
        try {
            ByteBuffer in = ByteBuffer.wrap(encoded);
            byte format = in.get();
            if (format != FORMAT) {
                throw new IllegalArgumentException(
                        "the genesis has format " + format + ", but this version supports only format " + FORMAT);
            }
            return new Genesis(new ClusterId(in.getLong()), in.getInt(), ConfigurationEncoding.decode(in));
        } catch (BufferUnderflowException tooShort) {
            throw new IllegalArgumentException("a genesis is cut short", tooShort);
        }
    }
}
