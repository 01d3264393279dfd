package dev.paxoskv.node.tools.backup.location;

import dev.paxoskv.node.data.storage.PrivateFiles;
import dev.paxoskv.node.tools.backup.archive.SnapshotOutput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** A path. Only a regular file is ever replaced: a pipe or a device gets the data itself, and a link leads to its target. */
record LocalFile(Path file) implements SnapshotLocation {
    private static final int FILE_TYPE = 0xf000;
    private static final int MOST_LINKS = 40;

    /** The directories of open file descriptors on macOS and Linux. */
    private static final Pattern DESCRIPTORS = Pattern.compile("/dev/fd|/proc/.+/fd");

    private enum Kind {
        MISSING,
        REGULAR,
        STREAM,
        DIRECTORY,
        OTHER
    }

    @Override
    public Optional<Path> path() {
        return Optional.of(file);
    }

    @Override
    public boolean exists() throws IOException {
        return kind() != Kind.MISSING;
    }

    @Override
    public boolean isStream() throws IOException {
        return kind() == Kind.STREAM;
    }

    /** The kernel follows the links here, so its rules for those of other users apply. {@link Files#exists} hides errors. */
    private Kind kind() throws IOException {
        try {
            return switch ((Integer) Files.getAttribute(file, "unix:mode") & FILE_TYPE) {
                case 0x8000 -> Kind.REGULAR;
                case 0x1000, 0x2000 -> Kind.STREAM; // a pipe, a character device
                case 0x4000 -> Kind.DIRECTORY;
                default -> Kind.OTHER;
            };
        } catch (NoSuchFileException _) {
            return Kind.MISSING;
        }
    }

    @Override
    public boolean isStandardOutput() {
        try {
            return isDescriptor(target()) && Files.isSameFile(file, Path.of("/dev/fd/1"));
        } catch (IOException _) {
            return false; // a write reports the cause
        }
    }

    @Override
    public void requireFree() throws IOException {
        if (kind() == Kind.REGULAR) { // for the other kinds, --force makes no difference
            SnapshotLocation.super.requireFree();
        }
    }

    @Override
    public SnapshotOutput write(boolean parents) throws IOException {
        return switch (kind()) {
            // Only with CREATE does Linux reject the pipe of another user in a directory such as /tmp.
            case STREAM ->
                new StreamOutput(Channels.newOutputStream(
                        PrivateFiles.open(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE))));
            case MISSING, REGULAR -> replace(parents);
            case DIRECTORY -> throw new IOException("it is a directory; name a file in it");
            case OTHER -> throw new IOException("it is a block device or a socket; name a file or a pipe");
        };
    }

    private SnapshotOutput replace(boolean parents) throws IOException {
        Path above = file.toAbsolutePath().getParent();
        if (parents && above != null) {
            Files.createDirectories(above);
        }
        Path target = target();
        if (isDescriptor(target)) { // its holder would keep the old file, and it may be one of the runtime's own
            throw new IOException(
                    "it is a file descriptor, but no pipe; name the file itself, or - for standard output");
        }
        return PartFile.open(part(target), target);
    }

    /** Follows links up to a file, which may not exist yet, or up to a file descriptor. */
    private Path target() throws IOException {
        Path path = file;
        for (int links = 0; Files.isSymbolicLink(path) && !isDescriptor(path); links++) {
            if (links == MOST_LINKS) {
                throw new IOException("too many levels of symbolic links");
            }
            path = path.resolveSibling(Files.readSymbolicLink(path));
        }
        return path;
    }

    private static boolean isDescriptor(Path path) throws IOException {
        Path directory = path.toAbsolutePath().getParent();
        return directory != null
                && directory.endsWith("fd")
                && DESCRIPTORS.matcher(directory.toRealPath().toString()).matches();
    }

    private static Path part(Path target) {
        return target.resolveSibling(target.getFileName() + ".part");
    }

    @Override
    public void overwrite(byte[] content) throws IOException {
        if (kind() == Kind.OTHER) {
            SnapshotLocation.super.overwrite(content); // which refuses
        } else {
            Files.write(file, content);
        }
    }

    @Override
    public InputStream read() throws IOException {
        return Files.newInputStream(file);
    }

    @Override
    public void delete() throws IOException {
        if (Files.isSymbolicLink(file)) {
            throw new IOException("it is a symbolic link; name the snapshot itself, " + target());
        }
        boolean _ = Files.deleteIfExists(file);
    }

    @Override
    public void deleteParts() throws IOException {
        boolean _ = Files.deleteIfExists(part(target()));
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
