package dev.paxoskv.node.cli.setup;

import static dev.paxoskv.node.cluster.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.NodePorts;
import dev.paxoskv.node.cluster.NodeProcess;
import dev.paxoskv.node.cluster.PackagedProgram;
import dev.paxoskv.node.main.CommandLineRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes, users and backups run with the files that {@code paxoskv setup} has written. */
@EnabledOnOs(OS.LINUX)
@Tag("ci")
class SetupIT {
    private static final String ROOT = " --cacert ~/prod/ca.pem --cert ~/prod/root.pem --key ~/prod/root-key.pem";
    private static final String SHOP = " --cacert ~/prod/users/shop/ca.pem --cert ~/prod/users/shop/client.pem"
            + " --key ~/prod/users/shop/client-key.pem";

    private final List<NodeProcess> nodes = new ArrayList<>();
    private final int port = NodePorts.free(1).getFirst().peer();
    private final String endpoint = " --endpoints https://127.0.0.21:" + (port + 1000);

    @TempDir
    Path directory;

    @AfterEach
    void stopNodes() {
        nodes.forEach(NodeProcess::close);
    }

    @Test
    void theWrittenFilesRunACluster() throws IOException {
        succeeds("setup cluster ~/prod a=127.0.0.21:%1$d b=127.0.0.22:%1$d".formatted(port));
        start("a");
        start("b");
        String login = "whoami --cacert ~/prod/ca.pem --user root --password-file ~/prod/root-password" + endpoint;
        Await.until("root can log in", PATIENCE, () -> run(login).exitCode() == 0);

        createUsers();
        succeeds("setup renew ~/prod");
        assertThat(succeeds("get shop/tax" + endpoint + SHOP)).contains("19");
        addServer();
        backUp();
    }

    private void createUsers() {
        String asRoot = endpoint + ROOT;
        String shop = "setup user ~/prod shop --readwrite shop/ --read flags/" + asRoot;
        for (String interrupted : List.of(
                "user add shop --no-password", "role add shop", "role grant-permission shop read --prefix flags/")) {
            succeeds(interrupted + asRoot);
        }
        succeeds(shop);
        succeeds("put shop/tax 19" + endpoint + SHOP);
        succeeds("keys --prefix flags/" + endpoint + SHOP);
        assertThat(run("put flags/new on" + endpoint + SHOP).errors()).contains("403");
        assertThat(run("get other" + endpoint + SHOP).errors()).contains("403");
        assertThat(run(shop).errors()).contains("exists already", "paxoskv role");

        succeeds("setup user ~/prod billing --read a/" + asRoot);
        assertThat(succeeds("role get billing" + asRoot)).isEqualToIgnoringNewLines("read prefix 'a/'");
        succeeds("role add shared" + asRoot);
        succeeds("user add ann --no-password" + asRoot);
        succeeds("user grant-role ann root" + asRoot);
        for (String taken : List.of("shared", "ann")) {
            assertThat(run("setup user ~/prod " + taken + " --read a/" + asRoot).exitCode())
                    .isEqualTo(ExitCode.CONFLICT);
            assertThat(directory.resolve("prod/users/" + taken)).doesNotExist();
        }
    }

    private void addServer() throws IOException {
        String host = NodePorts.hasIpv6() ? "[::1]" : "127.0.0.23";
        succeeds("setup server ~/prod c=" + host + ":" + port);
        NodeProcess joining = start("c");
        joining.await("the node has started", () -> joining.output().contains(") started in "));

        assertThat(succeeds("member add https://" + host + ":" + (port + 1000) + " --voter" + endpoint + ROOT))
                .contains("is a voter");
    }

    private void backUp() throws IOException {
        Path own = directory.resolve("prod/backup");
        Path location = Files.createDirectories(directory.resolve("backup/lib/paxoskv-backup"));
        ProcessBuilder script = new ProcessBuilder(own.resolve("paxoskv-backup").toString());
        script.environment().putAll(settings(own.resolve("backup.env"), "backup"));
        script.environment().put("PATH", PackagedProgram.LAUNCHER.getParent() + ":" + System.getenv("PATH"));
        script.environment().put("JAVA_HOME", System.getProperty("java.home"));

        CommandLineRun run = CommandLineRun.ofProcess(script, new byte[0]);

        assertThat(run.exitCode()).as(run.errors()).isZero();
        try (Stream<Path> saved = Files.list(location)) {
            String get = "snapshot get " + saved.findAny().orElseThrow() + " shop/tax";
            assertThat(succeeds(get + " --encryption-key-file ~/prod/backup/backup.keys"))
                    .contains("19");
            assertThat(run(get).errors()).contains("encrypted");
        }
    }

    private NodeProcess start(String name) throws IOException {
        Files.createDirectories(directory.resolve(name + "/log/paxoskv"));
        NodeProcess node = new NodeProcess(List.of("node"), directory.resolve(name + ".log"))
                .with(settings(directory.resolve("prod/servers/" + name + "/node.env"), name));
        nodes.add(node);
        return node.start();
    }

    /** Reads the variables as systemd does, with the directory of the file for /etc/paxoskv, and another one for /var. */
    private Map<String, String> settings(Path file, String machine) throws IOException {
        Map<String, String> settings = new HashMap<>();
        for (String line : Files.readAllLines(file)) {
            if (!line.isEmpty() && !line.startsWith("#")) {
                String[] parts = line.replace("=/var/", "=" + directory.resolve(machine) + "/")
                        .replace("=/etc/paxoskv/", "=" + file.getParent() + "/")
                        .split("=", 2);
                settings.put(parts[0], parts[1]);
            }
        }
        return settings;
    }

    private CommandLineRun run(String line) {
        return CommandLineRun.of(Stream.of(line.split(" ", -1))
                .map(word -> word.replace("~", directory.toString()))
                .toArray(String[]::new));
    }

    private String succeeds(String line) {
        CommandLineRun run = run(line);
        assertThat(run.exitCode()).as("%s: %s", line, run.errors()).isZero();
        return run.text();
    }
}
