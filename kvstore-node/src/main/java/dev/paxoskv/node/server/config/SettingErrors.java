package dev.paxoskv.node.server.config;

import dev.paxoskv.client.internal.input.Spelling;
import io.smallrye.config.ConfigValidationException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Rewrites the errors of SmallRye Config for users. It provides them only as text, so an unknown text is unchanged. */
final class SettingErrors {
    private static final Pattern UNKNOWN_NAME = Pattern.compile("SRCFG00050: paxoskv\\.(?<name>\\S+) ");
    private static final Pattern EMPTY_VALUE = Pattern.compile("property (?<name>\\S+) is defined as the empty String");

    /** The reasons of the readers for durations and sizes start with the value in quotes. */
    private static final Pattern EXPLAINED_VALUE = Pattern.compile(
            "property (?<name>\\S+) with the config value (?<value>\".*?\") threw .*?(?<reason>\\k<value> .*)");

    private static final Pattern INVALID_VALUE = Pattern.compile(
            "property (?<name>\\S+) with the config value (?<value>\".*?\") threw .*?(?<type>long|integer|boolean)");
    private static final Map<String, String> EXPECTED = Map.of(
            "long", "a whole number without a unit",
            "integer", "a whole number up to " + Integer.MAX_VALUE + ", without a unit",
            "boolean", "true or false");

    private SettingErrors() {}

    /** Returns one line for each invalid setting. */
    static String of(ConfigValidationException invalid) {
        return IntStream.range(0, invalid.getProblemCount())
                .mapToObj(problem -> rewrite(invalid.getProblem(problem).getMessage()))
                .collect(Collectors.joining("\n"));
    }

    private static String rewrite(String problem) {
        Matcher explained = EXPLAINED_VALUE.matcher(problem);
        if (explained.find()) {
            return "invalid " + explained.group("name") + ": " + explained.group("reason");
        }
        Matcher value = INVALID_VALUE.matcher(problem);
        if (value.find()) {
            return "%s must be %s, got %s"
                    .formatted(value.group("name"), EXPECTED.get(value.group("type")), value.group("value"));
        }
        Matcher empty = EMPTY_VALUE.matcher(problem);
        if (empty.find()) {
            return empty.group("name") + " is empty; give it a value, or remove it to use the default";
        }
        Matcher name = UNKNOWN_NAME.matcher(problem);
        return name.find() ? unknown(name.group("name")) : problem;
    }

    private static String unknown(String name) {
        return SettingNames.PREFIX + name + " is not a setting; "
                + Variables.meantBy(name)
                        .or(() -> Spelling.closest(name, SettingNames.ALL))
                        .map(intended -> "did you mean " + SettingNames.PREFIX + intended + "?")
                        .orElse("check its spelling");
    }
}
