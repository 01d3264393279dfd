package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.snapshot.SeaweedServer;
import dev.paxoskv.node.main.CommandLineRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the troubleshooting page against three processes and a real S3 server, outside UTC. */
@Tag("full")
class UndoDrillIT {
    private static final String LOCATION = "s3://backups/archive";

    @TempDir
    private Path directory;

    private final Map<String, String> variables = new HashMap<>(Map.of("TZ", "Asia/Kolkata"));
    private String endpoint = "";

    @Test
    void threeCommandsUndoOnlyTheDeletion() throws IOException {
        assumeTrue(Commands.succeeds("weed", "version"), "the program weed of SeaweedFS is not installed");
        try (SeaweedServer s3 = new SeaweedServer(Files.createDirectory(directory.resolve("s3")));
                TestCluster cluster = new TestCluster(3, directory.resolve("cluster")).start()) {
            endpoint = NodePorts.HOST + ":" + cluster.awaitLeader().ports().http();
            variables.putAll(s3.variables());
            variables.put("PAXOSKV_ENDPOINTS", endpoint);
            try (NodeProcess archiver = start("archive run " + LOCATION)) {
                Await.until(
                        archiver::output,
                        TestCluster.PATIENCE,
                        () -> archiver.output().contains("restorable from"));
                List.of(
                                "put shop/tax 19",
                                "put shop/fee 1",
                                "del --prefix shop/",
                                "put shop/fee 2",
                                "put shop/taxi 3",
                                "compact 6")
                        .forEach(this::client);
                Await.until(
                        archiver::output,
                        TestCluster.PATIENCE,
                        () -> CommandLineRun.of("archive", "log", LOCATION)
                                .text()
                                .contains("shop/taxi"));

                String[] deletion = run(step(1), ExitCode.OK)
                        .lines()
                        .filter(line -> line.contains("\tdelete\t"))
                        .findFirst()
                        .orElseThrow()
                        .split("\t", -1);
                String dryRun = step(2).replace("REVISION", deletion[1]);
                assertThat(deletion[0]).endsWith("+05:30");
                // the key with a later change stays, so the undo is incomplete
                assertThat(run(dryRun, ExitCode.CONFLICT)).contains("keep\tshop/fee", "restore\tshop/tax", deletion[0]);
                assertThat(run(dryRun.replace("--dry-run", "--yes"), ExitCode.CONFLICT))
                        .contains("reverted 1 keys");
            }
            assertThat(client("get --prefix shop/")).isEqualTo("shop/fee\t2\nshop/tax\t19\nshop/taxi\t3\n");
        }
    }

    private static String step(int number) throws IOException {
        String page = Files.readString(PackagedProgram.ROOT.resolve("src-docs/operations/troubleshooting.md"));
        String mark = number + ". `paxoskv ";
        int start = page.indexOf(mark) + mark.length();
        return page.substring(start, page.indexOf('`', start)).replace("LOCATION", LOCATION);
    }

    private String client(String command) {
        CommandLineRun run = CommandLineRun.of((command + " --endpoints " + endpoint).split(" ", -1));
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run.text();
    }

    private NodeProcess start(String command) throws IOException {
        NodeProcess process =
                new NodeProcess(List.of(command.split(" ", -1)), Files.createTempFile(directory, "command", ".log"));
        variables.forEach(process::with);
        return process.start();
    }

    private String run(String command, int exitCode) throws IOException {
        try (NodeProcess process = start(command)) {
            assertThat(process.awaitEnd(TestCluster.PATIENCE))
                    .as(process::output)
                    .isEqualTo(exitCode);
            return process.output();
        }
    }
}
