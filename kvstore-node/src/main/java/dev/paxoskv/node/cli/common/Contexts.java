package dev.paxoskv.node.cli.common;

import dev.paxoskv.client.internal.input.ClientVariables;
import dev.paxoskv.node.data.storage.PrivateFiles;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.platform.input.InvalidTextException;
import dev.paxoskv.node.platform.input.TextReader;
import dev.paxoskv.node.tools.backup.archive.SnapshotOutput;
import dev.paxoskv.node.tools.backup.location.SnapshotLocation;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.StringReader;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Contexts: named settings for the connection to a cluster, in a file that only its owner can read. A setting has the name of
 * its option without the dashes, such as {@code endpoints}. An instance reads the file once, and again after it has changed it.
 */
public final class Contexts {
    static final String CURRENT = "current";
    private static final String PREFIX = "context.";
    private static final int MAX_CHARS = 4 << 20;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

    private final Path file;
    private @Nullable Content content;

    /**
     * The lines of the file.
     *
     * @param byName the settings of each context
     * @param others the keys that belong to no context
     * @param duplicates the keys that are set twice
     */
    private record Content(
            Map<String, Map<String, String>> byName, Map<String, String> others, Set<String> duplicates) {}

    /** Contexts in this file, which does not have to exist. */
    public Contexts(Path file) {
        this.file = file;
    }

    /** Returns the contexts of the user who runs the command. */
    public static Contexts ofUser() {
        return new Contexts(fileIn(System.getenv()));
    }

    /** Java's {@code user.home} ignores the variable HOME, with which scripts keep away from the user's own clusters. */
    static Path fileIn(Map<String, String> environment) {
        String config = environment.getOrDefault("XDG_CONFIG_HOME", "");
        String home = environment.getOrDefault("HOME", "");
        Path directory = config.isEmpty()
                ? Path.of(home.isEmpty() ? System.getProperty("user.home") : home, ".config")
                : Path.of(config);
        return directory.resolve("paxoskv").resolve("contexts.properties");
    }

    /** Returns the names of all contexts. */
    public List<String> names() {
        return List.copyOf(content().byName().keySet());
    }

    private static boolean isOfContext(String key) {
        return key.startsWith(PREFIX) && key.lastIndexOf('.') > PREFIX.length();
    }

    /** Returns the name of the current context, or null if there is none. */
    public @Nullable String current() {
        return content().others().get(CURRENT);
    }

    /** Returns the settings of a context. */
    public Map<String, String> settings(String name) {
        Map<String, String> settings = content().byName().get(name);
        if (settings == null) {
            throw missing(name, ExitCode.NOT_FOUND);
        }
        return new TreeMap<>(settings);
    }

    /** Returns the settings of a context without secrets. An unknown setting may be a misspelled secret. */
    public Map<String, String> printable(String name) {
        Map<String, String> settings = settings(name);
        if (settings.getOrDefault("password", "").isEmpty()
                && settings.getOrDefault("password-file", "").isEmpty()) {
            settings.computeIfPresent("user", (_, user) -> user.split(":", 2)[0]); // NAME:PASSWORD
        }
        settings.keySet().retainAll(ClientVariables.NAMES);
        settings.keySet().removeAll(Set.of("password", "token"));
        return settings;
    }

    /** Warns of each line of the file that is ignored. */
    public void check(Console console) {
        Set<String> warnings = new TreeSet<>();
        var _ = usableCurrent((_, message) -> warnings.add(message));
        for (String name : names()) {
            var _ = usableSettings(name, (_, message) -> warnings.add(message));
        }
        warnings.forEach(warning -> console.err().println("paxoskv: warning: " + warning));
    }

    /** Returns the current context for a connection, or null. Reports the name of each ignored line, and a message. */
    @Nullable String usableCurrent(BiConsumer<String, String> ignored) {
        if (content().duplicates().contains(CURRENT)) {
            ignored.accept(CURRENT, setTwice(CURRENT));
        }
        for (String key : content().others().keySet()) {
            if (!key.equals(CURRENT)) {
                ignored.accept(key, file + ": unknown setting " + key + "; expected current or context.NAME.SETTING");
            }
        }
        return current();
    }

    /** Returns the settings of a context for a connection. Reports ignored lines likewise. */
    Map<String, String> usableSettings(String name, BiConsumer<String, String> ignored) {
        Map<String, String> settings = settings(name);
        for (String setting : settings.keySet()) {
            String key = PREFIX + name + "." + setting;
            if (content().duplicates().contains(key)) {
                ignored.accept(setting, setTwice(key));
            }
            if (!ClientVariables.NAMES.contains(setting)) {
                ignored.accept(
                        setting,
                        file + ": unknown setting " + key + "; expected one of "
                                + String.join(", ", ClientVariables.NAMES));
            }
        }
        settings.values().removeIf(String::isEmpty);
        return settings;
    }

    private String setTwice(String key) {
        return file + ": " + key + " is set twice; remove the first line, which is ignored";
    }

    static CommandFailure missing(String name, int exitCode) {
        return new CommandFailure(
                exitCode, "there is no context \"" + name + "\"; 'paxoskv context list' shows all contexts");
    }

    /** Changes settings of a context. An empty value removes the setting. The first context becomes the current one. */
    public void set(String name, Map<String, String> settings) {
        if (!NAME.matcher(name).matches()) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "invalid context name \"" + name
                            + "\": expected up to 63 letters, digits, dots, dashes and underscores");
        }
        change(all -> {
            settings.forEach((setting, value) -> {
                if (value.isEmpty()) {
                    all.remove(PREFIX + name + "." + setting);
                } else {
                    all.setProperty(PREFIX + name + "." + setting, value);
                }
            });
            if (all.stringPropertyNames().stream().anyMatch(key -> key.startsWith(PREFIX + name + "."))) {
                all.putIfAbsent(CURRENT, name);
            } else {
                all.remove(CURRENT, name); // without settings, there is no context
            }
        });
    }

    /** Makes a context the current one. */
    public void use(String name) {
        settings(name);
        change(all -> all.setProperty(CURRENT, name));
    }

    /** Deletes a context. */
    public void delete(String name) {
        List<String> settings = new ArrayList<>(settings(name).keySet());
        change(all -> {
            settings.forEach(setting -> all.remove(PREFIX + name + "." + setting));
            all.remove(CURRENT, name);
        });
    }

    private Content content() {
        if (content == null) {
            Content read = new Content(new TreeMap<>(), new TreeMap<>(), new HashSet<>());
            Properties all = read(read.duplicates()::add);
            for (String key : all.stringPropertyNames()) {
                int dot = key.lastIndexOf('.');
                if (isOfContext(key)) {
                    read.byName()
                            .computeIfAbsent(key.substring(PREFIX.length(), dot), _ -> new TreeMap<>())
                            .put(key.substring(dot + 1), all.getProperty(key));
                } else {
                    read.others().put(key, all.getProperty(key));
                }
            }
            content = read;
        }
        return content;
    }

    private Properties read(Consumer<String> duplicates) {
        Properties all = new Properties() {
            @Override
            public synchronized @Nullable Object put(Object key, Object value) {
                if (containsKey(key)) {
                    duplicates.accept(key.toString());
                }
                return super.put(key, value);
            }
        };
        try {
            all.load(new StringReader(TextReader.readString(file, MAX_CHARS)));
        } catch (NoSuchFileException _) {
            return new Properties();
        } catch (InvalidTextException e) {
            throw new CommandFailure(ExitCode.ERROR, "cannot read the contexts: " + e.getMessage());
        } catch (IOException e) {
            throw unreadable(Causes.of(e));
        } catch (IllegalArgumentException e) {
            throw unreadable(String.valueOf(e.getMessage()));
        }
        Properties trimmed = new Properties();
        for (String key : all.stringPropertyNames()) {
            trimmed.setProperty(
                    key, ClientVariables.trimmed(key.substring(key.lastIndexOf('.') + 1), all.getProperty(key)));
        }
        return trimmed;
    }

    private CommandFailure unreadable(String cause) {
        return new CommandFailure(ExitCode.ERROR, "cannot read the contexts in " + file + ": " + cause);
    }

    /** Replaces the file as a whole. Another command that changes it at the same time waits. */
    private void change(Consumer<Properties> change) {
        try {
            PrivateFiles.createDirectories(file.resolveSibling("").toAbsolutePath());
            try (FileChannel lock = PrivateFiles.open(
                    file.resolveSibling(file.getFileName() + ".lock"),
                    Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE))) {
                lock.lock();
                content = null;
                Properties all = read(_ -> {});
                change.accept(all);
                write(all);
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.ERROR, "cannot write the contexts in " + file + ": " + Causes.of(e));
        }
    }

    private void write(Properties all) throws IOException {
        try (SnapshotOutput out = SnapshotLocation.of(file).write(false)) {
            out.restart();
            all.store(
                    new OutputStreamWriter(out, StandardCharsets.UTF_8),
                    "Contexts of the paxoskv command. Change them with 'paxoskv context'.");
            out.complete(null);
        }
    }
}
