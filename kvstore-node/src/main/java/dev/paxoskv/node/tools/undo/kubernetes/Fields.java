package dev.paxoskv.node.tools.undo.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads fields of a decoded object. A field that is missing or invalid counts as empty. */
final class Fields {
    private static final Pattern QUANTITY =
            Pattern.compile("([0-9]{1,30}(?:\\.[0-9]{0,30})?(?:[eE][-+]?[0-9]{1,2})?)(?:([KMGTPE])i|([numkMGTPE]))?");

    /** The suffixes of a quantity in steps of a thousand. The blank stands for the factor 1. */
    private static final String DECIMAL = "num kMGTPE";

    private static final String BINARY = " KMGTPE";

    private Fields() {}

    static String text(JsonNode node, String pointer) {
        return node.at(pointer).asText("");
    }

    /** Returns the values at a JSON pointer, in which {@code /[]} stands for each element of an array. */
    static Stream<JsonNode> all(JsonNode node, String path) {
        int array = path.indexOf("/[]");
        return array < 0
                ? Stream.of(node.at(path)).filter(found -> !found.isMissingNode() && !found.isNull())
                : node.at(path.substring(0, array))
                        .valueStream()
                        .flatMap(each -> all(each, path.substring(array + "/[]".length())));
    }

    /** Returns the texts at some {@linkplain #all paths}, each once. */
    static List<String> texts(JsonNode node, String... paths) {
        return Stream.of(paths)
                .flatMap(path -> all(node, path))
                .map(JsonNode::asText)
                .filter(text -> !text.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns the time some seconds after another one; {@link Instant#MAX} if either is missing. */
    static Instant after(JsonNode time, JsonNode seconds) {
        try {
            return seconds.canConvertToInt() ? Instant.parse(time.asText()).plusSeconds(seconds.asInt()) : Instant.MAX;
        } catch (DateTimeParseException _) {
            return Instant.MAX;
        }
    }

    /** Reads a list of resources, such as {@code {"cpu": "500m", "memory": "1Gi"}}. */
    static Map<String, BigDecimal> quantities(JsonNode resources) {
        Map<String, BigDecimal> found = new HashMap<>();
        for (Map.Entry<String, JsonNode> each : resources.properties()) {
            Matcher parts = QUANTITY.matcher(each.getValue().asText());
            if (parts.matches()) {
                int binary = parts.group(2) == null ? 0 : BINARY.indexOf(parts.group(2));
                int decimal = parts.group(3) == null ? 0 : DECIMAL.indexOf(parts.group(3)) - DECIMAL.indexOf(' ');
                found.put(
                        each.getKey(),
                        new BigDecimal(parts.group(1))
                                .multiply(BigDecimal.valueOf(1024).pow(binary))
                                .scaleByPowerOfTen(3 * decimal));
            }
        }
        return found;
    }
}
