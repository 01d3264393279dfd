package dev.paxoskv.node.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that links between pages, and from other files to pages, lead to an existing file and heading. */
class DocumentationLinksTest {

    private static final Path REPOSITORY = Path.of("..");

    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s:]+)\\)");
    private static final Pattern FENCED = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern CODE = Pattern.compile("`[^`\n]*`");
    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(.*)$");

    /** A page in the text of another file, such as a runbook URL in an alert. */
    private static final Pattern MENTION = Pattern.compile("src-docs/[a-z/-]+\\.md(#[\\w-]+)?");

    private static final List<String> FILES_WITH_MENTIONS = List.of(
            "deploy",
            "helm",
            "kvstore-node/src/main",
            "kvstore-node/core/src/main",
            "kvstore-node/clients/java/src/main",
            "kvstore-operator/src/main",
            "kvstore-node/src/bench");

    private final Map<Path, Set<String>> anchors = new HashMap<>();

    @Test
    void linksBetweenPagesResolve() throws IOException {
        List<String> broken = new ArrayList<>();
        List<Path> pages = new ArrayList<>(files(REPOSITORY.resolve("src-docs"), ".md"));
        pages.add(REPOSITORY.resolve("README.md"));
        for (Path page : pages) {
            String text = withoutCode(Files.readString(page));
            for (Matcher link = LINK.matcher(text); link.find(); ) {
                if (!resolves(page, link.group(1))) {
                    broken.add(REPOSITORY.relativize(page) + ": " + link.group(1));
                }
            }
        }
        assertThat(broken).as("broken links").isEmpty();
    }

    @Test
    void mentionedPagesExist() throws IOException {
        List<String> broken = new ArrayList<>();
        for (String root : FILES_WITH_MENTIONS) {
            for (Path file : files(REPOSITORY.resolve(root), ".java", ".yaml", ".tpl", ".md", ".xml", ".env")) {
                for (Matcher page = MENTION.matcher(Files.readString(file)); page.find(); ) {
                    if (!resolves(REPOSITORY.resolve("README.md"), page.group())) {
                        broken.add(REPOSITORY.relativize(file) + ": " + page.group());
                    }
                }
            }
        }
        assertThat(broken).as("mentions of pages that do not exist").isEmpty();
    }

    private boolean resolves(Path page, String link) throws IOException {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]).normalize();
        if (!Files.exists(target)) {
            return false;
        }
        return parts.length == 1
                || !target.toString().endsWith(".md")
                || anchorsOf(target).contains(parts[1]);
    }

    private Set<String> anchorsOf(Path page) throws IOException {
        Set<String> known = anchors.get(page);
        if (known == null) {
            known = new HashSet<>();
            String text = FENCED.matcher(Files.readString(page)).replaceAll("");
            for (Matcher heading = HEADING.matcher(text); heading.find(); ) {
                String anchor = anchor(heading.group(1));
                for (int copy = 1; !known.add(anchor); copy++) {
                    anchor = anchor(heading.group(1)) + "-" + copy;
                }
            }
            anchors.put(page, known);
        }
        return known;
    }

    /** The anchor that GitHub creates for a heading. */
    private static String anchor(String heading) {
        return heading.strip()
                .replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                .replace(' ', '-');
    }

    private static String withoutCode(String text) {
        return CODE.matcher(FENCED.matcher(text).replaceAll("")).replaceAll("`code`");
    }

    private static List<Path> files(Path root, String... endings) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> Stream.of(endings).anyMatch(file.toString()::endsWith))
                    .sorted()
                    .toList();
        }
    }
}
