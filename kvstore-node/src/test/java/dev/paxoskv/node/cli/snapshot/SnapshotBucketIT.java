package dev.paxoskv.node.cli.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cluster.Commands;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.FakeNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code paxoskv snapshot} with a real S3 server. */
@Tag("full")
class SnapshotBucketIT {
    @TempDir
    private static Path directory;

    private static SeaweedServer server;

    private final FakeNode node = new FakeNode();

    @BeforeAll
    static void start() throws IOException {
        assumeTrue(Commands.succeeds("weed", "version"), "the program weed of SeaweedFS is not installed");
        server = new SeaweedServer(directory);
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @AfterEach
    void stopNode() {
        node.close();
    }

    private static void assertSuccess(CommandLineRun run) {
        assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.OK);
    }

    @Test
    void savesRestoresReplacesAndDeletesLargeSnapshot() {
        byte[] snapshot = BucketCommands.snapshot(20);
        assertSuccess(BucketCommands.save(node, snapshot, "--verify"));
        assertSuccess(BucketCommands.status());
        assertSuccess(BucketCommands.restore(directory.resolve("restored")));
        assertThat(BucketCommands.save(node, snapshot).errors()).contains("exists");
        assertSuccess(BucketCommands.save(node, snapshot, "--force", "--verify"));
        assertSuccess(BucketCommands.delete());
        assertThat(BucketCommands.status().errors()).contains("no such file: " + BucketCommands.URL);
    }

    @Test
    void leavesNothingOfInterruptedUpload() {
        byte[] snapshot = BucketCommands.snapshot(17);
        assertThat(BucketCommands.save(node, Arrays.copyOf(snapshot, snapshot.length - 10))
                        .exitCode())
                .isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(server.openUploads()).isZero();
        assertThat(BucketCommands.status().errors()).contains("no such file");
    }

    @Test
    void reportsWrongSecret() {
        System.setProperty(BucketSettings.SECRET, "wrong");
        try {
            assertThat(BucketCommands.save(node, BucketCommands.snapshot(1)).errors())
                    .contains("status 403");
        } finally {
            System.setProperty(BucketSettings.SECRET, "secret");
        }
    }
}
