package dev.paxoskv.node.server.config;

import io.smallrye.config.ConfigMappingInterface.Property;
import io.smallrye.config.ConfigMappings;
import io.smallrye.config.ConfigMappings.ConfigClass;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** The names of the settings in {@link NodeSettings}. */
final class SettingNames {
    static final String PREFIX = "paxoskv.";

    private static final Map<String, Property> PROPERTIES =
            ConfigMappings.getProperties(ConfigClass.configClass(NodeSettings.class));

    /** All names without the prefix, such as {@code storage.quota}, sorted. */
    static final List<String> ALL = PROPERTIES.keySet().stream()
            .map(name -> name.replace("[*]", ""))
            .distinct()
            .map(name -> name.substring(PREFIX.length()))
            .sorted()
            .toList();

    private static final Pattern ESSENTIAL =
            Pattern.compile("(tls|peer-tls|login|oidc|service-account|compaction)\\..*|listen.*|audit-file"
                    + "|console|swagger-ui|grpc-on-http-port|grpc-gateway|data|storage\\.(data-)?quota");

    private SettingNames() {}

    /** Whether a setting protects access or data, so that its default must never take the place of a mistake. */
    static boolean isEssential(String name) {
        return ESSENTIAL.matcher(name).matches();
    }

    /** Returns a name as it is written in an environment variable. */
    static String variable(String name) {
        return name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
    }

    static boolean isDuration(String name) {
        Property property = PROPERTIES.get(PREFIX + name);
        return property != null && property.isLeaf() && property.asLeaf().getValueRawType() == Duration.class;
    }
}
