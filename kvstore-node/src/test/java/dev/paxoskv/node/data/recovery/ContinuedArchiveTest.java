package dev.paxoskv.node.data.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.codec.LogPage;
import dev.paxoskv.node.released.Release;
import dev.paxoskv.node.server.replica.LogService;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.tools.backup.archive.Archive;
import dev.paxoskv.node.tools.backup.archive.ArchiveSource;
import dev.paxoskv.node.tools.backup.archive.ArchiveStore;
import dev.paxoskv.node.tools.backup.archive.ArchivedCluster;
import dev.paxoskv.node.tools.backup.archive.Archiver;
import dev.paxoskv.node.tools.backup.archive.Archiving;
import dev.paxoskv.node.tools.backup.archive.Replay;
import dev.paxoskv.node.tools.backup.location.ArchiveLocation;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** This version continues the archive of a release, with the data directory from which it was made. */
class ContinuedArchiveTest {
    private static final Duration FOREVER = Duration.ofDays(36_500);

    @ParameterizedTest
    @CsvSource({
        "2a2e3c3f, false",
        "2a2e3c3f, true",
        "04b18252, false",
        "04b18252, true",
        "039cfb60, false",
        "039cfb60, true",
        "daab74b1, false",
        "daab74b1, true",
        "2d8d786d, false",
        "2d8d786d, true"
    })
    void newWritesAreReplayedOnTheOldSnapshot(String commit, boolean inBucket, @TempDir Path directory)
            throws Exception {
        new Release(commit).unpackData(directory);
        try (SingleNode node = new SingleNode(directory.resolve("data"));
                ArchiveStore store = new ArchiveLocation.InDirectory(directory.resolve("archive")).open()) {
            long revision = node.write(new Operation.OnBehalf(
                            Principal.ofCertificate("root"), ArchivedCluster.put("after", "upgrade")))
                    .revision();
            Source source = new Source(node.log());
            Archiver archiver = new Archiver(
                    store, source, new Archiver.Options(FOREVER, FOREVER, inBucket, true), Clock.systemUTC(), source);
            boolean _ = archiver.copyLog();
            archiver.maintain();

            Archive archive = Archiving.open(store);
            assertThat(archive.catalog().gaps()).isEmpty();
            assertThat(archive.verify(directory).problems()).isEmpty();
            try (Replay state = archive.latest(directory)) {
                assertThat(state.view().revision()).isEqualTo(revision);
                assertThat(state.view().get("after".getBytes(UTF_8))).isNotNull();
            }
        }
    }

    private record Source(LogService log) implements ArchiveSource, Archiver.Events {
        @Override
        public LogPage status() {
            return read(0);
        }

        @Override
        public LogPage read(long from) {
            return log.readLog(from, 1 << 20, log.clock().millis());
        }

        @Override
        public InputStream snapshot() {
            throw new AssertionError("the old snapshot is enough");
        }

        @Override
        public void info(String message) {}

        @Override
        public void damage(String message) {
            throw new AssertionError(message);
        }
    }
}
