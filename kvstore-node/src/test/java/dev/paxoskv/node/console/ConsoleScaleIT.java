package dev.paxoskv.node.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/**
 * A page stays fluid if its size does not grow with the data. Times depend on the machine, so they are only printed.
 *
 * <p>The property {@code console.keys} sets the number of keys, at least 2,000. {@code console.patience} sets the
 * seconds that all browser tests wait for a step.
 */
@Tag("full")
class ConsoleScaleIT extends ConsoleTestBase {
    private static final int KEYS = Integer.getInteger("console.keys", 100_000);
    private static final String COUNT = String.format(Locale.ROOT, "%,d", KEYS);
    private static final int MAX_ELEMENTS = 2000;

    /** A click or a key waits for the thread of the page about as long as a timer does. */
    private static final String RECORD_DELAYS = """
        window.delays = [];
        (function tick(due) {
          window.delays.push(Math.max(0, performance.now() - due));
          setTimeout(tick, 20, performance.now() + 20);
        })(performance.now());
        """;

    private static final String DESCRIBE_DELAYS = """
        const sorted = window.delays.toSorted((a, b) => a - b);
        const at = (share) => Math.round(sorted[Math.ceil(share * sorted.length) - 1]);
        return `median ${at(0.5)} ms, p99 ${at(0.99)} ms, longest ${at(1)} ms, of ${sorted.length} timers`;
        """;

    @Test
    void followsTheWritingOfALargeFolderAndScrollsInIt() {
        open("changes?prefix=large/");
        browser.awaitText("kv-feed", "Live");
        printFirstView("the empty feed");
        browser.evaluate(RECORD_DELAYS);
        long start = System.nanoTime();
        api.fill("large/", KEYS);
        printRate("written", start);
        browser.awaitText("#received", COUNT + " changes");
        printRate("shown", start);
        System.out.println("Delay of the page during the changes: " + browser.evaluate(DESCRIBE_DELAYS));
        assertThat(browser.count("*")).isLessThan(MAX_ELEMENTS);

        open("keys?prefix=large/");
        browser.awaitText("kv-tree footer", COUNT + " keys");
        printFirstView("a folder with " + COUNT + " keys");
        browser.evaluate(RECORD_DELAYS);
        browser.await("the third page is shown", () -> {
            browser.press("[role=tree]", Keys.END);
            return browser.text(ROW).matches("(?s).*\\b00[1-9]\\d{3}\\b.*");
        });
        assertThat(browser.count("*")).isLessThan(MAX_ELEMENTS);

        browser.type("input[type=search]", "%06d".formatted(KEYS - 1), Keys.ENTER);
        browser.awaitText("kv-search footer", "1 found in " + COUNT + " keys");
        System.out.println("Delay of the page during scrolling and search: " + browser.evaluate(DESCRIBE_DELAYS));
    }

    /** The clock of a page starts with its navigation. The test sees the view a little after it appears. */
    private void printFirstView(String what) {
        String millis = browser.evaluate("return Math.round(performance.now())");
        System.out.println("First view of " + what + ": at most " + millis + " ms");
    }

    private static void printRate(String what, long startNanos) {
        long rate = Math.round(KEYS * 1e9 / (double) (System.nanoTime() - startNanos));
        System.out.println("Changes " + what + ": " + rate + " a second");
    }

    @Test
    void deletesMoreKeysThanAConditionCanCoverOnlyIfTheUserSaysSo() {
        api.fill("many/", 50_001);
        open("keys?folder=many/");
        browser.click("button", "Delete prefix");
        browser.type("dialog input", "many/", Keys.ENTER);
        browser.awaitText("dialog", "cannot check so many keys");

        browser.click("dialog label", "Also delete");
        confirm("and all newer ones");

        browser.awaitText(".toast", "Deleted 50,001 keys");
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
