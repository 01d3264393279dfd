package dev.paxoskv.node.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.openqa.selenium.Keys;

/** Builds the site of the manual, and reads it in the browser. */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ManualSiteIT {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Pattern LINKED_PAGE = Pattern.compile("]\\((\\w[^):#]*)\\.md");
    private static final Pattern DIAGRAM = Pattern.compile("(?m)^ *```mermaid");

    private static final String PASTE = "document.execCommand('insertText', false, arguments[0])";

    private static final String TEXT_OF_SECTION = """
        let text = '';
        let element = document.getElementById(location.hash.slice(1));
        while ((element = element?.nextElementSibling) && !/^H\\d$/.test(element.tagName)) text += element.innerText;
        return text;
        """;

    /** The generator checks that pages exist, but not their headings. */
    private static final String FOLLOW_ALL_LINKS = """
        const pages = new Map();
        const links = new Set([location.href]);
        const results = [];
        for (const link of links) {
          const { pathname, hash } = new URL(link);
          if (!pages.has(pathname)) {
            const page = new DOMParser().parseFromString(await (await fetch(pathname)).text(), 'text/html');
            pages.set(pathname, page);
            for (const anchor of page.querySelectorAll('a[href]')) {
              const target = new URL(anchor.getAttribute('href'), link);
              if (target.origin === location.origin) links.add(target.href);
            }
          }
          const found = pages.get(pathname).getElementById(decodeURIComponent(hash.slice(1)) || 'app');
          results.push((found ? 'found ' : 'dead ') + link);
        }
        return results.join('\\n');
        """;

    private HttpServer server;
    private Browser browser;

    @BeforeAll
    void buildAndServe(@TempDir Path directory) throws IOException, InterruptedException {
        Browser.assumeInstalled();
        assumeTrue(Browser.program("npm").isPresent(), "skipped: npm is not installed");
        build(directory.resolve("build.log"));
        server = SimpleFileServer.createFileServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                ROOT.resolve("target/manual/site"),
                SimpleFileServer.OutputLevel.NONE);
        server.start();
        browser = new Browser();
    }

    private static void build(Path log) throws IOException, InterruptedException {
        Process build = new ProcessBuilder(ROOT.resolve("deploy/manual").toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (!build.waitFor(10, TimeUnit.MINUTES)) {
            build.descendants().forEach(ProcessHandle::destroyForcibly);
            build.destroyForcibly();
        }
        assertThat(build.waitFor()).as(Files.readString(log)).isZero();
    }

    @AfterEach
    void pagesReportNoErrors() {
        assertThat(browser.errors()).isEmpty();
    }

    @AfterAll
    void stop() {
        if (server != null) {
            server.stop(0);
        }
        if (browser != null) {
            browser.close();
        }
    }

    private void open(String path) {
        browser.open("http://localhost:" + server.getAddress().getPort() + path);
    }

    private List<String> links(String selector) {
        String script =
                "return [...document.querySelectorAll(arguments[0])].map(a => a.getAttribute('href')).join('\\n')";
        return browser.evaluate(script, selector).lines().toList();
    }

    private void search(String words) {
        open("/");
        // The button is there before its script, and the field remembers the last search.
        browser.await("the search is open", () -> {
            browser.evaluate("sessionStorage.clear(); document.querySelector('#local-search button').click()");
            return browser.count("#localsearch-input:focus") == 1;
        });
        browser.evaluate(PASTE, words);
        browser.await("there is a result", () -> browser.count(".result.selected") == 1);
    }

    @ParameterizedTest
    @CsvFileSource(resources = "/documentation/tasks.txt", delimiter = '|')
    void guideForATaskIsAmongTheFirstThreeResults(String task, String guide) {
        search(task);

        assertThat(links("a.result").stream().limit(3)).anyMatch(link -> link.contains(guide));
    }

    @Test
    void contributorsHaveTheirOwnSidebarAndAreNotSearched() {
        search("ballot promise acceptor");
        assertThat(links("a.result, .VPSidebar a"))
                .filteredOn(link -> link.contains("/internals/"))
                .containsExactly("/src-docs/internals/README.html");

        open("/src-docs/internals/README.html");
        browser.click(".VPSidebar a", "Architecture");
        browser.awaitText("h1", "Architecture");
    }

    @ParameterizedTest
    @CsvFileSource(resources = "/documentation/outages.txt", delimiter = '|')
    void firstResultForAPrintedErrorHasItsRemedy(String error, String remedy) {
        search(error);
        browser.press("#localsearch-input", Keys.ENTER);

        browser.await(
                "its section is shown", () -> !browser.evaluate(TEXT_OF_SECTION).isEmpty());
        assertThat(browser.evaluate(TEXT_OF_SECTION)).as(browser.url()).contains(remedy);
    }

    @Test
    void sidebarHasEachPageOfTheContents() throws IOException {
        List<String> pages = LINKED_PAGE
                .matcher(Files.readString(ROOT.resolve("src-docs/README.md")))
                .results()
                .map(link -> "/src-docs/" + link.group(1) + ".html")
                .toList();
        open("/");

        assertThat(links(".VPSidebar a")).containsAll(pages);
        browser.click(".VPSidebar a", "Glossary");
        browser.awaitText("h1", "Glossary");
    }

    @Test
    void eachLinkFindsItsPageAndHeading() {
        open("/");

        assertThat(browser.evaluate("return (async () => {" + FOLLOW_ALL_LINKS + "})()")
                        .lines())
                .hasSizeGreaterThan(500)
                .filteredOn(result -> !result.startsWith("found "))
                .isEmpty();
    }

    @Test
    void eachDiagramIsDrawn() throws IOException {
        try (Stream<Path> files = Files.walk(ROOT.resolve("src-docs"))) {
            for (Path page :
                    files.filter(file -> file.toString().endsWith(".md")).toList()) {
                long diagrams =
                        DIAGRAM.matcher(Files.readString(page)).results().count();
                if (diagrams > 0) {
                    open("/" + ROOT.relativize(page).toString().replace(".md", ".html"));
                    browser.await(page + " shows its diagrams", () -> browser.count(".diagram > svg") == diagrams);
                }
            }
        }
    }

    @Test
    void architectureLinksToTheCode() {
        open("/src-docs/internals/architecture.html");

        assertThat(links("main a[href$='.java']"))
                .isNotEmpty()
                .allMatch(link -> link.matches("https://github.com/paxoskv/paxoskv/blob/(main|v[0-9.]+)/kvstore-.*"));
    }
}
