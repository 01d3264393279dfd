package dev.paxoskv.node.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A page of the reference that a test renders from the code. {@code -Dgolden.update=true} writes it. */
public final class GeneratedPage {
    private static final Path REFERENCE = Path.of("..", "src-docs", "reference");

    private GeneratedPage() {}

    /**
     * Fails if the page in the repository differs from {@code content}.
     *
     * @param name the file in {@code src-docs/reference}
     * @param source what a contributor edits in order to change the page
     */
    public static void assertCurrent(String name, String source, String content) throws IOException {
        Path page = REFERENCE.resolve(name);
        String expected = content.stripTrailing() + "\n\n<!-- Generated from " + source + ". Do not edit. -->\n";
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(page, expected);
        }
        assertThat(Files.readString(page))
                .as("%s is stale; update it with -Dgolden.update=true", name)
                .isEqualTo(expected);
    }
}
