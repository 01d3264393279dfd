package dev.paxoskv.node.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.CommandLineRun;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.CheapLogins;
import dev.paxoskv.node.cluster.NodePorts;
import dev.paxoskv.node.cluster.NodeProcess;
import dev.paxoskv.node.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the packaged program with the variables and options that releases accepted. */
@Tag("full")
class ReleasedInputIT {
    private static final String TLS = "TLS_CERT_FILE=@/node.pem TLS_KEY_FILE=@/key.pem TLS_CA_FILE=@/ca.pem TLS_MODE=";

    private final NodePorts ports = NodePorts.free(1).getFirst();
    private final String endpoint = ports.host() + ":" + ports.http();
    private int processes;

    @TempDir
    Path files;

    @Test
    void mistakesStopEveryStartAndLoginsKeepTheirMeaning() throws IOException {
        AcceptedInput.writeFiles(files);
        rejectsMistakes();
        try (NodeProcess founder = node("DATA_DIR=@/data REQUEST_TIMEOUT=10")) {
            awaitReady(founder, "http://");
            for (String user : List.of("root", "ann", "ann:team")) {
                CheapLogins.addUser(ports, false, user, "secret");
            }
            administer("user grant-role root root");
            administer("auth enable");
            logIn("plain");
        }
        rejectsMistakes();
        for (String mode : List.of("required", "optional")) {
            try (NodeProcess member = node(TLS + mode)) {
                awaitReady(member, "https://");
                logIn(mode);
                assertThat(member.output()).doesNotContain("Exception");
            }
        }
    }

    private void rejectsMistakes() {
        try (NodeProcess node = node("SEEDS=a COMPACTION_RETENTION=600")) {
            assertThat(node.awaitEnd(TestCluster.PATIENCE)).isEqualTo(2);
            assertThat(node.output()).contains("PAXOSKV_SEEDS is not a setting", "compaction.retention has no unit");
        }
    }

    private void logIn(String mode) throws IOException {
        for (List<String> row : AcceptedInput.rows("logins")
                .filter(each -> each.getFirst().equals(mode))
                .toList()) {
            String whoami = "whoami -o json --endpoints " + endpoint + " " + row.get(2);
            try (NodeProcess command = start(whoami, row.get(1))) {
                int exitCode = command.awaitEnd(TestCluster.PATIENCE);
                assertThat(command.output()).as(row.toString()).contains('"' + row.get(3) + '"');
                assertThat(command.output().contains("has no TLS"))
                        .isEqualTo(mode.equals("plain") && row.get(1).contains("CACERT"));
                assertThat(exitCode).isZero();
            }
        }
    }

    private NodeProcess node(String variables) {
        return start(
                "node --data '%s' --peer-addr %s:%d --http-addr %s --grpc-addr %s:%d"
                        .formatted(
                                files.resolve("data"),
                                ports.host(),
                                ports.peer(),
                                endpoint,
                                ports.host(),
                                ports.grpc()),
                variables);
    }

    private NodeProcess start(String line, String variables) {
        NodeProcess process = new NodeProcess(AcceptedInput.words(line), files.resolve(++processes + ".log"));
        AcceptedInput.variables(variables, files).forEach(process::with);
        return process.with("XDG_CONFIG_HOME", files.toString()).start();
    }

    private void awaitReady(NodeProcess node, String scheme) {
        Await.until(node::output, TestCluster.PATIENCE, () -> {
            assertThat(node.isAlive()).as(node.output()).isTrue();
            return run(scheme, "keys --user root:secret --cacert '" + files.resolve("ca.pem") + "'")
                            .exitCode()
                    == 0;
        });
    }

    private void administer(String line) {
        CommandLineRun run = run("http://", line);
        assertThat(run.exitCode()).as(run.errors()).isZero();
    }

    private CommandLineRun run(String scheme, String line) {
        String command = line + " --endpoints " + scheme + endpoint;
        return CommandLineRun.of(AcceptedInput.words(command).toArray(String[]::new));
    }
}
