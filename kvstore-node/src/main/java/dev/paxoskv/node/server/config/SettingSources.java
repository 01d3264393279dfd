package dev.paxoskv.node.server.config;

import dev.paxoskv.node.platform.input.ConfigException;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Expressions;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SysPropConfigSource;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/** Reads the settings from system properties, variables and files, and finds those that would be misread or ignored. */
public final class SettingSources {
    private static final String DATA = SettingNames.PREFIX + "data";
    private static final String DECOMPRESS = "decompress-bodies";
    private static final Pattern WITHOUT_UNIT = Pattern.compile("\\+?(?=.*[1-9])[\\d.]+");

    /** Without these, a node would use another directory, or found a cluster alone. */
    private static final Set<String> NEVER_EMPTY = Set.of("name", "cluster-file", "cluster.members");

    /** What these names asked for always happens, so they must not stop a node as an unknown name does. */
    static final List<String> ALWAYS_ON = List.of("cluster.prepare-reservations", DECOMPRESS);

    private SettingSources() {}

    /** Returns the value of a property that stands for this text, without the expansion of {@code ${NAME}} and {@code $$}. */
    public static String literal(String text) {
        return text.replace("$", "\\$");
    }

    /**
     * Returns the value of a property, for a command that replaces a missing one with a default of its own.
     *
     * @throws ConfigException if the property is set, but would not take effect
     */
    public static Optional<String> valueOf(SmallRyeConfig config, String property) {
        SettingProblems problems = new SettingProblems(_ -> {});
        check(config, property.substring(SettingNames.PREFIX.length()), problems);
        problems.requireNone();
        return config.getOptionalValue(property, String.class);
    }

    /**
     * Reads the settings.
     *
     * @param sources has the sources of the settings
     * @throws ConfigException if a setting is unknown, has an invalid value, or would not take effect
     */
    static NodeSettings read(
            SmallRyeConfigBuilder sources, Map<String, String> environment, Consumer<String> warnings) {
        SmallRyeConfig config;
        try {
            ALWAYS_ON.forEach(name -> sources.withMappingIgnore(SettingNames.PREFIX + name));
            config = sources.addDiscoveredConverters()
                    .withInterceptors(new WithoutFinalSpace())
                    .withMapping(NodeSettings.class)
                    .build();
        } catch (ConfigValidationException invalid) {
            throw new ConfigException(SettingErrors.of(invalid));
        }
        SettingProblems problems = new SettingProblems(warnings);
        for (String name : ALWAYS_ON) {
            given(config, name)
                    .ifPresent(_ -> problems.warn(
                            SettingNames.PREFIX + name + " is not needed, because it is always on: remove it"));
        }
        if (given(config, DECOMPRESS).isPresent()
                && !config.getOptionalValue(SettingNames.PREFIX + DECOMPRESS, Boolean.class)
                        .orElse(true)) {
            problems.reject(SettingNames.PREFIX + DECOMPRESS + " cannot be turned off: remove it, and let programs that"
                    + " store compressed bytes omit the header Content-Encoding");
        }
        for (ConfigSource source : config.getConfigSources()) {
            PropertyKeys.check(source, name -> given(config, name).isPresent(), problems);
        }
        Map<String, String> variables =
                SettingFiles.withDotEnv(Path.of(System.getProperty("user.dir")), environment, problems);
        Variables.check(variables, name -> given(config, name).filter(value -> !value.isEmpty()), problems);
        SettingNames.ALL.forEach(name -> check(config, name, problems));
        NodeSettings settings = config.getConfigMapping(NodeSettings.class);
        Prerequisites.check(settings, name -> given(config, name).isPresent(), problems);
        problems.requireNone();
        return settings;
    }

    /** Returns the value of a setting, unless it comes from the defaults, whose source has the lowest priority. */
    private static Optional<String> given(SmallRyeConfig config, String name) {
        ConfigValue found = config.getConfigValue(SettingNames.PREFIX + name);
        return Optional.ofNullable(found.getConfigSourceOrdinal() > 0 ? found.getValue() : null);
    }

    private static void check(SmallRyeConfig config, String name, SettingProblems problems) {
        String setting = SettingNames.PREFIX + name;
        Optional<String> value = given(config, name);
        if (value.isEmpty()) {
            // an optional setting has no value if a variable in it cannot be expanded
            Expressions.withoutExpansion(() -> given(config, name))
                    .ifPresent(written -> problems.reject(setting + " names a variable that is not set in \"" + written
                            + "\": set the variable, or remove the setting" + keepData(name)));
        } else if (!value.get().isEmpty()) {
            ConfigValue found = config.getConfigValue(setting);
            checkText(name, value.get(), isArgument(found), problems);
            checkUnit(name, value.get().strip(), problems);
            if (setting.equals(DATA) && SettingFiles.hasSupplied(found)) {
                checkDataElsewhere(value.get(), problems);
            }
        } else if (SettingNames.isEssential(name) || NEVER_EMPTY.contains(name)) {
            problems.reject(setting + " is empty; give it a value, or remove it to use the default" + keepData(name));
        } else {
            problems.warn(setting + " is empty, and is ignored");
        }
    }

    private static boolean isArgument(ConfigValue value) {
        return value.getConfigSourceOrdinal() == SysPropConfigSource.ORDINAL;
    }

    /** Older releases overlook a setting behind a byte order mark, so the node may have its data in the default directory. */
    private static void checkDataElsewhere(String data, SettingProblems problems) {
        PathSettings.dataElsewhere(Path.of(System.getProperty("user.dir")), data)
                .ifPresent(other -> problems.reject(DATA + " names " + data + ", which has no data, but " + other
                        + " has the data of a node. If it belongs to this node, move it to " + data
                        + ". Otherwise save the file of the settings as UTF-8 without a byte order mark"));
    }

    /**
     * Finds what a shell would have removed from a file of variables.
     *
     * @param isArgument whether the value is from the command line, where a space must have been meant
     */
    private static void checkText(String name, String value, boolean isArgument, SettingProblems problems) {
        String setting = SettingNames.PREFIX + name;
        boolean isData = setting.equals(DATA);
        boolean hasRest = value.matches("(?s).*\\s#.*") || (isData && value.endsWith(" "));
        if (isData && value.endsWith("\r")) {
            problems.reject(DATA + " ends with a carriage return: save the file that sets it with Unix line ends"
                    + keepData(name));
        } else if (value.contains("\ufffd") && SettingNames.isEssential(name)) {
            problems.reject(
                    setting + " has bytes that are not UTF-8: save the file that sets it as UTF-8" + keepData(name));
        } else if (value.matches("([\"']).*\\1") || (hasRest && !isArgument)) {
            String message = setting + " has quotes, a comment or a final space, which count as part of its value";
            if (SettingNames.isEssential(name)) {
                problems.reject(message + ": remove them" + keepData(name));
            } else {
                problems.warn(message);
            }
        }
    }

    private static void checkUnit(String name, String value, SettingProblems problems) {
        if (!SettingNames.isDuration(name) || !WITHOUT_UNIT.matcher(value).matches()) {
            return;
        }
        String setting = SettingNames.PREFIX + name;
        if (name.equals("compaction.retention") || name.equals("undo.retention")) {
            problems.reject(setting + " has no unit: write " + value + "h for hours"
                    + (name.startsWith("undo") ? "" : ", as in etcd") + ", or " + value + "s for seconds");
        } else {
            problems.warn(setting + " has no unit, and is read as seconds; write " + value + "s");
        }
    }

    /** Returns the end of a message about a setting, which advises against a correction that would leave data behind. */
    static String keepData(String name) {
        return name.equals("data")
                ? ". If the node has run with this mistake, first move its data to the intended directory"
                : "";
    }

    /** Removes what editors leave at the end of a line, and the carriage return of a file of variables from Windows. */
    private static final class WithoutFinalSpace implements ConfigSourceInterceptor {
        @Override
        public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
            ConfigValue found = context.proceed(name);
            String value = found == null ? null : found.getValue();
            if (found == null || value == null || (name.equals(DATA) && mayHaveData(value))) {
                return found;
            }
            boolean isMeant = isArgument(found)
                    || value.isBlank()
                    || !name.startsWith(SettingNames.PREFIX)
                    || name.endsWith("-prefix");
            String rest = isMeant ? value.replaceFirst("\r\\z", "") : value.stripTrailing();
            return rest.equals(value) ? found : found.withValue(rest);
        }

        /** Such a value stays and is rejected, because the node's data may be in a directory with either name. */
        private static boolean mayHaveData(String directory) {
            return directory.endsWith("\r") || new File(directory).exists();
        }
    }
}
