package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Undoes mistakes in real processes with their default settings, after compactions, crashes and changes of the members. */
@Tag("full")
class UndoHistoryIT {
    private static final String ROOT = " --user root --password secret";
    private static final String SECRET = "hunter2-hunter2";

    @TempDir
    Path directory;

    /** A script overwrites 60 keys, ten of them twice, deletes 20 and creates 3, between five good changes. */
    @Test
    void oneCommandUndoesAScriptAndKeepsTheChangesOfOthers() {
        try (TestCluster cluster = new TestCluster(3, directory).start()) {
            Shell shell = new Shell(cluster);
            StringBuilder keys = new StringBuilder();
            IntStream.range(0, 100).forEach(i -> keys.append("put config/%02d good\n".formatted(i)));
            for (String user : List.of("root", "script", "alice")) {
                keys.append("user add %1$s:secret\nuser grant-role %1$s root\n".formatted(user));
            }
            shell.script("", keys + "auth enable\n");
            String start = shell.done("put started yes -o raw" + ROOT).strip();
            SortedMap<String, String> expected = contents(shell);

            shell.script("script", lines(0, 30, "put config/%02d bad"));
            shell.script("alice", "put config/90 first\nput config/91 second\n");
            shell.script("script", lines(30, 60, "put config/%02d bad") + lines(0, 10, "put config/%02d worse"));
            shell.script("alice", "put config/new third\ndel config/92\n");
            shell.script("script", lines(60, 80, "del config/%02d") + lines(0, 3, "put config/made%d bad"));
            shell.script("root", "put config/93 fifth\n");
            expected.putAll(
                    Map.of("config/90", "first", "config/91", "second", "config/new", "third", "config/93", "fifth"));
            expected.remove("config/92");
            shell.compact(ROOT);
            for (Member member : cluster.members()) {
                member.process().kill();
                member.process().awaitEnd(TestCluster.PATIENCE);
            }
            cluster.start();

            assertThat(shell.done("history --prefix config/ --by-author --since " + start + ROOT)
                            .lines()
                            .skip(1))
                    .map(line -> List.of(line.split(" +", -1)).subList(0, 3))
                    .containsExactly(
                            List.of("script", "73", "20"), List.of("alice", "3", "1"), List.of("root", "1", "0"));
            assertThat(shell.done("diff --author script --since " + start + ROOT)
                            .lines())
                    .hasSize(83);
            assertThat(shell.done("revert --yes --author script --since " + start + ROOT))
                    .contains("reverted 83 keys");

            assertThat(contents(shell)).isEqualTo(expected);
        }
    }

    @Test
    void theHistoryOutlivesAllMembersAndOnlyUndoReadsIt() {
        try (TestCluster cluster = new TestCluster(3, directory).start()) {
            Shell shell = new Shell(cluster);
            shell.script("", "put a good\nput a bad\nput a worse\nput b stays\n");
            shell.compact("");

            for (Member old : List.copyOf(cluster.members())) {
                cluster.replace(old, old.index() + 3);
            }

            assertThat(shell.done("history a")).contains("good", "bad", "worse");
            HttpNode http = cluster.member(0).http();
            assertThat(http.send(http.request("/api/v1/kv/a?revision=2")).statusCode())
                    .isEqualTo(410);
            shell.done("revert --undo 3..4 --yes");
            assertThat(shell.done("get a") + " " + shell.done("get b")).isEqualTo("good stays");
        }
    }

    @Test
    void aMemberThatWasDownErasesTheOldValuesToo() {
        try (TestCluster cluster = new TestCluster(3, directory).start()) {
            Shell shell = new Shell(cluster);
            shell.script("", "put db/password " + SECRET + "\nput db/port 1\nput db/password new\nput db/port 2\n");
            shell.compact("");
            Member down = cluster.member(2);
            assertThat(new Shell(List.of(down)).done("history db/password")).contains(SECRET);
            down.process().kill();
            down.process().awaitEnd(TestCluster.PATIENCE);

            assertThat(shell.run("erase-history db/password --yes").errors())
                    .contains(down.name() + " has not confirmed");
            cluster.start();

            for (Member member : cluster.members()) {
                Shell one = new Shell(List.of(member));
                assertThat(one.done("history db/password")).contains("new").doesNotContain(SECRET);
                assertThat(one.done("diff db/port --from 3 -o wide")).isEqualTo("changed\tdb/port\t1\t2\n");
            }
            HttpNode plain = down.http(); // as a client that does not know erasures
            JsonNode versions = plain.ask("/api/v1/history?key=db/password");
            assertThat(versions.path("items")).hasSize(1);
            assertThat(versions.path("oldest_revision").asText()).isEqualTo("2");
            assertThat(plain.send(plain.request("/api/v1/diff?undo=4")).statusCode())
                    .isEqualTo(410);
            assertThat(plain.send(plain.request("/api/v1/diff?undo=5")).statusCode())
                    .isEqualTo(200);
            assertThat(shell.done("history db/password")).contains("2\t\\erased");
            assertThat(shell.run("revert db/password --to 3 --yes").exitCode()).isEqualTo(ExitCode.CONFLICT);
            assertThat(shell.done("get db/password")).isEqualTo("new");
        }
    }

    @Test
    void withoutTheHistoryACompactionEndsUndo() {
        try (TestCluster cluster = TestCluster.in(directory)
                .with("PAXOSKV_UNDO_RETENTION", "0")
                .build(1)
                .start()) {
            Shell shell = new Shell(cluster);
            shell.script("", "put a good\nput a bad\nput b later\n");
            shell.compact("");

            assertThat(shell.run("revert a --to 2 --yes").errors()).contains("before the history", "undo.retention");
            assertThat(shell.done("get a")).isEqualTo("bad");
        }
    }

    private static String lines(int from, int to, String format) {
        return IntStream.range(from, to)
                .mapToObj(i -> format.formatted(i) + "\n")
                .collect(Collectors.joining());
    }

    private static SortedMap<String, String> contents(Shell shell) {
        SortedMap<String, String> contents = new TreeMap<>();
        shell.done("get --prefix config/" + ROOT)
                .lines()
                .map(line -> line.split("\t", -1))
                .forEach(pair -> contents.put(pair[0], pair[1]));
        return contents;
    }

    /** Runs commands against some members. */
    private record Shell(List<Member> members) {
        Shell(TestCluster cluster) {
            this(cluster.members());
        }

        CommandLineRun run(String command) {
            return run(command, "");
        }

        private CommandLineRun run(String command, String input) {
            String endpoints =
                    members.stream().map(member -> member.http().url()).collect(Collectors.joining(","));
            return CommandLineRun.withInput(
                    input.getBytes(StandardCharsets.UTF_8),
                    (command + " --timeout 5m --endpoints " + endpoints).split(" ", -1));
        }

        String done(String command) {
            CommandLineRun run = run(command);
            assertThat(run.exitCode()).as(run.errors()).isZero();
            return run.text();
        }

        void script(String user, String lines) {
            CommandLineRun run = run(user.isEmpty() ? "shell" : "shell --password secret --user " + user, lines);
            assertThat(run.exitCode()).as(run.errors()).isZero();
        }

        void compact(String login) {
            done("compact " + done("put compacted yes -o raw" + login).strip() + login);
        }
    }
}
