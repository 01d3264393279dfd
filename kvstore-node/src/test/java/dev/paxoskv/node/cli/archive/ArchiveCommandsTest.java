package dev.paxoskv.node.cli.archive;

import static dev.paxoskv.node.tools.backup.archive.ArchivedCluster.put;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageEngines;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.FakeNode;
import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.RequestClass;
import dev.paxoskv.node.tools.backup.archive.ArchiveStore;
import dev.paxoskv.node.tools.backup.archive.ArchivedCluster;
import dev.paxoskv.node.tools.backup.archive.Archiving;
import dev.paxoskv.node.tools.backup.location.ArchiveLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that read an archive, on a directory. */
@Tag("ci")
class ArchiveCommandsTest {
    @TempDir
    private Path directory;

    private final ArchivedCluster cluster = ArchivedCluster.withId(1);

    @BeforeEach
    void archive() throws IOException {
        try (ArchiveStore store = new ArchiveLocation.InDirectory(directory.resolve("archive")).open()) {
            Archiving archiving = new Archiving(cluster, store);
            archiving.step();
            archiving.write(put("a/1", "one"), put("a/2", "two"), put("b", "other"));
            archiving.write(
                    new Operation.GrantLease(5, 60),
                    new Operation.Put(bytes("a/leased"), bytes("x"), 5, false, false, false),
                    new Operation.SetQuota(bytes("a/"), 10, 0),
                    new Operation.SetClass(new RequestClass("a", List.of("alice"), List.of(), List.of(), 1, 2, 3)),
                    new Operation.AddUser("alice", new byte[0]));
            archiving.write(new Operation.OnBehalf(
                    Principal.ofCertificate("alice"), new Operation.DeleteRange(bytes("a/1"), bytes("a/3"), false)));
            archiving.write(new Operation.RevokeLease(5), new Operation.Compact(7));
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private CommandLineRun run(String command, String... options) {
        return CommandLineRun.of(Stream.concat(
                        Stream.of(
                                "archive", command, directory.resolve("archive").toString()),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private CommandLineRun restore(String... options) {
        Stream<String> node = Stream.of("--name=n1", "--peer=h:1", "--http=h:2", "--grpc=h:3", "--data-dir=" + data());
        return run("restore", Stream.concat(node, Stream.of(options)).toArray(String[]::new));
    }

    private static String local(int second) {
        return Times.local(ArchivedCluster.START + 1000L * second);
    }

    private Path data() {
        return directory.resolve("data");
    }

    private static void assertFails(CommandLineRun run, int exitCode, String message) {
        assertThat(run.errors()).contains(message);
        assertThat(run.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void statusShowsTheWindow() {
        assertThat(run("status").text()).contains("restorable  from " + local(0) + " (revision 1) to " + local(4));
        assertThat(run("status", "-o", "json").text()).contains("\"last_log_index\":\"5\"", "\"gaps\":0");
    }

    @Test
    void logSaysWhoChangedWhatAndWhen() {
        assertThat(run("log", "--prefix", "a/", "--from", "2", "-o", "raw")
                        .text()
                        .lines())
                .containsExactly(
                        "2026-03-01T10:00:01.000Z\t3\t-\tput\tput\ta/2",
                        "2026-03-01T10:00:02.000Z\t5\t-\tput\tput\ta/leased",
                        "2026-03-01T10:00:03.000Z\t6\talice\tdelete\tdelete\ta/1",
                        "2026-03-01T10:00:03.000Z\t6\talice\tdelete\tdelete\ta/2",
                        "2026-03-01T10:00:04.000Z\t7\t-\tlease-revoke\tdelete\ta/leased");
        assertThat(run("log", "--from", "2026-03-01T10:00:02Z", "--to", "2026-03-01T10:00:03Z", "-o", "wide")
                        .text()
                        .lines())
                .containsExactly(local(2) + "\t5\t-\tput\tput\ta/leased\tx");
        CommandLineRun early = run("log", "--from", "-36500d");
        assertThat(early.text().lines()).hasSize(7);
        assertThat(early.errors()).contains("warning: the archive has no changes before " + local(0));
        assertFails(run("log", "--from", "2999-01-01T00:00:00Z"), ExitCode.ERROR, "is in the future");
        assertThat(run("log", "--to", "3").text().lines()).hasSize(2);
    }

    @Test
    void logRejectsPointsInTheWrongOrder() {
        List<String> earlier = List.of("5", "2026-03-01T10:00:02.5Z");
        for (String to : earlier) {
            for (String from : List.of("6", "2026-03-01T10:00:03.5Z")) {
                assertFails(run("log", "--from", from, "--to", to), ExitCode.ERROR, "--from is after --to");
            }
            for (String same : earlier) {
                assertThat(run("log", "--from", same, "--to", to).exitCode()).isZero();
            }
        }
    }

    @Test
    void restoresKeysLeasesUsersAndQuotasOnce() {
        String[] options = {
            "--to=2026-03-01T10:00:02.5Z", "--cluster-id=00000000000000aa", "--bump-revision=1000000000", "-o", "json"
        };
        CommandLineRun first = restore(options);

        assertThat(first.text()).as(first.errors()).contains("\"revision\":\"1000000005\"", "\"keys\":\"4\"");
        assertThat(restore(options).text()).contains("\"done_before\":true");
        try (NodeStorage storage =
                StorageEngines.named(StorageEngines.DEFAULT).open(data(), StorageOptions.defaults())) {
            ReadView view = new StateMachine(storage.state(), Limits.DEFAULT).view();
            assertThat(view.get(bytes("a/leased"))).extracting(KeyValue::lease).isEqualTo(5L);
            assertThat(view.leases().size()).isEqualTo(1);
            assertThat(view.quotas()).hasSize(1);
            assertThat(view.classes().all()).extracting(RequestClass::name).containsExactly("a");
            assertThat(view.auth().user("alice")).isNotNull();
        }
    }

    @Test
    void rejectsInvalidInputAndCanRestoreAfterwards() {
        assertFails(restore("--to", "yesterday"), ExitCode.USAGE, "invalid --to");
        assertFails(restore("--to", "2020-01-01T00:00:00Z"), ExitCode.ERROR, "before the oldest restorable time");
        assertFails(restore("--cluster-id", "0000000000000001"), ExitCode.USAGE, "must be a new id");
        assertFails(restore("--from-cluster", "0000000000000002"), ExitCode.ERROR, "0000000000000001  from");
        assertFails(restore("--work-dir", data().toString()), ExitCode.USAGE, "must be outside");
        assertFails(run("run", "--retention", "7"), ExitCode.USAGE, "--retention must be from 1m");
        assertFails(CommandLineRun.of("archive", "status", "gs://b/p"), ExitCode.USAGE, "invalid location");
        assertFails(CommandLineRun.of("archive", "status", data() + "x"), ExitCode.ERROR, "has no archive");

        assertFails(run("run", "--sync-interval", "1m"), ExitCode.USAGE, "--sync-interval must be from 1s");
        CommandLineRun restored = restore();
        assertThat(restored.exitCode()).isZero();
        assertThat(restored.errors()).contains("restoring revision 7 of cluster 0000000000000001, as of " + local(4));
    }

    @Test
    void verifyFailsForATruncatedSegment() throws IOException {
        CommandLineRun intact = run("verify", "--max-age=0s");
        assertThat(intact.text()).as(intact.errors()).contains("replayed    11 commands", "hashes      4 equal");
        assertThat(intact.exitCode()).isEqualTo(ExitCode.OK);

        try (Stream<Path> segments = Files.list(directory.resolve("archive/0000000000000001/log"))) {
            Files.write(segments.sorted().toList().get(1), new byte[0]);
        }
        assertFails(run("verify"), ExitCode.ERROR, "truncated or changed");
        assertFails(restore(), ExitCode.ERROR, "truncated or changed");
    }

    @Test
    void onlyVerifyExpectsARunningArchiverByDefault() {
        assertFails(run("verify"), ExitCode.ERROR, "--max-age 0s");
        assertThat(run("status").exitCode()).isZero();
    }

    @Test
    void statusAndLogFailForAMissingSegment() throws IOException {
        assertThat(run("log").exitCode()).isZero();
        try (Stream<Path> segments = Files.list(directory.resolve("archive/0000000000000001/log"))) {
            Files.delete(segments.sorted().toList().get(1));
        }

        CommandLineRun status = run("status");
        assertThat(status.text()).contains("restorable  from");
        assertFails(status, ExitCode.ERROR, "segments of the log are missing");
        assertFails(run("log"), ExitCode.ERROR, "the list is incomplete");
    }

    @Test
    void runEndsIfTheUserMayNotReadTheLog() {
        try (FakeNode node = new FakeNode().answeringProblem(403, "{\"detail\":\"needs the role root\"}")) {
            assertFails(run("run", "--endpoints", node.url()), ExitCode.ERROR, "needs the role root");
        }
    }

    @Test
    void commandsSayWhereTheArchiveEnds() {
        CommandLineRun later = run("log", "--from", local(60));
        assertThat(later.text()).isEmpty();
        assertThat(later.errors()).contains("searched from " + local(60), "the archive ends at " + local(4), " ago)");
        for (String command : List.of("status", "verify")) {
            CommandLineRun stale = run(command, "--max-age", "1h");
            assertThat(stale.text()).contains(local(4) + " (");
            assertFails(stale, ExitCode.ERROR, "but --max-age is 1h");
            assertThat(run(command, "--max-age", "36500d").exitCode()).isZero();
        }
    }

    @Test
    void aCheckOfTheAgeFollowsARestoreButChoosesNoneOfTwoRunningClusters() throws IOException {
        archiveAnother(2, Duration.ofHours(1));
        for (String command : List.of("status", "verify")) {
            CommandLineRun check = run(command, "--max-age", "36500d");
            assertThat(check.text()).contains("cluster     0000000000000002");
            assertThat(check.exitCode()).isZero();
            assertFails(run(command, "--max-age", "1h"), ExitCode.ERROR, "but --max-age is 1h");
            assertFails(run(command, "--max-age", "0s"), ExitCode.ERROR, "several clusters");
        }
        assertFails(restore(), ExitCode.ERROR, "several clusters");

        archiveAnother(3, Duration.ofHours(1));
        assertFails(run("status", "--max-age", "36500d"), ExitCode.ERROR, "several clusters");
    }

    private void archiveAnother(long id, Duration later) throws IOException {
        ArchivedCluster other = ArchivedCluster.withId(id);
        other.pass(later);
        try (ArchiveStore store = new ArchiveLocation.InDirectory(directory.resolve("archive")).open()) {
            Archiving archiving = new Archiving(other, store);
            archiving.step();
            archiving.write(put("a", "1"));
        }
    }

    @Test
    void logHasTheChangesOfUsersAndQuotas() {
        assertThat(run("log").errors()).contains("users, roles, quotas and classes: 3; add --admin");
        assertThat(run("log", "--admin", "--prefix", "none", "--to", "5").text().lines())
                .containsExactly(
                        local(2) + "\t5\t-\tquota\tadmin\tset quota of \"a/\" to 10 keys, 0 bytes",
                        local(2)
                                + "\t5\t-\tclass\tadmin\tset class a to users [alice], roles [], prefixes [], weight 1, 2 requests/s, 3 bytes/s",
                        local(2) + "\t5\t-\tauth\tadmin\tadd user alice");
        assertThat(run("log", "--admin", "--from", "5").text()).doesNotContain("admin");
    }

    @Test
    void retireTellsEachMemberAndNamesThoseThatFail() {
        try (FakeNode first = new FakeNode().answering(204, "text/plain", "");
                FakeNode asked = new FakeNode();
                FakeNode second = new FakeNode().answeringProblem(403, "{\"detail\":\"denied\"}")) {
            asked.saysOfItsCluster(
                    "{\"config_epoch\":\"1\",\"members\":[{\"http_address\":\"%s\"},{\"http_address\":\"%s\"}]}"
                            .formatted(first.url(), second.url()));
            CommandLineRun run = CommandLineRun.of("archive", "retire", "--endpoints", asked.url());
            assertFails(run, ExitCode.ERROR, second.url() + ": denied");
            assertThat(run.errors()).doesNotContain(first.url());
            assertThat(first.requests()).contains("DELETE /api/v1/admin/archiver");
        }
    }

    @Test
    void retirePrintsJson() {
        try (FakeNode member = new FakeNode().answering(204, "text/plain", "");
                FakeNode asked = new FakeNode()) {
            asked.saysOfItsCluster(
                    "{\"config_epoch\":\"1\",\"members\":[{\"http_address\":\"%s\"}]}".formatted(member.url()));
            CommandLineRun run = CommandLineRun.of("archive", "retire", "-o", "json", "--endpoints", asked.url());
            assertThat(run.text()).as(run.errors()).isEqualTo("{\"retired\":true}\n");
        }
    }
}
