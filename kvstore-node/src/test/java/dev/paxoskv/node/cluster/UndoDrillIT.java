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

/** Undoes a deletion in three processes, outside UTC: by the troubleshooting page, and from an archive on a real S3 server. */
@Tag("full")
class UndoDrillIT {
    private static final String LOCATION = "s3://backups/archive";

    @TempDir
    private Path directory;

    private final Map<String, String> variables = new HashMap<>(Map.of("TZ", "Asia/Kolkata"));
    private String endpoint = "";

    @Test
    void threeCommandsUndoOnlyTheDeletion() throws IOException {
        try (TestCluster cluster = new TestCluster(3, directory.resolve("cluster")).start()) {
            connect(cluster);
            makeMistake();

            undo(step(1), 2, step(2).replace("FIRST..LAST", "%1$s..%1$s"));
        }
    }

    @Test
    void theArchiveDoesSoWithoutTheUndoHistory() throws IOException {
        assumeTrue(Commands.succeeds("weed", "version"), "the program weed of SeaweedFS is not installed");
        try (SeaweedServer s3 = new SeaweedServer(Files.createDirectory(directory.resolve("s3")));
                TestCluster cluster = TestCluster.in(directory.resolve("cluster"))
                        .with("PAXOSKV_UNDO_RETENTION", "0")
                        .build(3)
                        .start()) {
            connect(cluster);
            variables.putAll(s3.variables());
            try (NodeProcess archiver = start("archive run " + LOCATION)) {
                Await.until(
                        archiver::output,
                        TestCluster.PATIENCE,
                        () -> archiver.output().contains("restorable from"));
                makeMistake();
                Await.until(
                        archiver::output,
                        TestCluster.PATIENCE,
                        () -> CommandLineRun.of("archive", "log", LOCATION)
                                .text()
                                .contains("shop/taxi"));

                undo(
                        "archive log " + LOCATION + " --prefix shop/ --from -1h",
                        1,
                        "revert --undo %s --dry-run --archive " + LOCATION);
            }
        }
    }

    private void connect(TestCluster cluster) {
        endpoint = NodePorts.HOST + ":" + cluster.awaitLeader().ports().http();
        variables.put("PAXOSKV_ENDPOINTS", endpoint);
    }

    private void makeMistake() {
        List.of(
                        "put shop/tax 19",
                        "put shop/fee 1",
                        "del --prefix shop/",
                        "put shop/fee 2",
                        "put shop/taxi 3",
                        "compact 6")
                .forEach(this::client);
    }

    /** Finds the revision of the deletion in a column of a list, and gives it to a dry run and then to the real one. */
    private void undo(String list, int column, String format) throws IOException {
        String[] deletion = run(list, ExitCode.OK)
                .lines()
                .filter(line -> line.contains("\tdelete\t"))
                .findFirst()
                .orElseThrow()
                .split("\t", -1);
        String dryRun = format.formatted(deletion[column]);

        assertThat(deletion[0]).endsWith("+05:30");
        // the key with a later change stays, so the undo is incomplete
        assertThat(run(dryRun, ExitCode.CONFLICT)).contains("keep\tshop/fee", "restore\tshop/tax", deletion[0]);
        assertThat(run(dryRun.replace("--dry-run", "--yes"), ExitCode.CONFLICT)).contains("reverted 1 keys");
        assertThat(client("get --prefix shop/")).isEqualTo("shop/fee\t2\nshop/tax\t19\nshop/taxi\t3\n");
    }

    private static String step(int number) throws IOException {
        String page = Files.readString(PackagedProgram.ROOT.resolve("src-docs/operations/troubleshooting.md"));
        String mark = number + ". `paxoskv ";
        int start = page.indexOf(mark) + mark.length();
        return page.substring(start, page.indexOf('`', start));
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
