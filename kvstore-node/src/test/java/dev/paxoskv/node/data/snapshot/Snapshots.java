package dev.paxoskv.node.data.snapshot;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/** Writes snapshots to arrays, for tests. */
final class Snapshots {
    private Snapshots() {}

    /** Returns the snapshot file of a source. */
    static byte[] file(FrameSource source) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        SnapshotStream stream = new SnapshotStream(source);
        for (Rope part = stream.next(); part != null; part = stream.next()) {
            file.writeBytes(part.toArray());
        }
        return file.toByteArray();
    }

    /** Returns a recorded file of format 1: {@code small} or {@code large}. */
    static byte[] ofFormat1(String name) {
        Path file = Path.of("src/test/resources/snapshots", "format-1-" + name + ".gz");
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            return in.readAllBytes();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
