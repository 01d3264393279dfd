package dev.paxoskv.node.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The tests of a class share three nodes and a browser. No test may cause an error in the page. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ConsoleTestBase {
    static final String ROW = "[role=treeitem]";
    static final String CONFIRM = "dialog button.primary";

    TestCluster cluster;
    Browser browser;
    Member node;
    Api api;

    @BeforeAll
    void start(@TempDir Path directory) {
        Browser.assumeInstalled();
        cluster = new TestCluster(3, directory);
        node = cluster.start().member(0);
        api = new Api(node);
        browser = new Browser();
    }

    @AfterEach
    void thePageHadNoErrors() {
        assertThat(browser.errors()).isEmpty();
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
        if (browser != null) {
            browser.close();
        }
    }

    void open(String view) {
        browser.open(node, "/ui/#/" + view);
    }

    /** Enters a value for the selected key, and opens the dialog with the difference. */
    void edit(String value) {
        browser.click(".detail a.button", "Edit");
        browser.type("textarea", value);
        browser.click("button", "Review and save");
    }

    void confirm(String button) {
        browser.click(CONFIRM, button);
        browser.awaitNone("dialog");
    }
}
