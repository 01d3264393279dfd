package dev.paxoskv.node.documentation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.cluster.Commands;
import dev.paxoskv.node.cluster.PackagedProgram;
import dev.paxoskv.node.platform.tls.LocalAuthority;
import dev.paxoskv.node.platform.tls.LocalAuthority.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the guide to the cut-over as it is printed, with three members of etcd, HAProxy, sshd and Patroni. The scripts in {@code
 * documentation/cutover} create these, run the blocks, and check the result.
 */
@Tag("full")
class CutoverGuideIT {
    static final String PAGE = "src-docs/how-to/follow-etcd.md";

    private static final Path SCRIPTS =
            Path.of("src/test/resources/documentation/cutover").toAbsolutePath();
    private static final Pattern TEXT_BLOCK = Pattern.compile("(?ms)^ *```text\n(.*?)^ *```");
    private static final Duration LIMIT = Duration.ofMinutes(10);

    @TempDir
    Path workspace;

    private String page = "";

    @BeforeEach
    void createWorkspace() throws IOException {
        page = Files.readString(ShellBlock.REPOSITORY.resolve(PAGE));
        writeBlocks();
        String configuration = textWith("listen etcd");
        Files.writeString(workspace.resolve("haproxy-plain.cfg"), configuration);
        Files.writeString(
                workspace.resolve("haproxy-tls.cfg"),
                configuration.replace("default-server check\n", textWith("check-ssl")));
        Path programs = Files.createDirectory(workspace.resolve("bin"));
        Files.createSymbolicLink(programs.resolve("paxoskv"), PackagedProgram.LAUNCHER);
        Files.createSymbolicLink(programs.resolve("paxoskv-switch-haproxy"), PackagedProgram.HAPROXY_SWITCH);
        createCertificates();
    }

    @Test
    void patroniMovesWithoutTls() throws Exception {
        assertPrintsWhatThePageShows(run("plain"));
    }

    @Test
    void patroniMovesWithTls() throws Exception {
        assertPrintsWhatThePageShows(run("tls"));
    }

    @Test
    void theOtherBlocksWork() throws Exception {
        String output = run("abort");

        try (Stream<Path> blocks = Files.list(workspace.resolve("blocks"))) {
            assertThat(blocks.map(block -> block.getFileName().toString()))
                    .filteredOn(name -> !name.matches("(example-move-patroni|the-same-move-with-tls)-[1-4]"))
                    .isNotEmpty()
                    .allMatch(name -> (output + log("follower.log")).contains("--- " + name));
        }
    }

    private void assertPrintsWhatThePageShows(String output) {
        assertThat(shapes(output))
                .containsAll(shapes(textWith("ready for the cut-over")))
                .containsAll(shapes(textWith("sealed the cluster")));
    }

    /** Returns the lines without their times and other numbers. */
    private static List<String> shapes(String text) {
        return text.lines()
                .map(line -> line.strip().replaceAll("\\b\\d[\\d.]*", "0"))
                .toList();
    }

    private String textWith(String part) {
        return TEXT_BLOCK
                .matcher(page)
                .results()
                .map(block -> block.group(1))
                .filter(text -> text.contains(part))
                .findFirst()
                .orElseThrow();
    }

    /** Names each block by the anchor of its section, and its number there. */
    private void writeBlocks() throws IOException {
        Path directory = Files.createDirectory(workspace.resolve("blocks"));
        Map<String, Integer> counts = new HashMap<>();
        for (ShellBlock block : ShellBlock.in(PAGE)) {
            String heading = page.lines()
                    .limit(block.line())
                    .filter(line -> line.startsWith("##"))
                    .toList()
                    .getLast();
            String anchor = heading.toLowerCase(Locale.ROOT)
                    .replaceAll("[^a-z -]", "")
                    .strip()
                    .replace(' ', '-');
            Files.writeString(directory.resolve(anchor + "-" + counts.merge(anchor, 1, Integer::sum)), block.text());
        }
    }

    private void createCertificates() throws IOException {
        Map<String, List<String>> hosts = Map.of(
                "node", List.of("n1.example.org", "lb.example.org"),
                // etcd's JSON gateway connects to its own address
                "etcd", List.of("etcd1", "etcd2", "etcd3", "lb.example.org", "127.0.2.1", "127.0.2.2", "127.0.2.3"),
                "root", List.of(),
                "client", List.of());
        try (LocalAuthority authority = new LocalAuthority("etcd")) {
            authority.writeCertificate(workspace.resolve("ca.pem"));
            for (Map.Entry<String, List<String>> each : hosts.entrySet()) {
                String name = each.getKey();
                authority.issue(
                        new Subject(name, each.getValue(), -1, 3),
                        workspace.resolve(name + ".pem"),
                        workspace.resolve(name + "-key.pem"));
            }
        }
    }

    private String run(String story) throws IOException, InterruptedException {
        assumeTrue(
                Commands.succeeds(Commands.isolated(
                        "bash", "-c", "hash etcd etcdctl haproxy sshd ssh patroni initdb pg_controldata curl ip")),
                "skipped: this machine allows no namespaces, or lacks etcd, HAProxy, OpenSSH, Patroni or PostgreSQL");
        ProcessBuilder builder = new ProcessBuilder(
                        Commands.isolated(SCRIPTS.resolve("machines").toString(), story))
                .directory(workspace.toFile())
                .redirectErrorStream(true)
                .redirectOutput(workspace.resolve("reader.log").toFile());
        Map<String, String> environment = builder.environment();
        environment.remove("XDG_CONFIG_HOME");
        environment.put("HOME", workspace.toString());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("PATH", workspace.resolve("bin") + ":" + environment.get("PATH"));
        environment.put("PAXOSKV_JAVA_OPTS", "-Xmx512m -XX:TieredStopAtLevel=1");
        environment.put("no_proxy", "*");
        Process process = builder.start();
        try {
            boolean hasSucceeded = process.waitFor(LIMIT) && process.exitValue() == 0;
            String output = log("reader.log");
            System.out.println(output);
            assertThat(hasSucceeded)
                    .as(() -> output + log("haproxy.log") + log("node.log") + log("patroni1.log"))
                    .isTrue();
            return output;
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private String log(String name) {
        try {
            return Files.readString(workspace.resolve(name));
        } catch (IOException _) {
            return "no " + name + "\n";
        }
    }
}
