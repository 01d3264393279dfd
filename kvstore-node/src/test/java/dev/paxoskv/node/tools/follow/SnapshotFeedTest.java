package dev.paxoskv.node.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.data.codec.OperationCodec;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshot;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshots;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSummary;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.statemachine.command.FollowOperation.ReplaceUsers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the follower reads from the snapshots of each version of etcd. */
class SnapshotFeedTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"3.5", "3.6", "3.7"})
    void hasEachRevisionAfterTheCompactedOne(String version) throws IOException {
        Path file = EtcdSnapshots.in(directory, version);
        EtcdSummary summary = EtcdSnapshots.check(file);
        long compacted = summary.compactRevision();
        try (SnapshotFeed feed = new SnapshotFeed(EtcdSnapshot.open(file), compacted, summary.revision() - 1)) {
            assertThat(Stream.generate(feed::next)
                            .takeWhile(Objects::nonNull)
                            .map(Revision::number)
                            .filter(number -> number != compacted))
                    .isNotEmpty()
                    .isEqualTo(LongStream.range(compacted + 1, summary.revision())
                            .boxed()
                            .toList());
        }
        assertThatThrownBy(() -> new SnapshotFeed(EtcdSnapshot.open(file), compacted - 1, summary.revision()))
                .hasMessageContaining("has compacted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.5", "3.6", "3.7"})
    void usersReachTheLogUnchanged(String version) throws IOException {
        try (EtcdSnapshot snapshot = EtcdSnapshot.open(EtcdSnapshots.in(directory, version))) {
            ReplaceUsers users = UserCopy.request(5, snapshot.users());
            assertThat(users.users()).containsOnlyKeys("root", "guest", "machine");
            assertThat(users.roles().get("reader")).hasSize(2);
            assertThat(users.version().enabled()).isTrue();
            assertThat(OperationCodec.decode(new Command(1, 1, 1, OperationCodec.encode(users)).payload()))
                    .usingRecursiveComparison()
                    .isEqualTo(users);
        }
    }
}
