package dev.paxoskv.node.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.main.node.NodeCommand;
import dev.paxoskv.node.server.config.NodeSettings;
import io.smallrye.config.ConfigMappings;
import io.smallrye.config.ConfigMappings.ConfigClass;
import io.smallrye.config.WithDefault;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the reference of the settings from the comments and defaults of {@link NodeSettings}. */
class SettingsPageTest {
    private static final String PREFIX = "paxoskv.";
    private static final String COMPUTED_DEFAULT = " <p>Default: ";

    private record Setting(String name, Method method) {}

    @Test
    void pageIsCurrent() throws IOException {
        Map<String, Setting> settings = settingsByMethod();
        Map<String, String> options = optionsBySetting();
        Map<String, String> comments = Javadoc.ofFile(NodeSettings.class);
        assertThat(comments.keySet()).as("methods with a comment").containsAll(settings.keySet());

        PageTemplate page = new PageTemplate();
        comments.forEach((method, comment) -> {
            Setting setting = settings.get(method);
            if (setting != null) {
                String[] parts = comment.split(COMPUTED_DEFAULT, 2);
                String computed = parts.length == 2 ? parts[1].replaceFirst("\\.$", "") : "";
                WithDefault fixed = setting.method().getAnnotation(WithDefault.class);
                page.add(
                        setting.name(),
                        names(setting.name(), options),
                        fixed == null ? computed : "`" + fixed.value() + "`",
                        parts[0]);
            }
        });
        page.assertCurrent("settings.md", "NodeSettings.java");
    }

    private static String names(String setting, Map<String, String> options) {
        String variable = (PREFIX + setting).toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
        return "**`" + setting + "`**\n`" + variable + "`"
                + (options.containsKey(setting) ? "\n" + options.get(setting) : "");
    }

    private static Map<String, Setting> settingsByMethod() {
        Map<String, Setting> settings = new HashMap<>();
        ConfigMappings.getProperties(ConfigClass.configClass(NodeSettings.class))
                .forEach((name, property) -> {
                    Method method = property.getMethod();
                    settings.put(
                            method.getDeclaringClass().getSimpleName() + "." + method.getName(),
                            new Setting(name.substring(PREFIX.length()).replace("[*]", ""), method));
                });
        return settings;
    }

    /** Finds, for each option of {@code paxoskv node}, the statement that copies its field to a setting. */
    private static Map<String, String> optionsBySetting() throws IOException {
        Map<String, String> options = new HashMap<>();
        for (OptionSpec option :
                CommandSpec.forAnnotatedObject(new NodeCommand()).options()) {
            if (option.userObject() instanceof Field field
                    && !option.usageHelp()
                    && !option.longestName().equals("--ephemeral")) { // it sets several
                Matcher copy = Pattern.compile("(?:set|put)\\(\"([a-z.-]+)\", " + field.getName() + "\\b")
                        .matcher(Javadoc.source(field.getDeclaringClass()));
                assertThat(copy.find())
                        .as("a setting for %s", option.longestName())
                        .isTrue();
                options.put(copy.group(1), PageTemplate.code(Stream.of(option.names())));
            }
        }
        return options;
    }
}
