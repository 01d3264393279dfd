package dev.paxoskv.node.documentation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.cluster.Commands;
import dev.paxoskv.node.cluster.PackagedProgram;
import dev.paxoskv.node.platform.tls.LocalAuthority;
import dev.paxoskv.node.platform.tls.LocalAuthority.Subject;
import dev.paxoskv.node.server.service.auth.TestIssuer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the shell commands of the documentation as a reader would, page by page, against a local cluster. {@link ShellBlock}
 * says which blocks run. A separate network and process namespace keeps the documented ports free, and ends all processes.
 * {@link CutoverGuideIT} runs the one page that needs several machines.
 *
 * <p>{@code -Ddocumentation.commands=false} skips the test. To run only some pages, set a regular expression for their
 * paths: {@code -Ddocumentation.pages='cli|security'}.
 */
@DisabledIfSystemProperty(named = "documentation.commands", matches = "false")
@Tag("full")
class DocumentedCommandsIT {
    /** The programs that the pages and this test need, apart from those of etcd. The last one is from util-linux. */
    private static final String PROGRAMS =
            "command -v curl && command -v ip && command -v jq && command -v python3 && script --version";

    private static final Pattern PAGES = Pattern.compile(System.getProperty("documentation.pages", ""));

    /**
     * The pages that stop the local cluster or need another one, in the order with the fewest starts. The other pages come
     * first, and share one cluster. Each page works in any order.
     */
    private static final List<String> LAST = List.of(
            "src-docs/get-started/local-cluster.md",
            "src-docs/operations/inspect-the-log.md",
            "src-docs/operations/quorum-loss.md",
            "src-docs/operations/install-on-servers.md",
            "src-docs/operations/membership.md",
            "src-docs/operations/point-in-time-restore.md",
            "src-docs/operations/second-site.md",
            "src-docs/operations/security.md",
            "src-docs/how-to/undo-a-mistake.md",
            "src-docs/how-to/migrate-from-etcd.md",
            "src-docs/reference/configuration.md");

    /** Without the second compiler, a short-lived node needs half of the CPU time. */
    private static final String JAVA_OPTIONS = "-Xmx512m -XX:TieredStopAtLevel=1";

    private static final Path RESOURCES =
            Path.of("src/test/resources/documentation").toAbsolutePath();

    /** {@code curl … # 409: conflict}. */
    private static final Pattern EXPECTED_STATUS = Pattern.compile("(?m)^( *)(curl .*?) +# ([45]\\d\\d)\\b.*$");

    /** {@code paxoskv … # exit code 5: an endpoint does not answer}. */
    private static final Pattern EXPECTED_EXIT_CODE = Pattern.compile("(?m)^( *)([^#\n]+?) +# exit code (\\d+)\\b.*$");

    private static final Pattern UNTIL_INTERRUPTED = Pattern.compile("(?m)^( *)([^#\n]+?) +# .*until Ctrl-C.*$");

    @TempDir
    Path workspace;

    @Test
    void commandsOfTheDocumentationWork() throws Exception {
        assumeTrue(
                Commands.succeeds(Commands.isolated("sh", "-c", PROGRAMS)),
                "skipped: this machine allows no network namespaces, or lacks curl, ip, jq, python3 or script");
        createWorkspace();
        StringBuilder all =
                new StringBuilder("ip link set lo up\nmount --bind " + RESOURCES.resolve("hosts") + " /etc/hosts\n");
        int number = 0;
        for (Map.Entry<String, String> page : scripts().entrySet()) {
            String name = "page-" + number++;
            Files.writeString(workspace.resolve(name + ".sh"), page.getValue());
            all.append(run(name, page.getKey()));
        }
        Files.writeString(workspace.resolve("all.sh"), all);

        run();

        assertThat(failures()).as("pages with a command that fails").isEmpty();
        assertThat(workspace.resolve("page-" + (number - 1) + ".log")).isNotEmptyFile();
    }

    /**
     * Returns the command that runs a page on a terminal, which types passwords when a command asks for them. Job control
     * needs the terminal as the error stream of Bash; {@code functions.sh} redirects it to the log.
     */
    private static String run(String name, String page) {
        return """
                timeout 10m script --quiet --return --command 'bash -m %1$s.sh > %1$s.log < /dev/null' /dev/null \\
                  < passwords > /dev/null || echo '%2$s %1$s.log' >> failed
                """.formatted(name, page);
    }

    /** Creates a directory that looks like the repository, with its own data. */
    private void createWorkspace() throws IOException {
        for (String name : List.of("README.md", "kvstore-node", "src-docs")) {
            Files.createSymbolicLink(workspace.resolve(name), ShellBlock.REPOSITORY.resolve(name));
        }
        Path scripts = Files.createDirectories(workspace.resolve("deploy/local"));
        Path programs = Files.createDirectories(workspace.resolve("bin"));
        Files.createSymbolicLink(scripts.resolve("paxoskv"), PackagedProgram.LAUNCHER);
        Files.createSymbolicLink(programs.resolve("paxoskv"), PackagedProgram.LAUNCHER);
        Files.createSymbolicLink(scripts.resolve("down"), ShellBlock.REPOSITORY.resolve("deploy/local/down"));
        Files.createSymbolicLink(scripts.resolve("cache"), ShellBlock.REPOSITORY.resolve("deploy/local/cache"));
        Files.createSymbolicLink(scripts.resolve("up"), RESOURCES.resolve("up.sh"));
        Files.writeString(workspace.resolve("passwords"), "secret\n".repeat(20));
        createCertificates();
        downloadPythonPackages();
    }

    /** Downloads what pip needs to build the Python client. If this fails, the command with pip does not run. */
    private void downloadPythonPackages() throws IOException {
        Path partial = workspace.resolve("packages.part");
        if (Commands.succeeds(
                "python3", "-m", "pip", "download", "-qqq", "--dest", partial.toString(), "setuptools", "wheel")) {
            Files.move(partial, workspace.resolve("packages"));
        }
    }

    /** Returns the variables with which all nodes trust the documented OpenID Connect provider, and a token of it. */
    private Map<String, String> identityProvider() throws IOException {
        String url = "https://login.example.org";
        JsonObject claims = new JsonObject()
                .put("iss", url)
                .put("aud", TestIssuer.AUDIENCE)
                .put("sub", "4711")
                .put("email", "alice@example.org")
                .put("exp", Instant.now().plus(Duration.ofHours(2)).getEpochSecond());
        try (TestIssuer issuer = new TestIssuer()) {
            Path keys = Files.writeString(
                    workspace.resolve("oidc-keys.json"), issuer.keys().encode());
            return Map.of(
                    "PAXOSKV_OIDC_ISSUER_URL",
                    url,
                    "PAXOSKV_OIDC_CLIENT_ID",
                    TestIssuer.AUDIENCE,
                    "PAXOSKV_OIDC_USERNAME_CLAIM",
                    "email",
                    "PAXOSKV_OIDC_KEYS",
                    keys.toString(),
                    "ID_TOKEN",
                    issuer.sign(claims));
        }
    }

    /** Creates the certificates that the page about security uses. */
    private void createCertificates() throws IOException {
        Subject node = new Subject("n1", List.of("n1.example.org", "localhost"), 0, 2);
        Subject root = new Subject("root", List.of(), 0, 2);
        try (LocalAuthority authority = new LocalAuthority("documentation")) {
            authority.writeCertificate(workspace.resolve("ca.pem"));
            authority.issue(node, workspace.resolve("node.pem"), workspace.resolve("node-key.pem"));
            authority.issue(root, workspace.resolve("root.pem"), workspace.resolve("root-key.pem"));
        }
    }

    /** Returns the script of each page. */
    private static Map<String, String> scripts() throws IOException {
        List<ShellBlock> blocks = new ArrayList<>(ShellBlock.all());
        blocks.sort(Comparator.comparingInt(block -> LAST.indexOf(block.page())));
        Map<String, String> scripts = new LinkedHashMap<>();
        for (ShellBlock block : blocks) {
            if (block.runs()
                    && !block.page().equals(CutoverGuideIT.PAGE)
                    && PAGES.matcher(block.page()).find()) {
                scripts.computeIfAbsent(block.page(), DocumentedCommandsIT::preparation);
                scripts.merge(block.page(), commands(block), String::concat);
            }
        }
        return scripts;
    }

    /** Returns the start of a page's script. Some pages need another state than a running local cluster, or leave one. */
    private static String preparation(String page) {
        String name = Path.of(page).getFileName().toString().replace(".md", ".sh");
        Path own = RESOURCES.resolve("pages").resolve(name);
        return "source " + RESOURCES.resolve("functions.sh") + "\n" + (Files.exists(own) ? "source " + own + "\n" : "");
    }

    private static String commands(ShellBlock block) {
        String text = EXPECTED_STATUS.matcher(block.text()).replaceAll("$1expected=$3 $2");
        text = EXPECTED_EXIT_CODE.matcher(text).replaceAll("$1exits_with $3 $2");
        text = UNTIL_INTERRUPTED.matcher(text).replaceAll("$1until_interrupted $2");
        if (block.needsOtherShell()) {
            text = "in_shell " + block.mark() + " <<'END_OF_BLOCK'\n" + text + "END_OF_BLOCK\n";
        }
        if (block.isAlone()) {
            return "block_alone " + block + "\n" + inBackground(block, text) + "stop_jobs\n";
        }
        String cluster = block.startsCluster() ? "needs_cluster=\n" : "";
        return cluster + "block " + block + "\n" + (block.isBackground() ? inBackground(block, text) : text);
    }

    private static String inBackground(ShellBlock block, String text) {
        String log = block.toString().replaceAll("[/:]", "-") + ".log";
        return "{\n" + text + "} > " + log + " 2>&1 &\n" + (block.startsNode() ? "await_node " + log + "\n" : "");
    }

    private void run() throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(Commands.isolated("bash", "all.sh"))
                .directory(workspace.toFile())
                .redirectErrorStream(true)
                .redirectOutput(workspace.resolve("all.log").toFile());
        Map<String, String> environment = builder.environment();
        environment.put("XDG_CONFIG_HOME", workspace.resolve(".config").toString());
        environment.put("HOME", workspace.toString());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("PATH", workspace.resolve("bin") + ":" + environment.get("PATH"));
        environment.put("PYTHONDONTWRITEBYTECODE", "1");
        environment.put("PAXOSKV_JAVA_OPTS", JAVA_OPTIONS);
        environment.put("PAXOSKV_TIMEOUT", "120"); // a busy machine needs long to hash a password
        // Other tests use the same cores and disk. The usual timeouts would start elections, which no page expects.
        environment.put("PAXOSKV_PROTOCOL_MISSED_ROUNDS", "30");
        environment.put("PAXOSKV_REQUEST_TIMEOUT", "30s");
        environment.putAll(identityProvider());
        environment.put("PAXOSKV_INSECURE", "true"); // the namespace is the whole network
        environment.put("PAXOSKV_COMPACTION_RETENTION", "0"); // a page may take longer than old revisions stay
        assertThat(builder.start().waitFor())
                .as("see %s", workspace.resolve("all.log"))
                .isZero();
    }

    /** Returns each page that failed, with the end of its output. */
    private List<String> failures() throws IOException {
        Path failed = workspace.resolve("failed");
        List<String> failures = new ArrayList<>();
        if (Files.exists(failed)) {
            for (String line : Files.readAllLines(failed)) {
                String log = Files.readString(workspace.resolve(line.substring(line.indexOf(' ') + 1)));
                failures.add(line + "\n" + log.substring(Math.max(0, log.length() - 1500)));
            }
        }
        return failures;
    }
}
