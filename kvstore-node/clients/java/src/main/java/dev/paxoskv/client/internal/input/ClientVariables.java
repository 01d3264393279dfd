package dev.paxoskv.client.internal.input;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The environment variables of the command line and of the Java client, by the names of their settings: {@code token-file} for
 * {@code PAXOSKV_TOKEN_FILE}.
 *
 * @param warnings gets each variable that looks like a misspelling of a missing one
 */
public record ClientVariables(Map<String, String> environment, Consumer<String> warnings) {
    /** The settings that select a cluster and a login. */
    public static final List<String> NAMES = List.of(
            "endpoints",
            "timeout",
            "cacert",
            "cert",
            "key",
            "user",
            "password",
            "password-file",
            "token",
            "token-file");

    private static final String PREFIX = "PAXOSKV_";

    /** Returns a value, or null if it is not set or empty. */
    public @Nullable String get(String setting) {
        String value = environment.get(variableOf(setting));
        if (value == null) {
            misspellings(setting).forEach(warnings);
            return null;
        }
        String trimmed = trimmed(setting, value);
        return trimmed.isEmpty() ? null : trimmed;
    }

    /** Files of variables often leave a space or a CR at the end of a value. Only a password can contain them. */
    public static String trimmed(String setting, String value) {
        return setting.equals("password") ? value : value.strip();
    }

    /** Describes the variables that are empty or misspelled, and may have been meant for these settings. */
    public List<String> flaws(String... settings) {
        return Stream.of(settings).flatMap(setting -> flawsOf(setting).stream()).toList();
    }

    private List<String> flawsOf(String setting) {
        String value = environment.get(variableOf(setting));
        return value != null && value.isBlank() ? List.of(variableOf(setting) + " is empty") : misspellings(setting);
    }

    private static String variableOf(String setting) {
        return PREFIX + setting.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /**
     * Other unknown variables do not count, because a node, Kubernetes and scripts have their own with this prefix. Neither
     * does one that has the value of the right variable.
     */
    private List<String> misspellings(String setting) {
        String wanted = variableOf(setting);
        return environment.keySet().stream()
                .filter(given -> resembles(given.toUpperCase(Locale.ROOT), wanted))
                .filter(given ->
                        NAMES.stream().noneMatch(name -> variableOf(name).equals(given)))
                .filter(given -> !Objects.equals(environment.get(given), environment.get(wanted)))
                .map(given -> "unknown variable " + given + "; did you mean " + wanted + "?")
                .toList();
    }

    private static boolean resembles(String given, String wanted) {
        return given.startsWith(PREFIX)
                && Spelling.closest(given.substring(PREFIX.length()), List.of(wanted.substring(PREFIX.length())))
                        .isPresent();
    }

    /** Shows no value, because some are secrets. */
    @Override
    public String toString() {
        return "the environment";
    }
}
