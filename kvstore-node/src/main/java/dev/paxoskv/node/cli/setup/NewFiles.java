package dev.paxoskv.node.cli.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.paxoskv.client.internal.tls.Credentials;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.data.storage.PrivateFiles;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.platform.tls.LocalAuthority;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The files of one command. It writes all of them or none, and replaces no file. Only the owner can enter new directories. */
final class NewFiles {
    private final Map<Path, Content> files = new LinkedHashMap<>();

    private record Content(String text, String mode) {}

    void add(Path file, String text) {
        files.put(file, new Content(text, "rw-r--r--"));
    }

    void addSecret(Path file, String text) {
        files.put(file, new Content(text, "rw-------"));
    }

    void addScript(Path file, String text) {
        files.put(file, new Content(text, "rwxr-xr-x"));
    }

    /** Adds {@code NAME.pem} and {@code NAME-key.pem}. */
    void add(Path directory, String name, Credentials credentials) {
        add(directory.resolve(name + ".pem"), LocalAuthority.pem(credentials.certificate()));
        addSecret(directory.resolve(name + "-key.pem"), LocalAuthority.pem(credentials.key()));
    }

    List<Path> paths() {
        return List.copyOf(files.keySet());
    }

    /** @param advice is appended to the error */
    void requireAbsent(String advice) {
        for (Path file : files.keySet()) {
            if (Files.exists(file, NOFOLLOW_LINKS)) {
                throw new CommandFailure(ExitCode.ERROR, file + " exists already; nothing was changed" + advice);
            }
        }
    }

    void write() {
        requireAbsent("");
        Deque<Path> created = new ArrayDeque<>();
        files.forEach((file, content) -> {
            try {
                create(file, content, created);
            } catch (IOException failure) {
                throw new CommandFailure(
                        ExitCode.ERROR, "cannot write " + file + ": " + Causes.of(failure) + "; " + delete(created));
            }
        });
    }

    private static void create(Path file, Content content, Deque<Path> created) throws IOException {
        createParents(file.toAbsolutePath(), created);
        try (FileChannel channel = PrivateFiles.open(file, Set.of(CREATE_NEW, WRITE))) {
            created.push(file);
            Channels.newOutputStream(channel).write(content.text().getBytes(UTF_8));
            channel.force(true);
        }
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(content.mode()));
    }

    private static void createParents(Path path, Deque<Path> created) throws IOException {
        Path parent = path.getParent();
        if (parent != null && !Files.isDirectory(parent)) {
            createParents(parent, created);
            created.push(PrivateFiles.createDirectories(parent));
        }
    }

    /** Returns the outcome, for the message. */
    private static String delete(Deque<Path> created) {
        for (Path path : created) {
            try {
                Files.deleteIfExists(path);
            } catch (IOException failure) {
                return "cannot delete " + path + " and the other new files: " + Causes.of(failure);
            }
        }
        return "no file was written";
    }
}
