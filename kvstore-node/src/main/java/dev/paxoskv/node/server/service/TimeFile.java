package dev.paxoskv.node.server.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Optional;
import org.jboss.logging.Logger;

/** An empty file, whose time keeps the moment of an event across restarts. */
record TimeFile(Path path) {
    private static final Logger LOG = Logger.getLogger(TimeFile.class);

    /** Empty if the event has never happened. */
    Optional<Instant> read() {
        try {
            return Optional.of(Files.getLastModifiedTime(path).toInstant());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    void write(Instant time) {
        try {
            Files.setLastModifiedTime(Files.write(path, new byte[0]), FileTime.from(time));
        } catch (IOException e) {
            LOG.debugf("cannot write %s: %s", path, e); // a full volume has its own alarm
        }
    }
}
