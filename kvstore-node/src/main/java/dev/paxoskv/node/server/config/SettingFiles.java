package dev.paxoskv.node.server.config;

import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.platform.input.TextReader;
import io.quarkus.runtime.annotations.StaticInitSafe;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilderCustomizer;
import io.smallrye.config.SysPropConfigSource;
import io.smallrye.config.common.utils.ConfigSourceUtil;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Guards the files that Quarkus reads from the working directory, which other programs may share. Quarkus reads them as plain
 * UTF-8, so this class supplies the settings of a file that was saved in another way. Quarkus loads this class as a service,
 * because it reads the files again when it starts.
 */
@StaticInitSafe
public final class SettingFiles implements SmallRyeConfigBuilderCustomizer {
    private static final String PROPERTIES = "config/application.properties";
    private static final int MAX_CHARS = 4 << 20;

    /** Each is one above the priority that Quarkus gives to its own reading of the file. */
    private static final int VARIABLES_ORDINAL = 296;

    private static final int PROPERTIES_ORDINAL = 261;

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
        Path properties = directory.resolve(PROPERTIES);
        if (parse(text(properties)).isEmpty()) {
            throw malformed(properties);
        }
        unlessPlain(properties)
                .map(read -> new PropertiesConfigSource(read, properties.toString(), PROPERTIES_ORDINAL))
                .ifPresent(builder::withSources);
        String variables = text(directory.resolve(".env"));
        if (parse(variables).isPresent()) {
            unlessPlain(directory.resolve(".env"))
                    .map(read -> new EnvConfigSource(read, VARIABLES_ORDINAL))
                    .ifPresent(builder::withSources);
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

    /** Returns the settings of a file with a byte order mark, in UTF-16, or with carriage returns alone as line ends. */
    private static Optional<Map<String, String>> unlessPlain(Path file) {
        String text = text(file);
        return text.equals(plainText(file).replace("\r\n", "\n"))
                ? Optional.empty()
                : parse(text).map(ConfigSourceUtil::propertiesToMap);
    }

    /** Returns whether a value is from a file that is not plain UTF-8. */
    static boolean hasSupplied(ConfigValue value) {
        return Set.of(VARIABLES_ORDINAL, PROPERTIES_ORDINAL).contains(value.getConfigSourceOrdinal());
    }

    /** Returns whether the properties file in the working directory has a setting, such as {@code paxoskv.data}. */
    public static boolean isInProperties(String property) {
        return parse(text(Path.of(PROPERTIES)))
                .filter(read -> read.containsKey(property))
                .isPresent();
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
        // in a file with invalid bytes, a byte order mark and the other bytes of UTF-16 hide names
        for (Matcher line = ASSIGNMENT.matcher(text.replaceAll("[\\x00\\x{FEFF}\\x{FFFD}]", "")); line.find(); ) {
            String name = line.group(1);
            variables.putIfAbsent(name, read.getProperty(name, line.group(2)));
            if (!read.containsKey(name) && !environment.containsKey(name)) {
                Variables.settingOf(name)
                        .ifPresent(setting -> problems.reject("cannot read " + name + " in " + file
                                + ": its line must neither begin with 'export', nor follow one that ends with a"
                                + " backslash, and the file must be UTF-8, or UTF-16 with a byte order mark"
                                + SettingSources.keepData(setting)));
            }
        }
        return variables;
    }

    /** Empty unless it is a readable file. A pipe could be read only once. */
    private static String text(Path file) {
        try {
            return Files.isRegularFile(file) ? TextReader.readString(file, MAX_CHARS) : "";
        } catch (IOException _) {
            return plainText(file).replaceAll("\r\n?", "\n"); // Quarkus accepts invalid bytes, as in a comment
        }
    }

    /** Returns the text that Quarkus reads. */
    private static String plainText(Path file) {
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
