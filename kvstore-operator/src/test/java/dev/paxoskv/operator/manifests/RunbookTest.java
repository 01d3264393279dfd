package dev.paxoskv.operator.manifests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that each runbook starts with the severity, the delay and the thresholds of its rule. */
class RunbookTest {

    /** Such as "**Warning, after 5 minutes.** What is wrong.", and then a paragraph on what to do. */
    private static final String START =
            "\n\n\\*\\*(?<severity>\\w+), (?<delay>at once|after [^.]+)\\.\\*\\* (?<condition>[A-Z].+\\.)\n\n[^#]";

    /** Label values, and comparisons that only ask whether something is the case. */
    private static final Pattern NO_THRESHOLD = Pattern.compile("\"[^\"]*\"|(== [01]|[<>] 0)(?![.\\d])");

    private static final Pattern QUANTITY =
            Pattern.compile("\\b(\\d+(?:\\.\\d+)?(?: \\* \\d+)*)(%|th percentile| ms| minute| hour| day|[mhd]\\b|)");

    private static final Pattern TIMES = Pattern.compile(" \\* ");

    @ParameterizedTest
    @MethodSource("dev.paxoskv.operator.manifests.MonitoringTest#alerts()")
    void startsWithTheRuleOfItsAlert(JsonNode alert) throws IOException {
        String name = alert.get("alert").asText();
        Matcher start = Pattern.compile("### " + name + START)
                .matcher(Files.readString(Golden.path("src-docs/operations/monitoring.md")));

        assertThat(start.find())
                .as("%s has a severity, a condition and advice", name)
                .isTrue();
        assertThat(start.group("severity"))
                .as("the severity of %s", name)
                .isEqualToIgnoringCase(alert.at("/labels/severity").asText());
        assertThat(quantities(start.group("delay")))
                .as("the delay of %s", name)
                .isEqualTo(quantities(alert.path("for").asText()));
        assertThat(quantities(start.group("condition")))
                .as("the thresholds and periods of %s", name)
                .isEqualTo(thresholds(alert.get("expr").asText()));
    }

    @Test
    void readsTheNumbersOfRulesAndOfSentences() {
        assertThat(thresholds("rate(a{b=\"7\"}[5m]) > 0.25 and c < 2 * 3600 and d == 1 and e > 0"))
                .containsExactly("0.25", "300", "7200");
        assertThat(quantities("above 250 ms or 80%, 3 times in 2 hours")).containsExactly("0.25", "0.8", "3", "7200");
    }

    private static Set<String> thresholds(String expression) {
        return quantities(NO_THRESHOLD.matcher(expression).replaceAll(""));
    }

    /** Returns the numbers of a text, with times as seconds and percentages as fractions. */
    private static Set<String> quantities(String text) {
        return QUANTITY.matcher(text).results().map(RunbookTest::value).collect(Collectors.toCollection(TreeSet::new));
    }

    private static String value(MatchResult quantity) {
        String unit = switch (quantity.group(2)) {
            case "%", "th percentile" -> "0.01";
            case " ms" -> "0.001";
            case "m", " minute" -> "60";
            case "h", " hour" -> "3600";
            case "d", " day" -> "86400";
            default -> "1";
        };
        return TIMES.splitAsStream(quantity.group(1))
                .map(BigDecimal::new)
                .reduce(new BigDecimal(unit), BigDecimal::multiply)
                .stripTrailingZeros()
                .toPlainString();
    }
}
