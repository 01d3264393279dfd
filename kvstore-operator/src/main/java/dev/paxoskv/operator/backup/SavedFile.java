package dev.paxoskv.operator.backup;

import dev.paxoskv.client.internal.wire.CommandWire;
import java.util.Optional;

/** The properties of a snapshot file, reported by the command that wrote it. */
public record SavedFile(String clusterId, String revision, String keys, long sizeBytes, String sha256) {

    /** Parses the termination message of the command's pod. Empty if the message has another format. */
    static Optional<SavedFile> parse(String message) {
        return CommandWire.parse(message, CommandWire.Snapshot.class)
                .filter(file -> !file.sha256().isEmpty() && file.sizeBytes() > 0)
                .map(file -> new SavedFile(
                        file.clusterId(),
                        Long.toString(file.revision()),
                        Long.toString(file.keys()),
                        file.sizeBytes(),
                        file.sha256()));
    }
}
