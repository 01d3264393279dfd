package dev.paxoskv.node.server.config;

import dev.paxoskv.client.internal.input.Spelling;
import dev.paxoskv.node.platform.input.ConfigException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the names of the environment variables that start with {@code PAXOSKV_}. A misspelled setting would be ignored, so
 * that a node may lack a protection, or found a cluster instead of joining one. Not every unknown name is a mistake, because
 * scripts and Kubernetes use the prefix too.
 */
public final class Variables {
    private static final String PREFIX = "PAXOSKV_";

    /** The variables of the launcher, the scripts and the client commands. A node inherits them. */
    private static final Set<String> OF_TOOLS = Set.of(
            "AOT_CACHE",
            "ASSUME_STOPPED",
            "HOME",
            "JAVA_OPTS",
            "KEYTOOL_PASSWORD",
            "LAUNCHER",
            "MEMORY_LIMIT",
            "CACERT",
            "CERT",
            "CONTEXT",
            "ENCRYPTION_KEY_FILE",
            "ENDPOINTS",
            "KEY",
            "LOCK_JOB",
            "LOCK_KEY",
            "LOCK_REVISION",
            "PASSWORD",
            "PASSWORD_FILE",
            "TOKEN_FILE",
            "READY_FILE",
            "REPLACES",
            "RESULT_FILE",
            "SOURCE_PASSWORD",
            "TIMEOUT",
            "TOKEN",
            "USER");

    /** A cluster can be founded without these, so a similar name, such as a script's MEMBER_PORT, is no mistake. */
    private static final Set<String> HARMLESS = Set.of("MEMBER_ZONE", "MEMBER_HOST", "LEADER_PRIORITY");

    /** Names that ask for a protection, a directory or a retention, although they are not close to a setting. */
    private static final Pattern ESSENTIAL_TOPIC = Pattern.compile(
            "((PEER_)?(TLS|SSL)|LOGIN|AUTH|OIDC|SERVICE_ACCOUNT|AUDIT|COMPACTION|RETENTION|DATA(DIR)?)(_.*)?");

    private static final String OF_OPERATOR = "OPERATOR_";

    /** Names that follow from an option or a habit, with what to write instead. */
    private static final Map<String, String> MISTAKEN = Map.ofEntries(
            Map.entry("JOIN", "CLUSTER_MODE=join"),
            Map.entry("DATA_DIR", "DATA"),
            Map.entry("PEER", "PEER_ADDR"),
            Map.entry("HTTP", "HTTP_ADDR"),
            Map.entry("GRPC", "GRPC_ADDR"),
            Map.entry("AUTO_COMPACTION_RETENTION", "COMPACTION_RETENTION"),
            Map.entry("CLIENT_CRL_FILE", "TLS_CRL_FILE"),
            Map.entry("STORAGE_TAIL_SLOTS", "STORAGE_TAIL_ENTRIES"),
            Map.entry("JAVA_OPTIONS", "JAVA_OPTS"),
            Map.entry("JVM_OPTS", "JAVA_OPTS"));

    /** Kubernetes sets these for each Service in the namespace whose name starts with {@code paxoskv}. */
    private static final Pattern OF_SERVICE =
            Pattern.compile(".*_(SERVICE_HOST|SERVICE_PORT(_\\w+)?|PORT_\\d+_(TCP|UDP|SCTP)(_PROTO|_PORT|_ADDR)?)");

    private static final Pattern SERVICE_URL = Pattern.compile("(tcp|udp|sctp)://.*");

    private static final Set<String> KNOWN = Stream.concat(
                    Stream.concat(SettingNames.ALL.stream(), SettingSources.ALWAYS_ON.stream())
                            .map(SettingNames::variable),
                    OF_TOOLS.stream())
            .collect(Collectors.toUnmodifiableSet());

    private Variables() {}

    /**
     * Checks the variables that the nodes of a cluster file will inherit.
     *
     * @throws ConfigException if one would stop them
     */
    public static void checkInherited(Map<String, String> environment, Consumer<String> warnings) {
        SettingProblems problems = new SettingProblems(warnings);
        check(
                environment,
                setting -> Set.of("cluster-file", "index").contains(setting)
                        ? Optional.of(setting)
                        : Optional.ofNullable(environment.get(PREFIX + SettingNames.variable(setting))),
                problems);
        problems.requireNone();
    }

    /**
     * Rejects each unknown variable that is probably meant as a setting, and warns of the others. No message contains a value,
     * which may be a secret.
     *
     * @param given returns the value that a setting, such as {@code cluster.seeds}, has from any source but its default
     */
    static void check(
            Map<String, String> environment, Function<String, Optional<String>> given, SettingProblems problems) {
        new TreeMap<>(environment).forEach((variable, value) -> {
            String visible = variable.replaceAll("[^!-~]", "");
            if (variable.startsWith(PREFIX) && !isKnown(variable, value)) {
                report(variable, value, given, problems);
            } else if (!variable.startsWith(PREFIX) && visible.startsWith(PREFIX)) {
                problems.reject("cannot read " + visible + ": save the file that sets it as UTF-8 without a byte order"
                        + " mark" + SettingSources.keepData(settingOf(visible).orElse("")));
            }
        });
    }

    /** Returns the setting that a variable sets; empty if there is none. */
    static Optional<String> settingOf(String variable) {
        return SettingNames.ALL.stream()
                .filter(setting -> variable.equals(PREFIX + SettingNames.variable(setting)))
                .findFirst();
    }

    /** Returns the setting that people mean by a name that is none, such as {@code data-dir}. */
    static Optional<String> meantBy(String name) {
        return Optional.ofNullable(MISTAKEN.get(SettingNames.variable(name)))
                .flatMap(meant -> settingOf(PREFIX + meant));
    }

    private static void report(
            String variable, String value, Function<String, Optional<String>> given, SettingProblems problems) {
        String name = SettingNames.variable(variable.substring(PREFIX.length()));
        Optional<String> intended = intended(name);
        Optional<String> setting = intended.flatMap(found -> settingOf(PREFIX + found.replaceFirst("=.*", "")));
        boolean isMistake = setting.map(found -> isMeantAs(found, value, given.apply(found)))
                .orElseGet(() -> !isOff(value) && ESSENTIAL_TOPIC.matcher(name).matches());
        String hint =
                intended.map(found -> "; did you mean " + PREFIX + found + "?").orElse("");
        if (isMistake) {
            problems.reject(variable + " is not a setting" + (hint.isEmpty() ? "." : hint)
                    + " Correct the name, or remove the variable" + SettingSources.keepData(setting.orElse("")));
        } else {
            problems.warn(variable + " is not a setting, and is ignored" + hint);
        }
    }

    /** A script may have a variable of its own, whose value it passes to the setting. */
    private static boolean isMeantAs(String setting, String value, Optional<String> actual) {
        if (SettingNames.isEssential(setting)) {
            return !value.isEmpty() && !actual.equals(Optional.of(value));
        }
        return actual.isEmpty() && !isOff(value) && !HARMLESS.contains(SettingNames.variable(setting));
    }

    /** A script turns one of its own options off with these values. */
    private static boolean isOff(String value) {
        return value.isEmpty() || value.equals("false");
    }

    private static boolean isKnown(String variable, String value) {
        String name = variable.substring(PREFIX.length());
        return KNOWN.contains(name)
                || name.startsWith(OF_OPERATOR)
                || KNOWN.contains(name.replaceFirst("_\\d+_$", "")) // an element of a list
                || OF_SERVICE.matcher(variable).matches()
                || (variable.endsWith("_PORT") && SERVICE_URL.matcher(value).matches());
    }

    private static Optional<String> intended(String name) {
        return Optional.ofNullable(MISTAKEN.get(name))
                .or(() -> Spelling.closest(name, KNOWN))
                .or(() -> abbreviated(name));
    }

    /** Finds the only setting whose name is this one with its group in front, or with {@code _FILE} behind it. */
    private static Optional<String> abbreviated(String name) {
        List<String> settings = SettingNames.ALL.stream()
                .filter(setting -> SettingNames.variable(setting).equals(name + "_FILE")
                        || SettingNames.variable(setting.substring(setting.indexOf('.') + 1))
                                .equals(name))
                .toList();
        return settings.size() == 1 ? Optional.of(SettingNames.variable(settings.getFirst())) : Optional.empty();
    }
}
