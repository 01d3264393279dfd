package dev.paxoskv.node.server.config;

import dev.paxoskv.node.data.storage.EtcdDirectory;
import dev.paxoskv.node.platform.input.ConfigException;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the paths that a node creates. A mistake in one would not fail, but put the files in another place. */
final class PathSettings {
    private static final Pattern OF_SHELL = Pattern.compile("(?s)~.*|(.*/)?\\$[\\w{(].*");

    private PathSettings() {}

    /**
     * Finds a {@code ~} or a variable that no shell has expanded. A path that exists stays in use, with a warning.
     *
     * @param name the setting, such as {@code data}
     * @throws ConfigException if the node would create such a path
     */
    static void requireExpanded(String name, Path path, Consumer<String> warnings) {
        if (!OF_SHELL.matcher(path.toString()).matches()) {
            return;
        }
        String message = SettingNames.PREFIX + name + " \"" + path + "\" means " + path.toAbsolutePath()
                + ", because only a shell expands ~ and $NAME: write the full path";
        if (!Files.exists(path)) {
            throw new ConfigException(message + ", or create this path if that is its name");
        }
        warnings.accept(message + SettingSources.keepData(name));
    }

    /** Returns a default directory that has the data of a node, unless the named directory has data itself. */
    static Optional<Path> dataElsewhere(Path working, String named) {
        if (EtcdDirectory.hasOwnData(working.resolve(named))) {
            return Optional.empty();
        }
        return Stream.concat(
                        entries(working.resolve("data")),
                        entries(working).filter(entry -> entry.toString().endsWith(".etcd")))
                .filter(EtcdDirectory::hasOwnData)
                .findFirst();
    }

    private static Stream<Path> entries(Path directory) {
        return Stream.ofNullable(directory.toFile().listFiles())
                .flatMap(Stream::of)
                .map(File::toPath);
    }
}
