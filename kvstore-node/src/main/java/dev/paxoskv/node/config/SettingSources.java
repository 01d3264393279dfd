package dev.paxoskv.node.config;

import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.function.Consumer;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/** Reads the settings from system properties, variables and files, and finds those that would be misread or ignored. */
public final class SettingSources {
    private static final String DATA = SettingNames.PREFIX + "data";

    private SettingSources() {}

    /**
     * Reads the settings.
     *
     * @param sources has the sources of the settings
     * @param warnings receives a message for each setting that is ignored
     * @throws ConfigException if a setting is unknown or has an invalid value
     */
    public static NodeSettings read(SmallRyeConfigBuilder sources, Consumer<String> warnings) {
        SmallRyeConfig config;
        try {
            config = sources.addDiscoveredConverters()
                    .withInterceptors(new WithoutCarriageReturn())
                    .withMapping(NodeSettings.class)
                    .build();
        } catch (ConfigValidationException invalid) {
            throw new ConfigException(SettingErrors.of(invalid));
        }
        config.getConfigSources().forEach(SettingSources::requireReadableNames);
        for (String name : SettingNames.ALL) {
            if ("".equals(config.getConfigValue(SettingNames.PREFIX + name).getValue())) {
                warnings.accept(SettingNames.PREFIX + name + " is empty, and is ignored");
            }
        }
        NodeSettings settings = config.getConfigMapping(NodeSettings.class);
        if (settings.data().filter(directory -> directory.endsWith("\r")).isPresent()) {
            throw new ConfigException(DATA + " ends with a carriage return: save the file that sets it with Unix line"
                    + " ends, and rename the data directory if it exists under this name");
        }
        return settings;
    }

    /** Quarkus reads a properties file as plain UTF-8, so a byte order mark or UTF-16 becomes part of the names. */
    private static void requireReadableNames(ConfigSource source) {
        for (String name : source.getPropertyNames()) {
            if (!name.startsWith(SettingNames.PREFIX)
                    && name.contains(".")
                    && name.replaceAll("[^!-~]", "").startsWith(SettingNames.PREFIX)) {
                throw new ConfigException("cannot read the settings in "
                        + source.getName().replaceFirst("^\\w+\\[source=(?:file:)?(.*)]$", "$1")
                        + ": save the file as UTF-8 without a byte order mark");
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
