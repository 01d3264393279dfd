package dev.paxoskv.node.config;

import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Expressions;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/** Reads the settings from system properties, variables and files, and finds those that would be misread or ignored. */
final class SettingSources {
    private static final String DATA = SettingNames.PREFIX + "data";
    private static final Pattern WITHOUT_UNIT = Pattern.compile("\\+?(?=.*[1-9])[\\d.]+");

    private SettingSources() {}

    /**
     * Reads the settings.
     *
     * @param sources has the sources of the settings
     * @throws ConfigException if a setting is unknown or has an invalid value
     */
    static NodeSettings read(SmallRyeConfigBuilder sources, Map<String, String> environment, Flaws.Collector flaws) {
        SmallRyeConfig config;
        try {
            config = sources.addDiscoveredConverters()
                    .withInterceptors(new WithoutCarriageReturn())
                    .withMapping(NodeSettings.class)
                    .build();
        } catch (ConfigValidationException invalid) {
            throw new ConfigException(SettingErrors.of(invalid));
        }
        config.getConfigSources().forEach(source -> checkEncoding(source, flaws));
        config.getConfigSources().forEach(source -> SettingFiles.checkLineEnds(source, flaws));
        SettingFiles.checkVariables(Path.of(System.getProperty("user.dir")), environment, flaws);
        Variables.check(environment, name -> !given(config, name).orElse("").isEmpty(), flaws);
        for (String name : SettingNames.ALL) {
            given(config, name)
                    .ifPresentOrElse(value -> checkValue(name, value, flaws), () -> checkAbsent(config, name, flaws));
        }
        return config.getConfigMapping(NodeSettings.class);
    }

    /** Returns the value of a setting, unless it comes from the defaults, whose source has the lowest priority. */
    private static Optional<String> given(SmallRyeConfig config, String name) {
        ConfigValue found = config.getConfigValue(SettingNames.PREFIX + name);
        return Optional.ofNullable(found.getConfigSourceOrdinal() > 0 ? found.getValue() : null);
    }

    /** An optional setting has no value if a variable in it cannot be expanded. */
    private static void checkAbsent(SmallRyeConfig config, String name, Flaws.Collector flaws) {
        Optional<String> written = Expressions.withoutExpansion(() -> given(config, name));
        written.ifPresent(value -> flaws.warn(SettingNames.PREFIX + name + " is ignored, because \"" + value
                + "\" names a variable that is not set"));
    }

    private static void checkValue(String name, String value, Flaws.Collector flaws) {
        String setting = SettingNames.PREFIX + name;
        if (value.isEmpty()) {
            flaws.warn(setting + " is empty, and is ignored");
        } else if (setting.equals(DATA) && value.endsWith("\r")) {
            flaws.add(DATA + " ends with a carriage return: save the file that sets it with Unix line"
                    + " ends, and rename the data directory if it exists under this name");
        } else if (value.matches("([\"']).*\\1|.*\\s#.*") || (setting.equals(DATA) && value.endsWith(" "))) {
            flaws.warn(setting + " has quotes, a comment or a final space, which count as part of its value");
        } else if (SettingNames.isDuration(name)
                && WITHOUT_UNIT.matcher(value.strip()).matches()) {
            String message = setting + " has no unit, and is read as seconds; write " + value.strip() + "s";
            if (name.equals("compaction.retention")) {
                flaws.add(message + ", or " + value.strip() + "h for the meaning in etcd");
            } else {
                flaws.warn(message);
            }
        }
    }

    /** Quarkus reads a properties file as plain UTF-8, so a byte order mark or UTF-16 becomes part of the names. */
    private static void checkEncoding(ConfigSource source, Flaws.Collector flaws) {
        for (String name : source.getPropertyNames()) {
            String visible = name.replaceAll("[^!-~]", "");
            if (!name.startsWith(SettingNames.PREFIX) && visible.startsWith(SettingNames.PREFIX)) {
                flaws.add(visible + " in "
                        + source.getName().replaceFirst("^\\w+\\[source=(?:file:)?(.*)]$", "$1")
                        + " is ignored: save the file as UTF-8 without a byte order mark. If the node has data, also remove"
                        + " the setting, so that its settings stay the same");
            } else if (!name.startsWith("PAXOSKV_") && visible.startsWith("PAXOSKV_")) {
                flaws.warn(visible + " is ignored: save the file that sets it as UTF-8 without a byte order mark");
            }
        }
    }

    /**
     * A file of variables with Windows line ends leaves a carriage return at the end of each value. The data directory keeps
     * it, because a node must not start with an empty directory if its data is in one with the other name.
     */
    private static final class WithoutCarriageReturn implements ConfigSourceInterceptor {
        @Override
        public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
            ConfigValue found = context.proceed(name);
            String value = found == null ? null : found.getValue();
            if (found == null || value == null || !value.endsWith("\r") || name.equals(DATA)) {
                return found;
            }
            return found.withValue(value.substring(0, value.length() - 1));
        }
    }
}
