package dev.paxoskv.node.data.recovery;

import dev.paxoskv.node.data.storage.HeldDirectory;
import dev.paxoskv.node.data.storage.PrivateFiles;
import dev.paxoskv.node.data.storage.StorageEngine;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.paxos.formation.Invitation;
import dev.paxoskv.node.paxos.model.ClusterId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces the data of an invited member with empty data. A file keeps the {@link Invitation} from before the first move
 * until the node has joined. So a start after a crash completes the move, and founds no cluster on the empty data.
 */
public record AcceptedInvitation(Path directory, StorageEngine engine) {
    static final String FILE = "invitation";

    /** Sets the data of a closed directory aside, and returns where it is. Deletes none of it. */
    public Path accept(Invitation invitation) {
        try (HeldDirectory held = engine.hold(directory)) {
            save(invitation);
            engine.open(held.beginReplacement(), StorageOptions.defaults()).close();
            return held.replace().orElseThrow();
        }
    }

    /** The replacement syncs the directory, and so the name of the file, before it moves any data. */
    void save(Invitation invitation) {
        ByteBuffer line = StandardCharsets.UTF_8.encode(invitation.cluster() + " " + invitation.address() + "\n");
        try (FileChannel out = PrivateFiles.open(
                file(),
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING))) {
            while (line.hasRemaining()) {
                out.write(line);
            }
            out.force(true);
        } catch (IOException failure) {
            throw failed("write", failure);
        }
    }

    /** Completes an interrupted {@link #accept}, or takes it back if no data was moved. The directory must be closed. */
    public void resume() {
        if (!Files.exists(file())) {
            return;
        }
        try (HeldDirectory held = engine.hold(directory)) {
            if (held.content() == HeldDirectory.Content.HALF_REPLACED) {
                held.replace();
            } else {
                held.abandonReplacement();
            }
        }
    }

    /** Returns the invitation of a directory that has no cluster. */
    public Optional<Invitation> pending() {
        if (!Files.exists(file())) {
            return Optional.empty();
        }
        try {
            String line = Files.readString(file());
            if (!line.matches("[0-9a-f]{16} \\S+\n")) {
                throw new IOException("it is damaged");
            }
            String[] words = line.strip().split(" ", 2);
            return Optional.of(new Invitation(new ClusterId(Long.parseUnsignedLong(words[0], 16)), words[1]));
        } catch (IOException failure) {
            throw failed("read", failure);
        }
    }

    /** Call this when the directory has a cluster. */
    public void forget() {
        try {
            if (Files.exists(file())) {
                Files.delete(file());
            }
        } catch (IOException failure) {
            throw failed("delete", failure);
        }
    }

    private Path file() {
        return directory.resolve(FILE);
    }

    private StorageException failed(String verb, IOException failure) {
        return new StorageException(
                "Cannot " + verb + " " + file() + ": " + failure + ". Check the disk, and start the node again.",
                failure);
    }
}
