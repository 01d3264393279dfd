package dev.paxoskv.node.cli.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.tools.backup.archive.ArchivedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The time of a snapshot outside UTC. */
class SnapshotTimesTest {
    @Test
    void peopleSeeLocalTimeAndScriptsUtc(@TempDir Path directory) throws IOException {
        String file = Files.write(
                        directory.resolve("backup"),
                        ArchivedCluster.withId(1).snapshot().readAllBytes())
                .toString();
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone(ZoneId.of("Asia/Kolkata")));
        try {
            assertThat(CommandLineRun.of("snapshot", "status", file).text()).contains("2026-03-01T15:30:00+05:30");
            assertThat(CommandLineRun.of("snapshot", "status", file, "-o", "raw")
                            .text())
                    .contains("2026-03-01T10:00:00Z");
            CommandLineRun restore = CommandLineRun.of(
                    "snapshot",
                    "restore",
                    file,
                    "--name=n1",
                    "--peer=h:1",
                    "--http=h:2",
                    "--grpc=h:3",
                    "--data-dir=" + directory.resolve("data"));
            assertThat(restore.errors()).contains("revision 1, and was taken at 2026-03-01T15:30:00+05:30 (");
        } finally {
            TimeZone.setDefault(before);
        }
    }
}
