package dev.paxoskv.node.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.data.codec.LogPage;
import dev.paxoskv.node.data.snapshot.SnapshotFormat;
import dev.paxoskv.node.main.FakeNode;
import dev.paxoskv.node.tools.backup.archive.ArchiveException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Which member's word counts. The archiver is given only the first of two members. */
class RestSourceTest {
    private final FakeNode first = new FakeNode();
    private final FakeNode second = new FakeNode();
    private final RestSource source;
    private long nanos;

    RestSourceTest() throws IOException {
        source = new RestSource(
                CommandLine.populateCommand(new EndpointOptions(), "--endpoints", first.url()),
                SnapshotFormat.NEWEST,
                () -> nanos);
    }

    @BeforeEach
    void start() throws IOException {
        answer(first, 1, 1);
        var _ = source.status();
    }

    @AfterEach
    void stop() {
        source.close();
        first.close();
        second.close();
    }

    /** The next answer is a page from slot 5 on. */
    private static void answer(FakeNode node, long cluster, long firstSlot) {
        node.answering(
                200,
                "application/octet-stream",
                new LogPage(cluster, firstSlot, 9, 0, 5, List.of(), new TreeMap<>()).encode());
    }

    private static void fail(FakeNode node) {
        node.answeringProblem(503, "{\"detail\":\"no leader\"}");
    }

    private void learnMembers() throws IOException {
        answer(first, 1, 1);
        var _ = source.read(5);
        first.saysOfItsCluster(
                "{\"config_epoch\":\"1\",\"members\":[{\"http_address\":\"%s\"},{\"http_address\":\"%s\"}]}"
                        .formatted(first.url(), second.url()));
        answer(first, 1, 1);
        source.remindMembers(Assertions::fail);
    }

    @Test
    void readsFromAMemberThatItWasNotGiven() throws IOException {
        learnMembers();
        answer(first, 1, 8);
        answer(second, 1, 1);
        assertThat(source.read(5).isGone()).isFalse();
        assertThat(second.requests()).containsExactly("GET /api/v1/admin/log?from=5&keep=5");
    }

    @Test
    void logIsGoneAtOnceIfAllMembersSaySo() throws IOException {
        learnMembers();
        answer(first, 1, 8);
        answer(second, 1, 7);
        assertThat(source.read(5).isGone()).isTrue();
    }

    @Test
    void waitsAWhileForAMemberThatMayHaveTheLog() throws IOException {
        learnMembers();
        for (int attempt = 0; attempt < 2; attempt++) {
            answer(first, 1, 8);
            fail(second);
            assertThatThrownBy(() -> source.read(5))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("no leader");
            nanos += RestSource.PATIENCE.toNanos() / 2;
        }
        answer(first, 1, 8);
        fail(second);
        assertThat(source.read(5).isGone()).isTrue();
    }

    @Test
    void logIsNotGoneBeforeTheMembersAreKnown() {
        answer(first, 1, 8);
        assertThatThrownBy(() -> source.read(5)).isInstanceOf(IOException.class).hasMessageContaining("not known yet");
    }

    @Test
    void endsOnlyIfAllEndpointsBelongToAnotherCluster() throws IOException {
        learnMembers();
        answer(first, 2, 1);
        fail(second);
        assertThatThrownBy(() -> source.read(5)).isInstanceOf(IOException.class);
        answer(first, 2, 1);
        answer(second, 2, 1);
        assertThatThrownBy(() -> source.read(5))
                .isInstanceOf(ArchiveException.class)
                .hasMessageContaining("now belong to cluster 0000000000000002");
    }

    @Test
    void endsAfterAMinuteOfRejectedLoginsButNotOfOtherFailures() throws IOException {
        RejectedLogins task = new RejectedLogins(() -> source.read(5).isGone(), () -> nanos);
        first.answeringProblem(401, "{}");
        assertThatThrownBy(task::run).isInstanceOf(IOException.class);
        answer(first, 1, 1);
        assertThat(task.run()).isFalse();
        for (int status : List.of(503, 503, 401)) {
            first.answeringProblem(status, "{}");
            assertThatThrownBy(task::run).isInstanceOf(IOException.class);
            nanos += RejectedLogins.PATIENCE.toNanos();
        }
        first.answeringProblem(401, "{}");
        assertThatThrownBy(task::run).isInstanceOf(ArchiveException.class).hasMessageContaining("credentials");
    }

    @Test
    void reportsAnErrorToAllMembersEvenIfOneIsOlder() throws IOException {
        learnMembers();
        first.answeringProblem(404, "{}");
        second.answering(204, "text/plain", "");
        source.report("full & slow");
        assertThat(second.requests()).containsExactly("PUT /api/v1/admin/archiver?error=full%20%26%20slow");
    }

    @Test
    void namesAMemberThatKeepsFailingOnce() throws IOException {
        learnMembers();
        List<String> failures = new ArrayList<>();
        for (int round = 0; round < 11; round++) {
            answer(first, 1, 1);
            fail(second);
            source.remindMembers(failures::add);
        }
        assertThat(failures).singleElement().asString().contains(second.url());
    }
}
