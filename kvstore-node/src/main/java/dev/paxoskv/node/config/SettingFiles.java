package dev.paxoskv.node.config;

import io.quarkus.runtime.annotations.StaticInitSafe;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilderCustomizer;
import io.smallrye.config.SysPropConfigSource;
import java.io.IOException;
import java.io.StringReader;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * Guards the files that Quarkus reads from the working directory, which other programs may share. Quarkus loads this class as
 * a service, because it reads them again when it starts.
 */
@StaticInitSafe
public final class SettingFiles implements SmallRyeConfigBuilderCustomizer {
    private static final Pattern SOURCE = Pattern.compile("PropertiesConfigSource\\[source=file:(/.*)]");
    private static final Pattern OWN_SETTING = Pattern.compile("(?im)^\\W*(paxoskv|quarkus)[._]");
    private static final Pattern ASSIGNMENT = Pattern.compile("(?m)^\\h*(?:export\\h+)?(PAXOSKV_\\w+)\\h*=(.*)");

    /**
     * Leaves out a {@code .env} that cannot be parsed and belongs to another program.
     *
     * @throws ConfigException if another file cannot be parsed
     */
    @Override
    public void configBuilder(SmallRyeConfigBuilder builder) {
        guard(builder, Path.of(System.getProperty("user.dir")));
    }

    /** Runs after the customizers of Quarkus, which add the default sources. */
    @Override
    public int priority() {
        return Integer.MAX_VALUE;
    }

    static void guard(SmallRyeConfigBuilder builder, Path directory) {
        Path properties = directory.resolve("config/application.properties");
        if (parse(text(properties)).isEmpty()) {
            throw malformed(properties);
        }
        String variables = text(directory.resolve(".env"));
        if (parse(variables).isPresent()) {
            return;
        }
        if (OWN_SETTING.matcher(variables).find()) {
            throw malformed(directory.resolve(".env"));
        }
        builder.setAddDefaultSources(false)
                .setAddSystemSources(false)
                .addPropertiesSources()
                .withSources(new SysPropConfigSource(), new EnvConfigSource(System.getenv(), EnvConfigSource.ORDINAL));
    }

    private static ConfigException malformed(Path file) {
        return new ConfigException(
                "cannot read the settings in " + file + ": a backslash before u begins an escape; write it twice");
    }

    /** Quarkus' parser can lose a line after one that ends with a carriage return alone. Java's does not. */
    static void checkLineEnds(ConfigSource source, SettingProblems problems) {
        Matcher name = SOURCE.matcher(source.getName());
        if (!name.matches()) {
            return;
        }
        Path file = Path.of(URLDecoder.decode(
                name.group(1).replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8));
        List<String> lost = parse(text(file)).orElseGet(Properties::new).stringPropertyNames().stream()
                .filter(key -> key.startsWith(SettingNames.PREFIX) && source.getValue(key) == null)
                .sorted()
                .toList();
        if (!lost.isEmpty()) {
            problems.reject("cannot read the settings " + lost + " in " + file + ": save the file with Unix line ends"
                    + (lost.contains(SettingNames.PREFIX + "data") ? SettingSources.keepData("data") : ""));
        }
    }

    /**
     * Returns the environment together with the variables that other programs would read from {@code .env}. Rejects a setting
     * among them that Quarkus does not read, unless a shell has done so.
     */
    static Map<String, String> withDotEnv(Path directory, Map<String, String> environment, SettingProblems problems) {
        Path file = directory.resolve(".env");
        String text = text(file);
        Properties read = parse(text).orElseGet(Properties::new);
        Map<String, String> variables = new HashMap<>(environment);
        // a byte order mark and the other bytes of UTF-16 hide names from Quarkus
        for (Matcher line = ASSIGNMENT.matcher(text.replaceAll("[\\x00\\x{FEFF}\\x{FFFD}]", "")); line.find(); ) {
            String name = line.group(1);
            variables.putIfAbsent(name, read.getProperty(name, line.group(2)));
            if (!read.containsKey(name) && !environment.containsKey(name)) {
                Variables.settingOf(name)
                        .ifPresent(setting -> problems.reject("cannot read " + name + " in " + file
                                + ": its line must neither begin with 'export' or a byte order mark, nor follow one that"
                                + " ends with a backslash, and the file must be UTF-8"
                                + SettingSources.keepData(setting)));
            }
        }
        return variables;
    }

    /** Empty unless it is a readable file. A pipe could be read only once. */
    private static String text(Path file) {
        try {
            return Files.isRegularFile(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
        } catch (IOException _) {
            return "";
        }
    }

    private static Optional<Properties> parse(String text) {
        try {
            Properties properties = new Properties();
            properties.load(new StringReader(text));
            return Optional.of(properties);
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
