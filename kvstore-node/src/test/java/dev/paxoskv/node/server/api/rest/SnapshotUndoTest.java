package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshots;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.tools.backup.archive.ArchivedCluster;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code paxoskv diff} and {@code paxoskv revert} with a snapshot. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class SnapshotUndoTest extends HttpTestBase {
    private static final String AFTER_THE_MISTAKE = "app/b\tlater\napp/c\tnew\n";

    @TempDir
    Path directory;

    private static CommandLineRun paxoskv(String command) {
        return CommandLineRun.of((command + " --endpoints " + serverUrl()).split(" ", -1));
    }

    private static String done(String command) {
        CommandLineRun run = paxoskv(command);
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run.text();
    }

    private static String incomplete(String command) {
        CommandLineRun run = paxoskv(command);
        assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.CONFLICT);
        assertThat(run.errors()).contains("the revert is incomplete");
        return run.text();
    }

    private static String rejected(String options) {
        CommandLineRun run = paxoskv("revert --yes " + options);
        assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.ERROR);
        assertThat(done("get --prefix app/")).isEqualTo(AFTER_THE_MISTAKE);
        return run.errors();
    }

    /** Saves revision 3 with app/a and app/b. Revision 4 deletes app/a, and the store ends at 6. */
    private Path saveAndDelete(long clusterId) throws IOException {
        ArchivedCluster saved = ArchivedCluster.withId(clusterId);
        for (Operation write : List.of(ArchivedCluster.put("app/a", "1"), ArchivedCluster.put("app/b", "2"))) {
            saved.write(write);
            store.write(write).join();
        }
        List.of("del app/a", "put app/b later", "put app/c new").forEach(SnapshotUndoTest::done);
        Path file = directory.resolve("monday");
        Files.copy(saved.snapshot(), file);
        return file;
    }

    private String compactedAfterOwnSnapshot() throws IOException {
        Path file = saveAndDelete(LocalKeyValueService.CLUSTER.value());
        done("compact 6");
        return " --snapshot " + file;
    }

    @Test
    void goesBackToThePointOfTheSnapshotAndSaysWhichItIs() throws IOException {
        String snapshot = compactedAfterOwnSnapshot();
        assertThat(done("diff" + snapshot).lines())
                .containsExactly("deleted\tapp/a", "changed\tapp/b", "created\tapp/c");

        assertThat(paxoskv("diff --only-deleted" + snapshot).exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(paxoskv("revert --prefix app/ --only-deleted --atomic --yes" + snapshot)
                        .errors())
                .contains("nothing was changed");
        assertThat(paxoskv("revert --prefix app/ --only-deleted --yes" + snapshot)
                        .errors())
                .containsSubsequence(
                        "neither the snapshot nor the cluster has the changes of revisions 4 to 6",
                        "the plan goes back to revision 3",
                        "taken at " + Times.local(ArchivedCluster.START),
                        "later changes are unknown",
                        "the revert is incomplete");
        assertThat(done("get --prefix app/")).isEqualTo("app/a\t1\n" + AFTER_THE_MISTAKE);

        done("revert --prefix app/ --yes" + snapshot);
        assertThat(done("get --prefix app/")).isEqualTo("app/a\t1\napp/b\t2\n");
    }

    @Test
    void rejectsLaterPointsAndNamesTheOtherWays() throws IOException {
        String snapshot = compactedAfterOwnSnapshot();

        for (String point : List.of("--to 4", "--to 4 --only-deleted", "--to -1h", "--undo 4", "--undo 5")) {
            assertThat(rejected("--prefix app/ " + point + snapshot))
                    .as(point)
                    .contains("ends at revision 3", "without a point", "an archive that", "reaches back to revision 6");
        }
        assertThat(incomplete("revert --undo 3 --dry-run" + snapshot)).startsWith("keep\tapp/b\n");
    }

    @Test
    void takesALaterPointFromTheClusterIfItHasIt() throws IOException {
        CommandLineRun run =
                paxoskv("revert --undo 4 --yes --snapshot " + saveAndDelete(LocalKeyValueService.CLUSTER.value()));

        assertThat(run.errors()).contains("used the cluster's history instead of the snapshot");
        assertThat(done("get --prefix app/")).isEqualTo("app/a\t1\n" + AFTER_THE_MISTAKE);
    }

    @Test
    void needsTheIdOfAnotherCluster() throws IOException {
        String options = "app/a --snapshot " + saveAndDelete(0xab);

        assertThat(rejected(options)).contains("give --from-cluster 00000000000000ab");
        assertThat(rejected(options + " --from-cluster etcd")).contains("give --from-cluster 00000000000000ab");
        assertThat(rejected(options + " --from-cluster 00000000000000ab --to 4"))
                .contains("too new");
        done("revert --yes --from-cluster 00000000000000ab " + options);
        assertThat(done("get app/a")).isEqualTo("1");
    }

    @Test
    void keepsAnotherValueThatHasTheSameRevisionAsInAnotherCluster() throws IOException {
        ArchivedCluster other = ArchivedCluster.withId(0xab);
        other.write(new Operation.Txn(
                List.of(), List.of(ArchivedCluster.put("a", "same"), ArchivedCluster.put("b", "theirs")), List.of()));
        store.write(new Operation.Txn(
                        List.of(),
                        List.of(ArchivedCluster.put("a", "same"), ArchivedCluster.put("b", "ours")),
                        List.of()))
                .join();
        Files.copy(other.snapshot(), directory.resolve("other"));

        assertThat(incomplete("revert --undo 2 --dry-run --from-cluster 00000000000000ab --snapshot "
                        + directory.resolve("other")))
                .startsWith("delete\ta\nkeep\tb\n");
    }

    @Test
    void restoresKeysFromASnapshotOfEtcd() throws IOException {
        var _ = saveAndDelete(0xab);
        String options = "--prefix key-21 --snapshot " + EtcdSnapshots.in(directory);

        assertThat(rejected(options)).contains("is a snapshot of etcd", "give --from-cluster etcd");
        assertThat(done("revert --yes --from-cluster etcd " + options)).endsWith("reverted 10 keys\n");
        assertThat(done("get key-219")).isEqualTo("value-b-219");
    }

    @Test
    void aDamagedSnapshotChangesNothingEvenIfTheClusterHasThePoint() throws IOException {
        Path file = saveAndDelete(LocalKeyValueService.CLUSTER.value());
        byte[] intact = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(intact, intact.length - 1));

        assertThat(rejected("--prefix app/ --to 3 --snapshot " + file)).contains("truncated");
    }

    @Test
    void saysThatASnapshotIsMissing() {
        assertThat(paxoskv("revert k --snapshot " + directory.resolve("typo")).errors())
                .contains("found no snapshot at " + directory.resolve("typo"));
    }

    @Test
    void importsWhatItExportsFromASnapshot() throws IOException {
        Path file = saveAndDelete(0xab);
        CommandLineRun export = CommandLineRun.of("snapshot", "get", file.toString(), "app/a", "--export");

        done("import " + Files.writeString(directory.resolve("export"), export.text(), UTF_8));
        assertThat(done("get --prefix app/")).isEqualTo("app/a\t1\n" + AFTER_THE_MISTAKE);
    }

    @Test
    void namesTheOptionForAnUnusableWorkDirectory() throws IOException {
        String options =
                "app/a --only-deleted" + compactedAfterOwnSnapshot() + " --work-dir " + directory.resolve("monday");

        assertThat(rejected(options)).contains("choose another directory with --work-dir");
        assertThat(paxoskv("diff " + options).errors()).contains("choose another directory with --work-dir");
    }
}
