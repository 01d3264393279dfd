package dev.paxoskv.node.config;

import io.smallrye.config.ConfigMappings;
import io.smallrye.config.ConfigMappings.ConfigClass;
import java.util.List;
import java.util.Locale;

/** The names of the settings in {@link NodeSettings}. */
final class SettingNames {
    static final String PREFIX = "paxoskv.";

    /** All names without the prefix, such as {@code storage.quota}, sorted. */
    static final List<String> ALL =
            ConfigMappings.getProperties(ConfigClass.configClass(NodeSettings.class)).keySet().stream()
                    .map(name -> name.replace("[*]", ""))
                    .distinct()
                    .map(name -> name.substring(PREFIX.length()))
                    .sorted()
                    .toList();

    private SettingNames() {}

    /** Returns a name as it is written in an environment variable. */
    static String variable(String name) {
        return name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
    }
}
