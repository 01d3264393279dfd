package dev.paxoskv.node.archive.location;

import dev.paxoskv.node.archive.SnapshotOutput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/** A snapshot in a file. */
record LocalFile(Path file) implements SnapshotLocation {

    @Override
    public Optional<Path> path() {
        return Optional.of(file);
    }

    @Override
    public boolean exists() throws IOException {
        try {
            var _ = Files.readAttributes(file, BasicFileAttributes.class); // Files.exists hides all errors
            return true;
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    @Override
    public SnapshotOutput write(boolean parents) throws IOException {
        Path above = file.toAbsolutePath().getParent();
        if (parents && above != null) {
            Files.createDirectories(above);
        }
        return PartFile.open(part(), file);
    }

    private Path part() {
        return file.resolveSibling(file.getFileName() + ".part");
    }

    @Override
    public InputStream read() throws IOException {
        return Files.newInputStream(file);
    }

    @Override
    public void delete() throws IOException {
        boolean _ = Files.deleteIfExists(file);
    }

    @Override
    public void deleteParts() throws IOException {
        boolean _ = Files.deleteIfExists(part());
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
