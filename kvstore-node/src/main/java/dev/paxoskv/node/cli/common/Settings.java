package dev.paxoskv.node.cli.common;

import dev.paxoskv.client.internal.input.ClientVariables;
import dev.paxoskv.client.internal.input.Spelling;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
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
    private static final String PASSWORD = "password";
    private static final String ENDPOINTS = "endpoints";
    private static final String CONTEXT = "context";
    private static final List<String> LOGIN = List.of("user", PASSWORD, "password-file", "token", "token-file");

    private final @Nullable String contextName;
    private final Map<String, String> context;
    private final boolean selected;
    private final ClientVariables variables;
    private final Consumer<String> warnings;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    /** What is wrong with each ignored line of the contexts, by the setting that it was meant to be. */
    private final Map<String, String> ignoredLines = new HashMap<>();

    private final boolean withholdsLogin;

    private Settings(
            @Nullable String option, Contexts contexts, Map<String, String> environment, Consumer<String> warnings) {
        this.selected = option != null;
        this.warnings = warnings;
        variables = new ClientVariables(environment, this::warn);
        String name = option != null ? option : variables.get(CONTEXT);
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
        variables = withLogin.variables;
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
            flaws.addAll(variables.flaws(ENDPOINTS));
        }
        if (isFromContext(ENDPOINTS) || variables.get(ENDPOINTS) == null) {
            flaws.addAll(selected ? List.of() : variables.flaws(CONTEXT));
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
        return Stream.of(variables.flaws("cacert", "cert"), flawsOfLines("cacert", "cert"))
                .flatMap(List::stream)
                .findFirst();
    }

    private List<String> flawsOfLines(String... settings) {
        return Stream.of(settings)
                .filter(ignoredLines::containsKey)
                .map(ignoredLines::get)
                .toList();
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
        String variable = variables.get(name);
        return variable != null ? variable : stored;
    }

    /** Returns whether a value comes from a variable or a selected context, and not from the current context. */
    public boolean isExplicit(String name) {
        return (selected && context.containsKey(name)) || variables.get(name) != null;
    }

    /** Returns whether a value comes from a context. */
    public boolean isFromContext(String name) {
        return context.containsKey(name) && (selected || variables.get(name) == null);
    }
}
