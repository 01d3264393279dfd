package dev.paxoskv.node.cli.undo;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The file of a plan until its execution. It has old values, so only its owner can read it, and Ctrl-C deletes it too. */
final class DraftFile implements Closeable {
    private final Path path;
    private final Thread discard;
    private boolean isKept;

    DraftFile(Path directory, String command) throws IOException {
        path = Files.createTempFile(Files.createDirectories(directory), "paxoskv-" + command + "-", ".plan");
        discard = new Thread(path.toFile()::delete);
        Runtime.getRuntime().addShutdownHook(discard);
    }

    Path path() {
        return path;
    }

    /** Lets the file outlive the process, so that its plan can be resumed. */
    Path keep() {
        isKept = Runtime.getRuntime().removeShutdownHook(discard);
        return path;
    }

    @Override
    public void close() throws IOException {
        if (!isKept) {
            Files.deleteIfExists(path);
            Runtime.getRuntime().removeShutdownHook(discard);
        }
    }
}
