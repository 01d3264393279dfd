package dev.paxoskv.operator.dependent;

import dev.paxoskv.client.internal.input.Spelling;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import dev.paxoskv.operator.api.v1alpha1.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.EnvVar;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys that {@code spec.config} can have, as listed in {@code member-settings.txt}. A key becomes an environment
 * variable, so all spellings that give the same variable are the same setting.
 */
public final class MemberSettings {
    private static final String PREFIX = "PAXOSKV_";

    /** Kubernetes expands {@code $(NAME)} in a value, and the node expands <code>${name}</code>. */
    private static final Pattern REFERENCE = Pattern.compile("\\$[({]([\\w.-]+)");

    private static final Pattern PROPERTY = Pattern.compile("(?:^|\\s)-Dpaxoskv[.]([^=\\s]+)=(\\S*)");
    private static final Pattern TRUE = Pattern.compile("(?i)true|1|yes|y|on");
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");
    private static final String OWN_VERSION = resource("version.txt");

    private static final Map<String, Setting> BY_VARIABLE = resource("member-settings.txt")
            .lines()
            .filter(line -> !line.startsWith("#"))
            .map(line -> line.split(" +", -1))
            .map(row -> new Setting(
                    row[0],
                    row.length > 2 ? row[1] : null,
                    Reader.valueOf(row[row.length - 1].toUpperCase(Locale.ROOT))))
            .collect(Collectors.toUnmodifiableMap(setting -> variable(setting.name()), setting -> setting));

    /** What reads a variable in the pod of a member. */
    public enum Reader {
        NODE,
        LAUNCHER,
        /** The commands that users run in the container. */
        COMMANDS,
        /** Only the nodes before the release that removed the setting. */
        REMOVED
    }

    /**
     * A known key.
     *
     * @param release the minor version that added or removed it; null if all supported versions have it
     */
    public record Setting(String name, @Nullable String release, Reader reader) {

        /** Whether members of this version do not have the setting yet. */
        public boolean isAddedAfter(String version) {
            return reader != Reader.REMOVED && release != null && isBefore(version, release);
        }

        private boolean isRemovedIn(String version) {
            return reader == Reader.REMOVED && release != null && !isBefore(version, release);
        }
    }

    private MemberSettings() {}

    /** Finds the setting of a key in any spelling. */
    public static Optional<Setting> find(String key) {
        return Optional.ofNullable(BY_VARIABLE.get(variable(key)));
    }

    /** The keys that are not settings, sorted. A key that another value refers to has an effect, and does not count. */
    public static List<String> unknown(PaxosKVClusterSpec spec) {
        Set<String> referenced = referenced(spec);
        return given(spec).keySet().stream()
                .filter(key -> find(key).isEmpty() && !referenced.contains(variable(key)))
                .toList();
    }

    /** The keys that are not settings in the version of the spec, but in an earlier one, sorted. */
    public static List<String> removed(PaxosKVClusterSpec spec) {
        return given(spec).keySet().stream()
                .filter(key -> find(key)
                        .filter(setting -> setting.isRemovedIn(spec.version()))
                        .isPresent())
                .toList();
    }

    /** The value of a boolean setting in any spelling, as the node reads it; empty if the spec does not set it. */
    public static Optional<Boolean> flag(PaxosKVClusterSpec spec, String name) {
        return configured(spec, name).map(value -> TRUE.matcher(value.strip()).matches());
    }

    /** The value of a setting, also from {@code spec.podTemplate.env}. One from another object is {@code $(VARIABLE)}. */
    static Optional<String> value(PaxosKVClusterSpec spec, String name) {
        return configured(spec, name)
                .or(() -> variables(spec).stream()
                        .filter(given -> given.getName().equals(variable(name)))
                        .map(given -> given.getValueFrom() == null
                                ? Objects.requireNonNullElse(given.getValue(), "")
                                : "$(" + given.getName() + ")")
                        .findFirst());
    }

    private static Optional<String> configured(PaxosKVClusterSpec spec, String name) {
        return property(spec, name)
                .or(() -> given(spec).entrySet().stream()
                        .filter(entry -> variable(entry.getKey()).equals(variable(name)))
                        .map(Map.Entry::getValue)
                        .findFirst());
    }

    /** The names of the settings that the node reads, sorted. */
    static List<String> ofNode() {
        return BY_VARIABLE.values().stream()
                .filter(setting -> setting.reader() == Reader.NODE)
                .map(Setting::name)
                .sorted()
                .toList();
    }

    /** The value that {@code spec.jvmOptions} gives to a setting. The node prefers it to the value in {@code spec.config}. */
    public static Optional<String> property(PaxosKVClusterSpec spec, String key) {
        return Objects.requireNonNullElse(spec.jvmOptions(), List.<String>of()).stream()
                .flatMap(option -> PROPERTY.matcher(option).results())
                .filter(property -> variable(property.group(1)).equals(variable(key)))
                .map(property -> property.group(2))
                .reduce((_, last) -> last);
    }

    /** Whether the spec has a newer version than the operator, so that its members may have more settings. */
    public static boolean isNewer(PaxosKVClusterSpec spec) {
        return isBefore(OWN_VERSION, spec.version());
    }

    private static boolean isBefore(String version, String other) {
        return Arrays.compare(numbers(version), numbers(other)) < 0;
    }

    /** The part of {@code spec.config} that the members get, sorted and modifiable. */
    static Map<String, String> passed(PaxosKVClusterSpec spec) {
        Map<String, String> config = given(spec);
        removed(spec).forEach(config::remove);
        if (!isNewer(spec)) {
            unknown(spec).forEach(config::remove);
        }
        return config;
    }

    /** The setting that a key probably means: one with a typing error, one without its group, or else the most similar. */
    public static String nearest(String key) {
        String typed = variable(key.replaceFirst("^paxoskv[.-]", ""));
        List<String> candidates = BY_VARIABLE.values().stream()
                .filter(known -> known.reader() == Reader.NODE || known.reader() == Reader.LAUNCHER)
                .map(known -> normalize(known.name()))
                .sorted()
                .toList();
        String name = typed.substring(PREFIX.length());
        String nearest = Spelling.closest(name, candidates)
                .orElseGet(() -> candidates.stream()
                        .min(Comparator.<String, Boolean>comparing(known -> !known.endsWith("_" + name))
                                .thenComparingInt(known -> Spelling.distance(name, known)))
                        .orElseThrow());
        return find(nearest).orElseThrow().name();
    }

    /** The environment variable of a key. */
    static String variable(String key) {
        return PREFIX + normalize(key);
    }

    private static String normalize(String name) {
        return name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
    }

    private static Map<String, String> given(PaxosKVClusterSpec spec) {
        return new TreeMap<>(Objects.requireNonNullElse(spec.config(), Map.<String, String>of()));
    }

    private static List<EnvVar> variables(PaxosKVClusterSpec spec) {
        PodTemplateSpec pod = Objects.requireNonNullElse(spec.podTemplate(), PodTemplateSpec.NONE);
        return Objects.requireNonNullElse(pod.env(), List.of());
    }

    private static Set<String> referenced(PaxosKVClusterSpec spec) {
        return Stream.of(
                        given(spec).values().stream(),
                        Objects.requireNonNullElse(spec.jvmOptions(), List.<String>of()).stream(),
                        variables(spec).stream().map(EnvVar::getValue))
                .flatMap(values -> values)
                .filter(Objects::nonNull)
                .flatMap(value -> REFERENCE.matcher(value).results())
                .map(reference -> normalize(reference.group(1)))
                .collect(Collectors.toSet());
    }

    /** The major, minor and patch version. The schema does not limit their size. */
    private static BigInteger[] numbers(String version) {
        return NUMBER.matcher(version)
                .results()
                .limit(3)
                .map(number -> new BigInteger(number.group()))
                .toArray(BigInteger[]::new);
    }

    private static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(MemberSettings.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
