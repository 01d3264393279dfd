package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.tools.backup.archive.ArchiveStore;
import dev.paxoskv.node.tools.backup.archive.ArchivedCluster;
import dev.paxoskv.node.tools.backup.archive.Archiving;
import dev.paxoskv.node.tools.backup.location.ArchiveLocation;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code paxoskv diff} and {@code paxoskv revert} against the REST API. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class RevertCommandTest extends HttpTestBase {
    private static final List<String> DIFFERENCES = List.of("changed\tapp/a", "deleted\tapp/b", "created\tapp/c");

    @TempDir
    Path directory;

    private static CommandLineRun answering(String input, String command) {
        return CommandLineRun.withInput(
                input.getBytes(UTF_8), (command + " --endpoints " + serverUrl()).split(" ", -1));
    }

    private static CommandLineRun paxoskv(String command) {
        return answering("", command);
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

    /** Revision 3 is the last good one. */
    private void makeMistakes() {
        put("app/a", "1");
        put("app/b", "2");
        put("app/a", "wrong");
        done("del app/b");
        put("app/c", "3");
        put("other", "4");
    }

    @Test
    void diffShowsTheChangesOfAPrefix() {
        makeMistakes();

        assertThat(done("diff --prefix app/ --from 3").lines()).isEqualTo(DIFFERENCES);
        assertThat(done("diff --prefix app/a --from 3 -o wide")).isEqualTo("changed\tapp/a\t1\twrong\n");
        assertThat(done("diff --prefix app/b --from 3 -o json").strip()).isEqualTo("""
                {"change":"deleted","key":"app/b","before":{"value":"2","mod_revision":"3"}}""");
    }

    @Test
    void revertChangesKeysOnlyAfterAYes() {
        makeMistakes();

        assertThat(done("revert --prefix app/ --to 3 --dry-run"))
                .startsWith("reset\tapp/a\nrestore\tapp/b\ndelete\tapp/c\n")
                .contains("1 to restore, 1 to reset, 1 to delete");
        for (String answer : List.of("", "\n", "n\n")) {
            assertThat(answering(answer, "revert --prefix app/ --to 3").exitCode())
                    .isEqualTo(ExitCode.ERROR);
        }
        assertThat(done("diff --prefix app/ --from 3").lines()).isEqualTo(DIFFERENCES);

        assertThat(answering("y\n", "revert --prefix app/ --to 3").text()).endsWith("reverted 3 keys\n");
        assertThat(done("diff --from 3")).isEqualTo("created\tother\n");
    }

    @Test
    void revertPrintsJsonAndYaml() {
        makeMistakes();

        assertThat(done("revert app/b --to 3 --dry-run -o yaml"))
                .startsWith("type: key\naction: restore\nkey: app/b\n---\ntype: plan\n");
        assertThat(done("revert app/b --to 3 --yes -o json")).isEqualTo("""
                {"type":"key","action":"restore","key":"app/b"}
                {"type":"plan","revision":"3","restore":1,"reset":0,"delete":0,"skip":0,"keep":0,"erased":0}
                {"type":"result","reverted":1,"left":0}
                """);
    }

    @Test
    void restoresBinaryKeysOfSeveralPages() {
        for (int i = 0; i < 1100; i++) {
            put(new byte[] {'b', (byte) i, (byte) (i >> 8)}, "v" + i);
        }
        String before = done("export");
        done("del --prefix b");
        assertThat(answering("n\n", "revert --prefix b --to 1101").errors())
                .containsSubsequence("is not atomic", "[y/N]");

        assertThat(done("revert --prefix b --to 1101 --yes")).contains("... and 1080 more", "reverted 1100 keys");
        assertThat(done("export")).isEqualTo(before);
    }

    @Test
    void skipsKeysWithALeaseUnlessAsked() {
        store.write(new Operation.GrantLease(7, 600)).join();
        done("put lock/a owner --lease 0000000000000007");
        done("del lock/a");

        incomplete("revert --prefix lock/ --to 2 --dry-run");
        assertThat(incomplete("revert --prefix lock/ --to 2 --yes")).contains("skip\tlock/a", "1 with a lease");
        assertThat(paxoskv("get lock/a").exitCode()).isEqualTo(ExitCode.NOT_FOUND);

        done("revert --prefix lock/ --to 2 --yes --include-leased");
        assertThat(request().get("/api/v1/kv?prefix=lock/").asString())
                .contains("owner")
                .doesNotContain("lease");
    }

    @Test
    void resumesAfterCompactionAndKeepsLaterWrites() throws IOException {
        put("app/a", "1");
        put("app/b", "2");
        done("del --prefix app/");
        done("quota set app/ --max-keys 1");
        CommandLineRun stopped = paxoskv("revert --prefix app/ --to 3 --yes");
        assertThat(stopped.errors()).contains("quota", "0 of 2 keys are done");
        Path plan = Path.of(List.of(stopped.errors().strip().split(" ", -1)).getLast());
        try {
            done("quota remove app/");
            put("app/b", "later");
            done("compact 5");

            CommandLineRun resumed = paxoskv("revert --resume " + plan);

            assertThat(resumed.exitCode()).as(resumed.errors()).isEqualTo(ExitCode.CONFLICT);
            assertThat(resumed.text())
                    .isEqualTo("left\tapp/b\tchanged after the plan\nreverted 1 keys, left 1 alone\n");
            assertThat(request().get("/api/v1/kv/app/a").asString()).isEqualTo("1");
            assertThat(request().get("/api/v1/kv/app/b").asString()).isEqualTo("later");
            assertThat(plan).doesNotExist();
        } finally {
            Files.deleteIfExists(plan);
        }
    }

    @Test
    void aResumedPlanRemembersThatItIsIncomplete() {
        store.write(new Operation.GrantLease(7, 600)).join();
        put("app/a", "1");
        put("app/b", "2");
        done("put app/lock owner --lease 0000000000000007");
        done("del --prefix app/");
        done("quota set app/ --max-keys 1");
        Path work = directory.resolve("$(date)");
        String errors = paxoskv("revert --undo 5 --yes --work-dir " + work).errors();
        Path plan = Objects.requireNonNull(work.toFile().listFiles())[0].toPath();
        assertThat(errors)
                .contains("continue with: paxoskv revert --resume '" + plan + "'", "run: paxoskv revert --resume '");
        done("quota remove app/");

        assertThat(incomplete("revert --resume " + plan)).isEqualTo("reverted 2 keys\n");
    }

    @Test
    void revertsAllKeysOnRequest() {
        makeMistakes();

        assertThat(done("revert --all --to 1 --yes")).endsWith("reverted 3 keys\n");
        assertThat(done("keys")).isEmpty();
    }

    @Test
    void keepsAWriteFromJustBeforeTheTime() {
        Instant second = Instant.parse("2026-03-01T10:40:00Z");
        store.dateWrites(second.minusSeconds(60).toEpochMilli());
        put("app/a", "1");
        store.dateWrites(second.toEpochMilli() + 100);
        put("app/b", "good");
        store.dateWrites(second.toEpochMilli() + 600);
        put("app/a", "wrong");

        CommandLineRun run = paxoskv("revert --prefix app/ --yes --to " + second.plusMillis(400));

        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(run.errors()).contains("revisions 3 to 4");
        assertThat(done("get app/b")).isEqualTo("good");
    }

    @Test
    void needsPermissionsOnlyForThePrefix() {
        makeMistakes();
        json(jsonRequest().body("{\"name\":\"root\",\"password\":\"secret\"}").post("/api/v1/auth/users"));
        json(jsonRequest().body("{\"name\":\"alice\",\"password\":\"wonder\"}").post("/api/v1/auth/users"));
        json(jsonRequest().body("{\"name\":\"app\"}").post("/api/v1/auth/roles"));
        json(jsonRequest().put("/api/v1/auth/users/root/roles/root"));
        json(jsonRequest().put("/api/v1/auth/roles/app/permissions?access=readwrite&prefix=app/"));
        json(jsonRequest().put("/api/v1/auth/users/alice/roles/app"));
        json(jsonRequest().post("/api/v1/auth/enable"));
        String alice = " --to 3 --yes --user alice --password-file -";

        assertThat(answering("wonder\n", "revert --prefix other" + alice).errors())
                .contains("HTTP 403");
        assertThat(answering("wonder\n", "revert --prefix app/" + alice).text()).endsWith("reverted 3 keys\n");

        String undo = "revert --undo 8 --dry-run --authors --user alice --password-file -";
        assertThat(answering("wonder\n", undo).errors()).contains("HTTP 403", "--prefix");
        CommandLineRun plan = answering("wonder\n", undo + " --prefix app/");
        assertThat(plan.errors()).contains("made by the user alice");
        assertThat(plan.text()).startsWith("reset\tapp/a\talice\ndelete\tapp/b\talice\nrestore\tapp/c\talice\n");
        answering("secret\n", "put app/c 4 --user root --password-file -");
        String history = "history app/c --authors --password-file - --user ";
        assertThat(answering("secret\n", history + "root").text())
                .isEqualTo("root\t9\t4\nalice\t8\t\\deleted\n\\unknown\t6\t3\n");
        assertThat(answering("wonder\n", history + "alice").text())
                .isEqualTo("\\hidden\t9\t4\nalice\t8\t\\deleted\n\\unknown\t6\t3\n");
        assertThat(answering("wonder\n", "history --prefix app/ --since 8 --password-file - --user alice")
                        .text())
                .endsWith("\t\\hidden\t9\tput\tapp/c\n");
    }

    @Test
    void takesTimesAndDistances() {
        store.dateWrites(Instant.parse("2026-03-01T10:40:00Z").toEpochMilli());
        put("app/a", "1");
        store.dateWrites(Instant.parse("2026-03-01T10:42:00Z").toEpochMilli());
        put("app/a", "wrong");

        assertThat(done("diff --from 2026-03-01T10:41:00Z")).isEqualTo("changed\tapp/a\n");
        assertThat(paxoskv("diff --from -1h").errors())
                .contains("is before the history", "the cluster is younger")
                .doesNotContain("retention");
        assertThat(paxoskv("diff --from 2999-01-01T00:00:00Z").errors()).contains("in the future");
        assertThat(done("revert --prefix app/ --to -1m --yes")).contains("back to revision 2", "reverted 1 keys");
        assertThat(done("get app/a")).isEqualTo("1");
        done("compact 3");
        assertThat(paxoskv("diff --from -1h").errors()).contains("is before the history", "Add --archive");
    }

    /** Archives a cluster that has app/a and 40 keys below app/b at revision 42, and deletes them a second later. */
    private String archiveOf(long clusterId) throws IOException {
        Path location = directory.resolve("archive");
        try (ArchiveStore files = new ArchiveLocation.InDirectory(location).open()) {
            Archiving archiving = new Archiving(ArchivedCluster.withId(clusterId), files);
            archiving.step();
            archiving.write(IntStream.range(0, 40)
                    .mapToObj(i -> ArchivedCluster.put("app/b" + i, "archived"))
                    .toArray(Operation[]::new));
            archiving.write(ArchivedCluster.put("app/a", "archived"));
            archiving.write(new Operation.DeleteRange(new byte[1], new byte[1], false));
        }
        return " --archive " + location + " --work-dir " + directory;
    }

    @Test
    void readsTheArchiveOnlyForCompactedPoints() throws IOException {
        String archive = archiveOf(LocalKeyValueService.CLUSTER.value());
        store.dateWrites(Instant.parse("2026-03-01T11:00:00Z").toEpochMilli());
        makeMistakes();
        assertThat(done("diff --prefix app/ --from 3" + archive).lines()).isEqualTo(DIFFERENCES);
        for (int i = 0; i < 40; i++) {
            put("other", "filler");
        }
        done("compact 45");

        assertThat(done("diff --prefix app/a --from 42 -o wide" + archive))
                .isEqualTo("changed\tapp/a\tarchived\twrong\n");
        assertThat(paxoskv("diff --from 44" + archive).errors())
                .contains("after the newest restorable revision, 43", "--snapshot FILE", "reaches back to revision 45");
        assertThat(paxoskv("diff --undo 44" + archive).errors())
                .contains("does not have the changes of revision 44", "Instead");
        assertThat(paxoskv("diff other --undo 43" + archive).errors())
                .contains("has no change of")
                .doesNotContain("Instead");
        assertThat(paxoskv("diff" + archive).exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(done("revert --prefix app/ --to 2026-03-01T10:00:02.5Z --yes" + archive))
                .contains("back to revision 42: 40 to restore, 1 to reset, 1 to delete", "reverted 42 keys");
        assertThat(done("diff --from 42" + archive)).isEqualTo("created\tother\n");
        assertThat(directory.toFile().list()).containsExactly("archive");
    }

    @Test
    void readsTheArchiveOfAnotherClusterOnlyIfItIsNamed() throws IOException {
        String archive = archiveOf(0xab);
        makeMistakes();

        CommandLineRun refused = paxoskv("revert --prefix app/ --to 3 --yes" + archive);
        assertThat(refused.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(refused.errors())
                .contains("has no archive of cluster " + LocalKeyValueService.CLUSTER, "only of 00000000000000ab");
        assertThat(done("diff --prefix app/ --from 3").lines()).isEqualTo(DIFFERENCES);

        done("revert --prefix app/ --to 3 --yes --from-cluster 00000000000000ab" + archive);
        assertThat(done("keys app/").lines()).containsExactly("app/b0", "app/b1");
    }

    @Test
    void rejectsWhatItCannotRevert() {
        makeMistakes();
        done("compact 4");

        assertThat(paxoskv("revert --prefix app/ --to 3 --yes").errors())
                .contains(
                        "a compaction removes old values",
                        "reaches back to revision 4",
                        "Add --archive",
                        "--snapshot",
                        "undo.retention");
        assertThat(request().get("/api/v1/diff?from=3").asString()).contains("reaches back to revision 4");
        assertThat(paxoskv("revert --prefix app/ --to 99 --yes").errors()).contains("HTTP 400");
        for (String options : List.of(
                "--undo 1",
                "--undo 5 --to 4",
                "a --prefix a --to 4",
                "--resume x --only-deleted",
                "--to 4",
                "--prefix= --to 4",
                "--prefix= --undo 5",
                "--all --prefix app/ --to 4",
                "--prefix app/",
                "--prefix app/ --to 0",
                "--resume x --to 4",
                "--resume x --archive a",
                "--prefix a --to yesterday",
                "--prefix a --to 4 --from-cluster 1")) {
            assertThat(paxoskv("revert --yes " + options).exitCode())
                    .as(options)
                    .isEqualTo(ExitCode.USAGE);
        }
        assertThat(request().get("/api/v1/kv/app/a").asString()).isEqualTo("wrong");
    }

    @Test
    void revertsOneKeyOrOnlyTheDeletedOnes() {
        makeMistakes();
        put("app/ab", "good");

        done("revert --prefix app/ --to 3 --only-deleted --yes");
        assertThat(done("diff --from 8")).isEqualTo("created\tapp/b\n");
        done("revert app/a --to 3 --yes");
        assertThat(done("diff --from 9 -o wide")).isEqualTo("changed\tapp/a\twrong\t1\n");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void undoesOneRevisionAndKeepsLaterChanges(boolean compacted) throws IOException {
        Path location = directory.resolve("archive");
        try (ArchiveStore files = new ArchiveLocation.InDirectory(location).open()) {
            Archiving archiving = new Archiving(ArchivedCluster.withId(LocalKeyValueService.CLUSTER.value()), files);
            archiving.step();
            for (Operation operation : List.of(
                    ArchivedCluster.put("a", "1"),
                    ArchivedCluster.put("b", "2"),
                    ArchivedCluster.put("c", "3"),
                    new Operation.DeleteRange(new byte[1], new byte[1], false),
                    ArchivedCluster.put("c", "later"),
                    Operation.DeleteRange.of(new byte[] {'c'}),
                    ArchivedCluster.put("d", "later"))) {
                archiving.write(operation);
                store.write(operation).join();
            }
        }
        put("b", "unarchived");
        done("compact " + (compacted ? 9 : 4));
        String undo = "revert --undo 5 --yes --archive " + location + " --work-dir " + directory;

        assertThat(incomplete(undo)).startsWith("restore\ta\nkeep\tb\nkeep\tc\nundo revision 5: 1 to restore");
        assertThat(incomplete(undo)).contains("0 to restore, 0 to reset, 0 to delete, 2 with a later change");
        assertThat(done("diff --from 9 -o wide")).isEqualTo("created\ta\t-\t1\n");
    }

    @Test
    void undoesADeletionBeforeADamagedSegment() throws IOException {
        Path location = directory.resolve("archive");
        try (ArchiveStore files = new ArchiveLocation.InDirectory(location).open()) {
            Archiving archiving = new Archiving(ArchivedCluster.withId(LocalKeyValueService.CLUSTER.value()), files);
            archiving.step();
            for (Operation operation : List.of(
                    ArchivedCluster.put("a", "1"),
                    Operation.DeleteRange.of(new byte[] {'a'}),
                    ArchivedCluster.put("b", "later"))) {
                archiving.write(operation);
                store.write(operation).join();
            }
            String last = Archiving.open(files).catalog().segments().getLast().name();
            files.put(LocalKeyValueService.CLUSTER + "/" + last, new byte[1]);
        }
        done("compact 4");
        String options = " --yes --archive " + location + " --work-dir " + directory;

        assertThat(paxoskv("revert --undo 4" + options).errors()).contains("paxoskv: cannot use");
        assertThat(paxoskv("revert --undo 3" + options).errors()).contains("warning: cannot use");
        assertThat(done("diff --from 4 -o wide")).isEqualTo("created\ta\t-\t1\n");
    }

    @Test
    void saysWhichTimeItHasChosenAndThatNoKeyMatches() {
        long written = Instant.parse("2026-03-01T10:40:00Z").toEpochMilli();
        store.dateWrites(written);
        makeMistakes();

        assertThat(answering("n\n", "revert --prefix app/ --to 3").errors())
                .containsSubsequence("revision 3, written at " + Times.local(written), " ago)", "[y/N]");
        assertThat(paxoskv("revert --prefix /app/ --to 3").errors())
                .contains("neither that state nor the current one has a key with the prefix \"/app/\"");
        assertThat(paxoskv("revert app/ --to 3").errors()).contains("or use --prefix");
    }

    @Test
    void prefersTheExactTimesOfTheArchiveWhereItHasThem() throws IOException {
        String archive = archiveOf(LocalKeyValueService.CLUSTER.value());
        store.dateWrites(Instant.parse("2026-03-01T09:00:00Z").toEpochMilli());
        put("app/a", "1");
        store.dateWrites(Instant.parse("2026-03-01T11:00:00Z").toEpochMilli());
        put("app/a", "wrong");

        assertThat(done("diff app/a -o wide --from 2026-03-01T10:00:02.5Z" + archive))
                .contains("\tarchived\twrong");
        assertThat(done("diff app/a -o wide --from 2026-03-01T10:30:00Z" + archive))
                .contains("\t1\twrong");
    }

    @Test
    void anEmptyHistorySaysWhereItBegins() {
        makeMistakes();
        assertThat(paxoskv("history none").errors()).contains("never written");
        done("compact 6");

        assertThat(paxoskv("history app/b").errors())
                .contains("since revision 6, where the history begins", "paxoskv archive log");
    }

    @Test
    void findsALastValueFromAGapAndWarnsOfWhatNobodyKnows() throws IOException {
        Path location = directory.resolve("archive");
        try (ArchiveStore files = new ArchiveLocation.InDirectory(location).open()) {
            ArchivedCluster cluster = ArchivedCluster.withId(LocalKeyValueService.CLUSTER.value());
            Archiving archiving = new Archiving(cluster, files);
            archiving.step();
            archiving.write(ArchivedCluster.put("a", "old"));
            cluster.write(ArchivedCluster.put("a", "last"));
            cluster.dropLog();
            archiving.step();
            archiving.step();
            archiving.write(Operation.DeleteRange.of(new byte[] {'a'}));
        }
        List.of("put a old", "put a last", "del a", "put b 1", "put b 2", "compact 6")
                .forEach(RevertCommandTest::done);

        CommandLineRun run =
                paxoskv("revert a --to 2 --only-deleted --yes --archive " + location + " --work-dir " + directory);

        assertThat(run.errors()).contains("has a gap", "revisions 5 to 6");
        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(done("get a")).isEqualTo("last");
        assertThat(directory.toFile().list()).containsExactly("archive");
    }

    @Test
    void anAtomicUndoChangesAllKeysOrNone() {
        put("a", "1");
        put("b", "2");
        store.write(new Operation.DeleteRange(new byte[1], new byte[1], false)).join();
        assertThat(done("revert --undo 4 --atomic --yes")).endsWith("reverted 2 keys\n");
        put("b", "later");

        assertThat(paxoskv("revert --undo 5 --atomic --yes").exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(done("get a")).isEqualTo("1");
        assertThat(paxoskv("revert --undo 5 --yes").errors()).contains("undoes only a part", "--atomic");

        IntStream.range(0, 129).forEach(i -> put("many/" + i, "v"));
        assertThat(paxoskv("revert --prefix many/ --to 7 --atomic --yes").errors())
                .contains("nothing was changed", "exceeds");
        assertThat(done("revert --prefix many/ --to 8 --atomic --yes")).endsWith("reverted 128 keys\n");
    }

    @Test
    void anAtomicRevertFailsIfAKeyChangesDuringTheQuestion() {
        makeMistakes();
        @SuppressWarnings("InputStreamSlowMultibyteRead") // the command reads byte by byte
        InputStream yes = new ByteArrayInputStream("y\n".getBytes(UTF_8)) {
            @Override
            public synchronized int read() {
                put("app/c", "later");
                return super.read();
            }
        };

        String[] command = ("revert --prefix app/ --to 3 --atomic --endpoints " + serverUrl()).split(" ", -1);

        assertThat(CommandLineRun.execute(
                        yes, OutputStream.nullOutputStream(), OutputStream.nullOutputStream(), command))
                .isEqualTo(ExitCode.CONFLICT);
        assertThat(done("diff --prefix app/ --from 3").lines()).isEqualTo(DIFFERENCES);
    }
}
