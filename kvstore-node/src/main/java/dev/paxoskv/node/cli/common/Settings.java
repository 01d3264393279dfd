package dev.paxoskv.node.cli.common;

import dev.paxoskv.client.internal.input.Spelling;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Values for options that are not on the command line. An environment variable such as {@code PAXOSKV_ENDPOINTS} has
 * precedence over the current context, and a context that the user selected with {@code --context} over both.
 */
public final class Settings {
    private static final String PREFIX = "PAXOSKV_";
    private static final String PASSWORD = "password";
    private static final String ENDPOINTS = "endpoints";
    private static final String CONTEXT = "context";
    private static final List<String> LOGIN = List.of("user", PASSWORD, "password-file", "token", "token-file");

    /** The settings of a context. Each is also a variable. */
    static final List<String> NAMES = List.of(
            ENDPOINTS, "timeout", "cacert", "cert", "key", "user", PASSWORD, "password-file", "token", "token-file");

    private final @Nullable String contextName;
    private final Map<String, String> context;
    private final boolean selected;
    private final Map<String, String> environment;
    private final Consumer<String> warnings;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    /** What is wrong with each ignored line of the contexts, by the setting that it was meant to be. */
    private final Map<String, String> ignoredLines = new HashMap<>();

    private final boolean withholdsLogin;

    private Settings(
            @Nullable String option, Contexts contexts, Map<String, String> environment, Consumer<String> warnings) {
        this.selected = option != null;
        this.environment = environment;
        this.warnings = warnings;
        String name = option != null ? option : variable(CONTEXT);
        if (name == null) {
            name = contexts.usableCurrent(this::ignored);
        }
        if (name != null && !contexts.names().contains(name)) {
            throw Contexts.missing(name, ExitCode.USAGE);
        }
        contextName = name;
        context = name == null ? Map.of() : contexts.usableSettings(name, this::ignored);
        withholdsLogin = false;
    }

    private Settings(Settings withLogin) {
        contextName = withLogin.contextName;
        context = new HashMap<>(withLogin.context);
        context.keySet().removeAll(LOGIN);
        selected = withLogin.selected;
        environment = withLogin.environment;
        warnings = withLogin::warn;
        withholdsLogin = true;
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
        Spelling.closest(name, List.of(ENDPOINTS, CONTEXT, Contexts.CURRENT, "cacert", "cert"))
                .ifPresent(meant -> ignoredLines.put(meant, message));
    }

    /** Returns the endpoints. Fails if an empty or misspelled setting may have been meant to select other ones. */
    public String endpointsOr(String usual) {
        List<String> flaws = new ArrayList<>();
        if (!(selected && context.containsKey(ENDPOINTS))) {
            flaws.addAll(flawsOfVariable(ENDPOINTS));
        }
        if (isFromContext(ENDPOINTS) || variable(ENDPOINTS) == null) {
            flaws.addAll(selected ? List.of() : flawsOfVariable(CONTEXT));
            flaws.addAll(flawsOfLines(CONTEXT, Contexts.CURRENT, ENDPOINTS));
        }
        if (!flaws.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.USAGE, flaws.getFirst() + "\nCorrect or remove it, or name the cluster with --endpoints");
        }
        return Objects.requireNonNullElse(get(ENDPOINTS), usual);
    }

    /** Describes an empty or misspelled setting that may have been meant to turn TLS on. */
    public Optional<String> flawOfCertificates() {
        return Stream.of(flawsOfVariable("cacert"), flawsOfVariable("cert"), flawsOfLines("cacert", "cert"))
                .flatMap(List::stream)
                .findFirst();
    }

    private List<String> flawsOfLines(String... settings) {
        return Stream.of(settings)
                .filter(ignoredLines::containsKey)
                .map(ignoredLines::get)
                .toList();
    }

    private List<String> flawsOfVariable(String setting) {
        String value = environment.get(variableOf(setting));
        return value != null && value.isBlank() ? List.of(variableOf(setting) + " is empty") : misspellings(setting);
    }

    /** Returns the endpoints of the context, even if a variable overrides them. */
    public String endpointsOfContextOr(String usual) {
        return context.getOrDefault(ENDPOINTS, usual);
    }

    /** Returns whether {@code --context} names the context. */
    public boolean isSelected() {
        return selected;
    }

    /** Returns the name of the context if it has a part of a login, else null. */
    public @Nullable String contextOfLogin() {
        return LOGIN.stream().anyMatch(context::containsKey) ? contextName : null;
    }

    /** Returns these settings for a server that must not get the login of the context. */
    public Settings withoutLoginOfContext() {
        return new Settings(this);
    }

    /** Tells the user why a server that demands a login has got none, if the context has one. */
    public void explainMissingLogin() {
        if (withholdsLogin) {
            warn("the login of the context " + contextName + " is only for its own endpoints; to use it here, add"
                    + " --context " + contextName);
        }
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
    public boolean isFromContext(String name) {
        return context.containsKey(name) && (selected || variable(name) == null);
    }

    /** Files of variables often leave a space or a CR at the end of a value. Only a password can contain them. */
    static String trimmed(String name, String value) {
        return name.equals(PASSWORD) ? value : value.strip();
    }

    private @Nullable String variable(String name) {
        String value = environment.get(variableOf(name));
        if (value == null) {
            misspellings(name).forEach(this::warn);
            return null;
        }
        String trimmed = trimmed(name, value);
        return trimmed.isEmpty() ? null : trimmed;
    }

    private static String variableOf(String name) {
        return PREFIX + name.toUpperCase(Locale.ROOT).replace('-', '_');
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
}
