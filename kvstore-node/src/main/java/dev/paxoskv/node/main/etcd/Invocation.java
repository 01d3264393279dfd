package dev.paxoskv.node.main.etcd;

import dev.paxoskv.node.platform.input.ConfigException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A command line in the syntax of Go's package {@code flag}: one or two dashes, the last of repeated flags counts, and a
 * boolean takes a value only after an equals sign. All methods throw a {@link ConfigException} for invalid input.
 */
final class Invocation {
    private static final String PREFIX = "ETCD_";
    private static final String FILE = "config-file";
    private static final Set<String> REQUESTS = Set.of("h", "help", "version", "print-settings");

    private final FlagValues flags = new FlagValues();
    private final Set<String> requests = new HashSet<>();

    Invocation(List<String> arguments) {
        Deque<String> rest = new ArrayDeque<>(arguments);
        if ("--".equals(rest.peekLast())) {
            rest.removeLast();
        }
        while (!rest.isEmpty()) {
            read(rest.removeFirst(), rest);
        }
    }

    private void read(String argument, Deque<String> rest) {
        if (!argument.matches("(?s)--?[^-=].*")) {
            throw new ConfigException("\"" + argument + "\" is not a flag; write --NAME=VALUE");
        }
        String[] parts = argument.replaceFirst("--?", "").split("=", 2);
        String name = parts[0];
        if (REQUESTS.contains(name) && (parts.length == 1 || parts[1].equals("true"))) {
            requests.add(name);
            return;
        }
        Flag flag = FlagTable.find(name)
                .orElseThrow(() -> new ConfigException("unknown flag --" + name + FlagTable.suggestion(name)));
        if (parts.length == 2) {
            flags.set(flag, parts[1], "--" + name);
        } else if (flag.type() == Flag.Type.BOOLEAN || flag.type() == Flag.Type.OPTIONAL_TEXT) {
            flags.set(flag, "true", "--" + name);
        } else if (rest.isEmpty() || rest.getFirst().startsWith("--")) { // Go would swallow the next flag
            throw new ConfigException("--" + name + " needs a value");
        } else {
            flags.set(flag, rest.removeFirst(), "--" + name);
        }
        if (name.equals("data-dir") && flags.text(name).isBlank()) {
            throw new ConfigException("--data-dir is empty; name a directory, or omit the flag");
        }
    }

    /** Whether this flag was given, which prints something instead of running a node. */
    boolean requests(String name) {
        return requests.contains(name);
    }

    /** Returns the flags together with the variables, or the content of the file that replaces both. Call it once. */
    FlagValues values(Map<String, String> environment, Consumer<String> warnings) {
        String file = flags.given(FILE)
                .orElse(environment.getOrDefault(PREFIX + "CONFIG_FILE", "").strip());
        new TreeMap<>(environment).forEach((variable, value) -> {
            if (variable.startsWith(PREFIX) && !value.isBlank()) {
                addVariable(variable, value, !file.isEmpty(), warnings);
            }
        });
        if (file.isEmpty()) {
            return flags;
        }
        FlagValues inFile = ConfigFile.read(Path.of(file), warnings);
        flags.active().stream()
                .filter(flag ->
                        !flag.name().equals(FILE) && !flags.text(flag.name()).equals(inFile.text(flag.name())))
                .forEach(flag -> reportReplaced(flag, file, inFile, warnings));
        return inFile;
    }

    private void addVariable(String variable, String value, boolean hasFile, Consumer<String> warnings) {
        String name =
                variable.substring(PREFIX.length()).toLowerCase(Locale.ROOT).replace('_', '-');
        Optional<Flag> flag = FlagTable.find(name);
        if (flag.isEmpty()) {
            warnings.accept(variable + " names no flag, and is ignored" + FlagTable.suggestion(name));
        } else if (flags.given(name).isEmpty()) {
            flags.set(flag.get(), value, variable);
        } else if (!hasFile) {
            throw new ConfigException(variable + " and --" + name + " are both set; remove one of them");
        }
    }

    private static void reportReplaced(Flag flag, String file, FlagValues inFile, Consumer<String> warnings) {
        String problem = file + " replaces all flags and variables, also --" + flag.name();
        boolean isLost = inFile.given(flag.name()).isEmpty();
        if (FlagTable.isForSecurity(flag) || (FlagTable.isForData(flag) && isLost)) {
            throw new ConfigException(problem + "; move it into the file, or remove it");
        }
        warnings.accept(problem);
    }
}
