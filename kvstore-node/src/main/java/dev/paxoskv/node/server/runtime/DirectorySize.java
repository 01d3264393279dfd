package dev.paxoskv.node.server.runtime;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Measures the size of a directory on the disk. */
final class DirectorySize {
    private final Path directory;
    private volatile long logBytes;

    DirectorySize(Path directory) {
        this.directory = directory;
    }

    /** The size of the journal with its spare files at the last measurement. */
    long logBytes() {
        return logBytes;
    }

    /** Returns the size of all files. May wait for the disk. */
    long bytes() {
        try (Stream<Path> files = Files.list(directory)) {
            long all = 0;
            long log = 0;
            for (Path file : files.toList()) {
                long bytes = size(file);
                all += bytes;
                log += file.getFileName().toString().startsWith("journal") ? bytes : 0;
            }
            logBytes = log;
            return all;
        } catch (IOException | UncheckedIOException unreadable) {
            return 0;
        }
    }

    /** The file may have been deleted meanwhile. */
    private static long size(Path file) {
        try {
            return Files.size(file);
        } catch (IOException gone) {
            return 0;
        }
    }
}
