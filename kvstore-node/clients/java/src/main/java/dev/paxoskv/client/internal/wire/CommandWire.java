package dev.paxoskv.client.internal.wire;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The results of the commands that the operator runs in jobs. */
public final class CommandWire {
    private CommandWire() {}

    /** Returns a result as JSON, to which a command may add fields. */
    public static ObjectNode tree(Record result) {
        return (ObjectNode) Wire.tree(Wire.write(result));
    }

    /** Reads a result; empty if the text has another format. */
    public static <T> Optional<T> parse(String text, Class<T> type) {
        try {
            return Optional.of(Wire.read(text.getBytes(StandardCharsets.UTF_8), type));
        } catch (IllegalArgumentException otherFormat) {
            return Optional.empty();
        }
    }

    /** A file that {@code snapshot save} wrote. */
    public record Snapshot(
            String clusterId,
            long logIndex,
            long revision,
            long compactRevision,
            long keys,
            long oldVersions,
            long sizeBytes,
            Instant taken,
            long configEpoch,
            int featureLevel,
            String sha256,
            List<SnapshotMember> members) {}

    public record SnapshotMember(String memberId, String name, String role) {}

    /**
     * A new cluster from old data.
     *
     * @param source null if an earlier run has created the cluster
     */
    public record Founded(
            String clusterId,
            String memberId,
            long configEpoch,
            boolean doneBefore,
            @JsonUnwrapped @Nullable Source source) {}

    /**
     * The data of a new cluster.
     *
     * @param fromClusterId null if it is from etcd
     */
    public record Source(
            long logIndex,
            long revision,
            long keys,
            @Nullable String fromClusterId) {}

    /** What {@code recover --dry-run} finds in a data directory. */
    public record Directory(
            boolean empty, @JsonUnwrapped @Nullable Content content) {}

    /** The epoch and the last index select the survivor, so a reader must notice if they are missing. */
    public record Content(
            String clusterId,
            String memberId,
            @Nullable Long configEpoch,
            boolean removed,
            boolean rolledBack,
            long commitIndex,
            @Nullable Long lastIndex,
            List<String> voters) {}
}
