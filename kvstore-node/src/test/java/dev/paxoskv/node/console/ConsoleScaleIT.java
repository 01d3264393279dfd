package dev.paxoskv.node.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** A page stays fluid if its size does not grow with the data. */
@Tag("full")
class ConsoleScaleIT extends ConsoleTestBase {
    private static final int KEYS = 100_000;
    private static final int MAX_ELEMENTS = 2000;

    @Test
    void followsTheWritingOfALargeFolderAndScrollsInIt() {
        open("changes?prefix=large/");
        browser.awaitText("kv-feed", "Live");
        api.fill("large/", KEYS);
        browser.awaitText("#received", "100,000 changes");
        assertThat(browser.count("*")).isLessThan(MAX_ELEMENTS);

        open("keys?prefix=large/");
        browser.awaitText("kv-tree footer", "100,000 keys");
        browser.await("the third page is shown", () -> {
            browser.press("[role=tree]", Keys.END);
            return browser.text(ROW).matches("(?s).*\\b00[1-9]\\d{3}\\b.*");
        });
        assertThat(browser.count("*")).isLessThan(MAX_ELEMENTS);

        browser.type("input[type=search]", "099999", Keys.ENTER);
        browser.awaitText("kv-search footer", "1 found in 100,000 keys");
    }

    @Test
    void showsAndEditsTheLargestValue() {
        String value = "a line of 16 B.\n".repeat(96 * 1024 - 8) + "the end."; // the key counts against the limit too
        api.put("largest", value);

        open("keys?key=largest");
        browser.awaitText("kv-value", "Show more");
        assertThat(browser.text("kv-value").length()).isLessThan(64 * 1024);
        browser.click(".detail a.button", "Edit");
        browser.press("textarea", Keys.chord(Keys.CONTROL, Keys.END), "!", Keys.chord(Keys.CONTROL, Keys.ENTER));
        browser.awaitText("dialog ins", "the end.!");
        assertThat(browser.count("*")).isLessThan(MAX_ELEMENTS);
        confirm("Save");

        assertThat(api.bytes("largest")).asString().isEqualTo(value + "!");
    }
}
