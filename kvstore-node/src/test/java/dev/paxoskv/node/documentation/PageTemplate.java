package dev.paxoskv.node.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Fills the tables of a reference page. The template has the prose and the headers of the tables. A line such as
 * {@code @rows name tls.*} stands for the rows with these keys, without those that an earlier key has selected.
 */
final class PageTemplate {
    private static final String TEMPLATES = "src/test/resources/documentation/reference/";
    private static final String ROWS = "@rows ";
    private static final Pattern CODE_OR_MARKUP = Pattern.compile("`[^`]*`|<|\\{\\{");

    private final Map<String, String> rows = new LinkedHashMap<>();

    /** Adds a row. Each cell is Markdown, and may have several lines. */
    void add(String key, String... cells) {
        rows.put(key, Stream.of(cells).map(PageTemplate::cell).collect(Collectors.joining(" | ", "| ", " |")));
    }

    /** Fails if the page is stale, or if its template omits a row. */
    void assertCurrent(String page, String source) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of(TEMPLATES + page))) {
            if (line.startsWith(ROWS)) {
                Stream.of(line.substring(ROWS.length()).split(" ")).forEach(key -> lines.addAll(take(key)));
            } else {
                lines.add(line);
            }
        }
        assertThat(rows.keySet())
                .as("rows that no table of %s selects", TEMPLATES + page)
                .isEmpty();
        GeneratedPage.assertCurrent(page, source + " and kvstore-node/" + TEMPLATES + page, String.join("\n", lines));
    }

    private List<String> take(String wanted) {
        String pattern = wanted.replace(".", "\\.").replace("*", ".*");
        List<String> keys =
                rows.keySet().stream().filter(key -> key.matches(pattern)).toList();
        assertThat(keys).as("rows for %s", wanted).isNotEmpty();
        return keys.stream()
                .map(key -> Objects.requireNonNull(rows.remove(key)))
                .toList();
    }

    /** Returns names as a list of code spans. */
    static String code(Stream<String> names) {
        return names.map(name -> "`" + name + "`").collect(Collectors.joining(", "));
    }

    /** Escapes what a table of GitHub, or Vue in the site of the manual, would interpret. */
    private static String cell(String text) {
        return CODE_OR_MARKUP
                .matcher(text)
                .replaceAll(match -> switch (match.group()) {
                    case "<" -> "&lt;";
                    case "{{" -> "<span v-pre>{{</span>";
                    default -> Matcher.quoteReplacement(match.group());
                })
                .replace("|", "\\|")
                .replace("\n", "<br>");
    }
}
