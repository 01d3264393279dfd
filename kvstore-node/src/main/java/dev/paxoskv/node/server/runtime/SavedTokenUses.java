package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.data.storage.PrivateFiles;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.server.service.auth.Authenticator;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jboss.logging.Logger;

/**
 * Saves which login tokens are in use, so that they stay valid when all members restart. The file has a digest and an expiry
 * for each token, and no secret. If it is lost, clients log in again. Thread-safe.
 */
final class SavedTokenUses implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(SavedTokenUses.class);
    private static final Duration INTERVAL = Duration.ofSeconds(20);
    private static final int ENTRY_BYTES = 2 * Long.BYTES;

    /** More than the tokens that a node remembers. */
    private static final int MAX_BYTES = 100_000 * ENTRY_BYTES;

    private final Path file;
    private final Authenticator authenticator;
    private final PeriodicTasks timer = new PeriodicTasks("token-uses");
    private Map<Long, Long> saved = Map.of();
    private boolean running;
    private boolean failing;

    SavedTokenUses(Path directory, Authenticator authenticator) {
        this.file = directory.resolve("token-uses");
        this.authenticator = authenticator;
    }

    /** Restores the uses, and saves them from now on. The node must hold the lock of the directory. */
    synchronized void start() {
        try {
            saved = read();
            authenticator.restoreTokenExtensions(saved);
        } catch (IOException failure) {
            LOG.warnf("cannot read %s, so clients may have to log in again: %s", file, failure);
        }
        running = true;
        timer.every("token uses", INTERVAL, this::save);
    }

    private Map<Long, Long> read() throws IOException {
        Map<Long, Long> uses = new HashMap<>();
        try (InputStream in = Files.newInputStream(file)) {
            ByteBuffer bytes = ByteBuffer.wrap(in.readNBytes(MAX_BYTES));
            while (bytes.remaining() >= ENTRY_BYTES) {
                uses.put(bytes.getLong(), bytes.getLong());
            }
        } catch (NoSuchFileException _) {
            // no client has used a token
        }
        return uses;
    }

    private synchronized void save() {
        Map<Long, Long> uses = authenticator.tokenExtensions();
        if (!running || uses.equals(saved)) {
            return;
        }
        try {
            write(uses);
            saved = uses;
            failing = false;
        } catch (IOException failure) {
            if (!failing) {
                LOG.warnf("cannot write %s, so clients may have to log in again after a restart: %s", file, failure);
            }
            failing = true;
        }
    }

    /** Overwrites the file, which needs no free space. No entry spans two sectors, so a crash leaves old and new entries. */
    private void write(Map<Long, Long> uses) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(uses.size() * ENTRY_BYTES);
        uses.forEach((digest, expiry) -> bytes.putLong(digest).putLong(expiry));
        try (FileChannel out = PrivateFiles.open(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE))) {
            bytes.flip();
            while (bytes.hasRemaining()) {
                out.write(bytes);
            }
            out.truncate(bytes.limit());
        }
    }

    @Override
    public synchronized void close() {
        timer.close();
        save();
        running = false;
    }
}
