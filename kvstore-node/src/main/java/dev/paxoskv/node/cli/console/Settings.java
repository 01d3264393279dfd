package dev.paxoskv.node.cli.console;

import dev.paxoskv.node.input.Spelling;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Values for options that are not on the command line. An environment variable such as {@code PAXOSKV_ENDPOINTS} has
 * precedence over the current context, and a context that the user selected with {@code --context} over both.
 */
public final class Settings {
    private static final String PREFIX = "PAXOSKV_";
    private static final String PASSWORD = "password";

    /** The settings of a context. Each is also a variable. */
    static final List<String> NAMES =
            List.of("endpoints", "timeout", "cacert", "cert", "key", "user", PASSWORD, "password-file", "token");

    private final Map<String, String> context;
    private final boolean selected;
    private final Map<String, String> environment;

    private Settings(Map<String, String> context, boolean selected, Map<String, String> environment) {
        this.context = context;
        this.selected = selected;
        this.environment = environment;
    }

    /**
     * Reads the settings.
     *
     * @param option the context that the user selected for this command, or null
     */
    public static Settings read(@Nullable String option) {
        return read(option, Contexts.ofUser(), System.getenv());
    }

    static Settings read(@Nullable String option, Contexts contexts, Map<String, String> environment) {
        String name = option != null ? option : variable(environment, "context");
        if (name == null) {
            name = contexts.usableCurrent();
        }
        if (name != null && !contexts.names().contains(name)) {
            throw Contexts.missing(name, ExitCode.USAGE);
        }
        return new Settings(name == null ? Map.of() : contexts.usableSettings(name), option != null, environment);
    }

    /** Returns a value, or null if it is not set. */
    public @Nullable String get(String name) {
        String stored = context.get(name);
        if (selected && stored != null) {
            return stored;
        }
        String variable = variable(environment, name);
        return variable != null ? variable : stored;
    }

    /** Returns whether a value comes from a variable or a selected context, and not from the current context. */
    public boolean isExplicit(String name) {
        return (selected && context.containsKey(name)) || variable(environment, name) != null;
    }

    /** Files of variables often leave a space or a CR at the end of a value. Only a password can contain them. */
    static String trimmed(String name, String value) {
        return name.equals(PASSWORD) ? value : value.strip();
    }

    private static @Nullable String variable(Map<String, String> environment, String name) {
        String value = environment.get(variableOf(name));
        if (value == null) {
            rejectMisspelled(environment, variableOf(name));
            return null;
        }
        String trimmed = trimmed(name, value);
        return trimmed.isEmpty() ? null : trimmed;
    }

    private static String variableOf(String name) {
        return PREFIX + name.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /**
     * A command must not go to the default cluster because of a typing error. Other variables are ignored, because a node,
     * Kubernetes and scripts have their own with this prefix.
     */
    private static void rejectMisspelled(Map<String, String> environment, String wanted) {
        List<String> wantedName = List.of(wanted.substring(PREFIX.length()));
        for (String given : environment.keySet()) {
            if (given.startsWith(PREFIX)
                    && Spelling.closest(given.substring(PREFIX.length()).toUpperCase(Locale.ROOT), wantedName)
                            .isPresent()
                    && NAMES.stream().noneMatch(name -> variableOf(name).equals(given))) {
                throw new CommandFailure(
                        ExitCode.USAGE, "unknown variable " + given + "; did you mean " + wanted + "?");
            }
        }
    }
}
