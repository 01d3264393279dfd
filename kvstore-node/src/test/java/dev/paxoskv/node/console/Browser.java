package dev.paxoskv.node.console;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.Member;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.ElementNotInteractableException;
import org.openqa.selenium.Keys;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** The installed Chromium, without a window. Elements are named by CSS selectors, and each action waits for its element. */
final class Browser implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("console.patience", 120));

    /** A name of this machine that the browser does not trust as it trusts localhost. */
    static final String PROXY_HOST = "console-proxy";

    private final ChromeDriver driver;

    Browser() {
        ChromeOptions options = new ChromeOptions()
                .setBinary(program("chromium").orElseThrow())
                // the sandbox does not start as root, and the pages are our own
                .addArguments("--headless", "--no-sandbox", "--disable-dev-shm-usage", "--window-size=1360,900")
                .addArguments(
                        "--disable-background-networking",
                        "--no-proxy-server",
                        "--host-resolver-rules=MAP " + PROXY_HOST + " 127.0.0.1");
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(program("chromedriver").orElseThrow())
                .withTimeout(PATIENCE)
                .build();
        driver = new ChromeDriver(service, options);
        driver.executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", "Asia/Kathmandu"));
    }

    static void assumeInstalled() {
        assumeTrue(
                program("chromium").isPresent() && program("chromedriver").isPresent(),
                "skipped: chromium or chromedriver is not installed");
    }

    static Optional<File> program(String name) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .map(Path::toFile)
                .findFirst();
    }

    /** Loads a page anew, also if only the part after {@code #} differs. */
    void open(Member node, String target) {
        open(node.http().request("/").build().uri().resolve(target).toString());
    }

    void open(String url) {
        driver.get("about:blank");
        driver.get(url);
    }

    String url() {
        return String.valueOf(driver.getCurrentUrl());
    }

    void back() {
        driver.navigate().back();
    }

    void resize(int width, int height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    /** Returns the result of a function body as text. */
    String evaluate(String script, Object... arguments) {
        return String.valueOf(driver.executeScript(script, arguments));
    }

    /** The visible text of all these elements, each on its own lines. */
    String text(String selector) {
        return evaluate(
                "return [...document.querySelectorAll(arguments[0])].map(e => e.innerText).join('\\n')", selector);
    }

    int count(String selector) {
        return driver.findElements(By.cssSelector(selector)).size();
    }

    void awaitText(String selector, String part) {
        await(selector + " shows '" + part + "'", () -> text(selector).contains(part));
    }

    void awaitNone(String selector) {
        await("there is no " + selector, () -> count(selector) == 0);
    }

    void await(String what, BooleanSupplier condition) {
        Await.until(() -> what + "; the page shows:\n" + text("body") + "\n" + errors(), PATIENCE, () -> {
            try {
                return condition.getAsBoolean();
            } catch (StaleElementReferenceException | ElementNotInteractableException _) {
                return false; // the page has changed meanwhile
            }
        });
    }

    /** Clicks the first enabled one of these elements that contains the text. */
    void click(String selector, String text) {
        await("'" + text + "' can be clicked in " + selector, () -> {
            Object found = driver.executeScript(
                    "return [...document.querySelectorAll(arguments[0])]"
                            + ".find(e => !e.disabled && e.innerText.includes(arguments[1]))",
                    selector,
                    text);
            if (found instanceof WebElement element) {
                element.click();
            }
            return found != null;
        });
    }

    /** Replaces the text of a field. */
    void type(String selector, CharSequence... keys) {
        press(selector, Keys.chord(Keys.CONTROL, "a"), Keys.DELETE);
        press(selector, keys);
    }

    void press(String selector, CharSequence... keys) {
        await("there is " + selector, () -> count(selector) > 0);
        driver.findElement(By.cssSelector(selector)).sendKeys(keys);
    }

    /** Exceptions and violations of the content security policy since the last call. Error statuses are expected. */
    List<String> errors() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().getName().equals("SEVERE"))
                .map(LogEntry::getMessage)
                .filter(message -> !message.contains("/api/v1/"))
                // browsers ignore this header over plain HTTP, and say so
                .filter(message -> !(message.contains(PROXY_HOST) && message.contains("Cross-Origin-Opener-Policy")))
                .toList();
    }

    @Override
    public void close() {
        driver.quit();
    }
}
