package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.RequestSize;
import java.time.Duration;

/**
 * The settings of a replica.
 *
 * @param tuning the limits and times of the protocol
 * @param tick the length of a tick
 * @param limits the limits of the state machine, the same on every member
 * @param requestTimeout the timeout of clients' requests
 * @param checkpointBytes the journal bytes after which a checkpoint is made
 * @param checkpointInterval the time after which a checkpoint is made, if there were changes
 * @param tail the applied entries that stay in the log
 * @param applyQueueBytes the maximum size of the chosen entries that wait for the applier in memory
 * @param largestRequest what this node admits from its clients, and allows the other members to write
 */
public record ReplicaOptions(
        Tuning tuning,
        Duration tick,
        Limits limits,
        Duration requestTimeout,
        long checkpointBytes,
        Duration checkpointInterval,
        Tail tail,
        long applyQueueBytes,
        RequestSize largestRequest) {

    /** Creates options for requests of the default size. */
    public ReplicaOptions(
            Tuning tuning,
            Duration tick,
            Limits limits,
            Duration requestTimeout,
            long checkpointBytes,
            Duration checkpointInterval,
            Tail tail,
            long applyQueueBytes) {
        this(
                tuning,
                tick,
                limits,
                requestTimeout,
                checkpointBytes,
                checkpointInterval,
                tail,
                applyQueueBytes,
                RequestSize.DEFAULT);
    }

    /**
     * The entries that the log keeps after a checkpoint, for lagging members. Entries beyond one of the limits are
     * truncated.
     *
     * @param slots the number of slots
     * @param bytes the size of the entries
     */
    public record Tail(long slots, long bytes) {

        /** Enough for a member that lags by 100,000 slots, or 64 MiB. */
        public static final Tail DEFAULT = new Tail(100_000, 64L << 20);

        /**
         * Checks the limits.
         *
         * @throws IllegalArgumentException if one is negative
         */
        public Tail {
            if (slots < 0 || bytes < 0) {
                throw new IllegalArgumentException("the log's tail must be at least 0 entries and 0 bytes");
            }
        }
    }

    /** The defaults for production. */
    public static ReplicaOptions defaults() {
        return new ReplicaOptions(
                Tuning.defaults(),
                Duration.ofMillis(20),
                Limits.DEFAULT,
                Duration.ofSeconds(5),
                16L << 20,
                Duration.ofSeconds(30),
                Tail.DEFAULT,
                64L << 20);
    }

    /** The limit for the commands that wait for a slot. */
    public long pendingBytes() {
        return tuning.pendingBytes();
    }

    int deadlineTicks() {
        return Math.toIntExact(Math.max(1, requestTimeout.toNanos() / tick.toNanos()));
    }
}
