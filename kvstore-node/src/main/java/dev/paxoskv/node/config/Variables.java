package dev.paxoskv.node.config;

import dev.paxoskv.client.internal.input.Spelling;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the names of the environment variables that start with {@code PAXOSKV_}. A misspelled setting would be ignored, so
 * that a node may found a cluster instead of joining one. Not every unknown name is a mistake, because scripts and
 * Kubernetes use the prefix too.
 */
public final class Variables {
    private static final String PREFIX = "PAXOSKV_";

    /** The variables of the launcher, the scripts and the client commands. A node inherits them. */
    private static final Set<String> OF_TOOLS = Set.of(
            "AOT_CACHE",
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
            "ASSUME_STOPPED",
            "RESULT_FILE",
            "SOURCE_PASSWORD",
            "TIMEOUT",
            "TOKEN",
            "USER");

    /** A cluster can be founded without these, so a similar name, such as a script's MEMBER_PORT, is no flaw. */
    private static final Set<String> HARMLESS = Set.of("MEMBER_ZONE", "MEMBER_HOST", "LEADER_PRIORITY");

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
            Map.entry("JAVA_OPTIONS", "JAVA_OPTS"),
            Map.entry("JVM_OPTS", "JAVA_OPTS"));

    /** Kubernetes sets these for each Service in the namespace whose name starts with {@code paxoskv}. */
    private static final Pattern OF_SERVICE =
            Pattern.compile(".*_(SERVICE_HOST|SERVICE_PORT(_\\w+)?|PORT_\\d+_(TCP|UDP|SCTP)(_PROTO|_PORT|_ADDR)?)");

    private static final Pattern SERVICE_URL = Pattern.compile("(tcp|udp|sctp)://.*");

    private static final Set<String> KNOWN = Stream.concat(
                    SettingNames.ALL.stream().map(SettingNames::variable), OF_TOOLS.stream())
            .collect(Collectors.toUnmodifiableSet());

    private Variables() {}

    /**
     * Warns of each unknown variable. A near miss of a setting that is not set is a flaw. No message contains a value, which
     * may be a secret.
     *
     * @param isSet whether a setting, such as {@code cluster.seeds}, has a value from another source than a variable
     */
    public static void check(Map<String, String> environment, Predicate<String> isSet, Flaws.Collector flaws) {
        Set<String> unset = SettingNames.ALL.stream()
                .filter(setting -> !isSet.test(setting) && !(setting.equals("data") && isSet.test("cluster-file")))
                .map(SettingNames::variable)
                .filter(name -> !environment.containsKey(PREFIX + name) && !HARMLESS.contains(name))
                .collect(Collectors.toSet());
        new TreeMap<>(environment).forEach((variable, value) -> {
            if (variable.startsWith(PREFIX) && !isKnown(variable, value)) {
                // a script turns one of its own options off with these values
                report(variable, value.isEmpty() || value.equals("false") ? Set.of() : unset, flaws);
            }
        });
    }

    private static void report(String variable, Set<String> unset, Flaws.Collector flaws) {
        Optional<String> intended = intended(variable.substring(PREFIX.length()));
        String message = variable + " is not a setting, and is ignored"
                + intended.map(name -> "; did you mean " + PREFIX + name + "?").orElse("");
        if (intended.filter(name -> unset.contains(name.replaceFirst("=.*", "")))
                .isPresent()) {
            flaws.add(
                    message + " If the node has data, remove the variable instead, so that its settings stay the same");
        } else {
            flaws.warn(message);
        }
    }

    private static boolean isKnown(String variable, String value) {
        String name = variable.substring(PREFIX.length());
        return KNOWN.contains(name)
                || name.startsWith(OF_OPERATOR)
                || KNOWN.contains(name.replaceFirst("_\\d+_$", "")) // an element of a list
                || OF_SERVICE.matcher(variable).matches()
                || (variable.endsWith("_PORT") && SERVICE_URL.matcher(value).matches());
    }

    private static Optional<String> intended(String typed) {
        String name = SettingNames.variable(typed);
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
