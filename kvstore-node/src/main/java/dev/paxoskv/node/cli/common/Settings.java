package dev.paxoskv.node.cli.common;

import dev.paxoskv.client.internal.input.Spelling;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Values for options that are not on the command line. An environment variable such as {@code PAXOSKV_ENDPOINTS} has
 * precedence over the current context, and a context that the user selected with {@code --context} over both.
 */
public final class Settings {
    private static final String PREFIX = "PAXOSKV_";
    private static final String PASSWORD = "password";
    private static final List<String> SELECTING = List.of("endpoints", "context", "current");

    /** The settings of a context. Each is also a variable. */
    static final List<String> NAMES = List.of(
            "endpoints", "timeout", "cacert", "cert", "key", "user", PASSWORD, "password-file", "token", "token-file");

    private final Map<String, String> context;
    private final boolean selected;
    private final Map<String, String> environment;
    private final Consumer<String> warnings;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    /** A typing error in a setting that selects the cluster. */
    private volatile @Nullable String misdirection;

    private Settings(
            @Nullable String option, Contexts contexts, Map<String, String> environment, Consumer<String> warnings) {
        this.selected = option != null;
        this.environment = environment;
        this.warnings = warnings;
        String name = option != null ? option : variable("context");
        if (name == null) {
            name = contexts.usableCurrent(this::ignored);
        }
        if (name != null && !contexts.names().contains(name)) {
            throw Contexts.missing(name, ExitCode.USAGE);
        }
        context = name == null ? Map.of() : contexts.usableSettings(name, this::ignored);
    }

    /**
     * Reads the settings.
     *
     * @param option the context that the user selected for this command, or null
     * @param console gets the warnings
     */
    public static Settings read(@Nullable String option, Console console) {
        return read(
                option,
                Contexts.ofUser(),
                System.getenv(),
                text -> console.err().println("paxoskv: warning: " + text));
    }

    static Settings read(
            @Nullable String option, Contexts contexts, Map<String, String> environment, Consumer<String> warnings) {
        return new Settings(option, contexts, environment, warnings);
    }

    /** Prints a warning once. Any thread may call. */
    public void warn(String message) {
        if (warned.add(message)) {
            warnings.accept(message);
        }
    }

    private void ignored(String name, String message) {
        warn(message);
        if (SELECTING.contains(name) || Spelling.closest(name, SELECTING).isPresent()) {
            misdirection = message;
        }
    }

    /** Returns the endpoints. Fails if a command would go to the default cluster because of a typing error. */
    public String endpointsOr(String usual) {
        String endpoints = get("endpoints");
        if (endpoints == null && misdirection != null) {
            throw new CommandFailure(ExitCode.USAGE, misdirection + "\nTo use " + usual + ", name it with --endpoints");
        }
        return endpoints != null ? endpoints : usual;
    }

    /** Returns a value, or null if it is not set. */
    public @Nullable String get(String name) {
        String stored = context.get(name);
        if (selected && stored != null) {
            return stored;
        }
        String variable = variable(name);
        return variable != null ? variable : stored;
    }

    /** Returns whether a value comes from a variable or a selected context, and not from the current context. */
    public boolean isExplicit(String name) {
        return (selected && context.containsKey(name)) || variable(name) != null;
    }

    /** Returns whether a value comes from a context. */
    boolean isFromContext(String name) {
        return context.containsKey(name) && (selected || variable(name) == null);
    }

    /** Files of variables often leave a space or a CR at the end of a value. Only a password can contain them. */
    static String trimmed(String name, String value) {
        return name.equals(PASSWORD) ? value : value.strip();
    }

    private @Nullable String variable(String name) {
        String value = environment.get(variableOf(name));
        if (value == null) {
            findMisspelled(name);
            return null;
        }
        String trimmed = trimmed(name, value);
        return trimmed.isEmpty() ? null : trimmed;
    }

    private static String variableOf(String name) {
        return PREFIX + name.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** Other unknown variables get no warning, because a node, Kubernetes and scripts have their own with this prefix. */
    private void findMisspelled(String setting) {
        String wanted = variableOf(setting);
        List<String> wantedName = List.of(wanted.substring(PREFIX.length()));
        for (String given : environment.keySet()) {
            if (given.startsWith(PREFIX)
                    && Spelling.closest(given.substring(PREFIX.length()).toUpperCase(Locale.ROOT), wantedName)
                            .isPresent()
                    && NAMES.stream().noneMatch(name -> variableOf(name).equals(given))) {
                ignored(setting, "unknown variable " + given + "; did you mean " + wanted + "?");
            }
        }
    }
}
