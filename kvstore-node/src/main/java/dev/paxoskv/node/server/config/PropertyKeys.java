package dev.paxoskv.node.server.config;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.spi.ConfigSource;

/** Finds the settings that a properties file spells in another way, such as without their prefix. Quarkus ignores those. */
final class PropertyKeys {
    private static final Pattern FILE = Pattern.compile("PropertiesConfigSource\\[source=(?:file:)?(/.*)]");
    private static final String PRODUCT = letters(SettingNames.PREFIX);

    /** Without these, a node would found a cluster alone. */
    private static final Pattern OF_CLUSTER = Pattern.compile("cluster.*|peers");

    private PropertyKeys() {}

    /**
     * Rejects such a key, or warns of it if it is harmless and may belong to another program.
     *
     * @param isGiven whether a setting, such as {@code cluster.seeds}, is set in its right spelling
     */
    static void check(ConfigSource source, Predicate<String> isGiven, SettingProblems problems) {
        Matcher file = FILE.matcher(source.getName());
        if (!file.matches()) {
            return;
        }
        for (String key : source.getPropertyNames()) {
            if (!key.startsWith(SettingNames.PREFIX)) {
                meantBy(key)
                        .filter(isGiven.negate())
                        .ifPresent(setting -> report(key, setting, file.group(1), problems));
            }
        }
    }

    private static Optional<String> meantBy(String key) {
        String name = letters(key).replaceFirst("^" + PRODUCT, "").replaceFirst("^datadir$", "data");
        return SettingNames.ALL.stream()
                .filter(setting -> letters(setting).equals(name))
                .findFirst();
    }

    private static void report(String key, String setting, String file, SettingProblems problems) {
        String visible = key.replaceAll("[^!-~]", "");
        String right = SettingNames.PREFIX + setting;
        String message = visible.equals(right)
                ? "cannot read " + right + " in " + file + ": save the file as UTF-8"
                : visible + " in " + file + " is not a setting: write " + right + ", or remove the line";
        if (letters(key).startsWith(PRODUCT)
                || SettingNames.isEssential(setting)
                || OF_CLUSTER.matcher(setting).matches()) {
            problems.reject(message + SettingSources.keepData(setting));
        } else {
            problems.warn(message);
        }
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }
}
