package dev.paxoskv.node.server.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jboss.logging.Logger;

/** Writes a line to a file when the node is ready for the first time. The startup probe of a pod waits for it. */
final class ReadyFile implements AutoCloseable {
    /** The variable with the path. The launcher creates the file, or empties it. */
    static final String VARIABLE = "PAXOSKV_READY_FILE";

    private static final Logger LOG = Logger.getLogger(ReadyFile.class);
    private static final Duration INTERVAL = Duration.ofMillis(100);

    private final String path;
    private final BooleanSupplier isReady;
    private final Thread thread = Thread.ofVirtual().name("ready-file").unstarted(this::writeWhenReady);

    /** @param path the file; empty for none */
    ReadyFile(String path, BooleanSupplier isReady) {
        this.path = path;
        this.isReady = isReady;
    }

    /** Waits in the background until the node is ready, or this is closed. */
    void start() {
        if (!path.isEmpty()) {
            thread.start();
        }
    }

    void writeWhenReady() {
        try {
            while (!isReady.getAsBoolean()) {
                Thread.sleep(INTERVAL);
            }
            Files.writeString(Path.of(path), "ready\n");
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            LOG.warnf("cannot write %s of %s: %s", path, VARIABLE, e);
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
