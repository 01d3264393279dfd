package dev.paxoskv.node.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The short test of the CI tier. */
@Tag("ci")
class ConsoleIT extends ConsoleTestBase {
    @Test
    void showsTheClusterAndEditsAKey() {
        api.put("app/color", "blue");

        browser.open(node, "/");
        browser.awaitText("#members", "leader");
        assertThat(browser.text("#members")).contains("n1", "n2", "n3");

        browser.click("aside a", "Keys");
        browser.click(ROW, "app/");
        browser.click(ROW, "color");
        browser.awaitText("kv-value", "blue");
        edit("red");
        browser.awaitText("dialog ins", "red");
        assertThat(browser.text("dialog del")).isEqualTo("blue");
        confirm("Save");

        assertThat(api.bytes("app/color")).asString().isEqualTo("red");
    }
}
