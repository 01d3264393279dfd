package dev.paxoskv.node.tools.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.FakeNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A word describes a member, and the first one leads. E and W are voters in the east and the west, e and w learners, n and s
 * learners in the north and the south, and X has no zone.
 * After it, - means down, f full, and + preferred.
 */
class SwitchoverTest {
    private static final Map<Character, String> ZONES = Map.of('e', "east", 'w', "west", 'n', "north", 's', "south");

    private final FakeNode node = new FakeNode();

    @AfterEach
    void stop() {
        node.close();
    }

    private void cluster(String words, int level, int epoch) {
        List<String> members = new ArrayList<>();
        for (String word : words.split(" ", -1)) {
            members.add(member(members.size() + 1, word));
        }
        String json = """
            {"member_id": "1", "leader": {"member_id": "1"}, "config_epoch": "%d", "config_committed": true,
             "feature_level": %d, "members": %s, "removed": [], "notices": [], "alarms": []}
            """.formatted(epoch, level, members);
        node.saysOfItsCluster(json).answeringTo("GET /api/v1/cluster/status", 200, json);
    }

    private static String member(int number, String word) {
        boolean runs = !word.contains("-");
        return """
            {"member_id": "%d", "name": "n%d", "role": "%s", "http_address": "localhost:1",
             "progress": {"connected": %b},
             "placement": {"zone": "%s", "host": "", "leader_priority": %d},
             "status": {"ready": %b, "space": {"state": "%s"}}}
            """.formatted(
                        number,
                        number,
                        Character.isUpperCase(word.charAt(0)) ? "voter" : "learner",
                        runs,
                        ZONES.getOrDefault(Character.toLowerCase(word.charAt(0)), ""),
                        word.contains("+") ? 5 : 0,
                        runs,
                        word.contains("f") ? "full" : "ok");
    }

    private CommandLineRun switchover(String options) {
        return CommandLineRun.of(("member switchover --zone west --endpoints " + node.url() + options).split(" ", -1));
    }

    private List<String> changes() {
        return node.requests().stream().filter(each -> !each.startsWith("GET")).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            E E w w+      | promote n3, promote n4, transfer the leadership to n4, demote n1, demote n2
            E E- W W w    | promote n5, transfer the leadership to n3, demote n2, demote n1
            W W W E e e-  | demote n4
            W W W- e e e  | ''
            E E w         | promote n3, transfer the leadership to n3, demote n1, demote n2
            """)
    void plansWhatIsLeftToDo(String members, String steps) {
        cluster(members, 15, 5);
        CommandLineRun run = switchover(" --dry-run --force");

        assertThat(run.exitCode()).as(run.errors()).isZero();
        List<String> lines = run.text().replace("would ", "").lines().toList();
        assertThat(String.join(", ", lines.subList(0, lines.size() - 1))).isEqualTo(steps);
        assertThat(changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            E E E          | 15 | 3 | the zones are east
            E E X w w w    | 15 | 4 | --member-zone, or remove them: n3
            E E E w w      | 15 | 4 | give --force
            E E E w w- wf  | 15 | 4 | repair or remove them: n5, n6
            E E E W- W- w  | 15 | 4 | would be no quorum
            E E E- w w w   | 11 | 4 | are not healthy: n3
            """)
    void refusesBeforeTheFirstChange(String members, int level, int exitCode, String reason) {
        cluster(members, level, 5);
        CommandLineRun run = switchover("");

        assertThat(run.errors()).contains(reason);
        assertThat(run.exitCode()).isEqualTo(exitCode);
        assertThat(changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            north,south             | 0 | the voters would be n4, n5, n6 in zones west, north, south
            north --zone south,west | 0 | would transfer the leadership to n5
            north,south -o json     | 0 | west,north,south
            east                    | 0 | the voters would be n1, n2, n3, n4 in
            north,north             | 4 | zones west, north have too few members
            north,moon --force      | 3 | no member is in zone 'moon'; the zones are east, north, south, west
            """)
    void takesSeveralZones(String more, int exitCode, String text) {
        cluster("E E E w n+ s", 15, 5);
        CommandLineRun run = switchover(" --dry-run --zone " + more);

        assertThat(run.text() + run.errors()).contains(text);
        assertThat(run.exitCode()).isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource({"W W E, true", "W W w E, false", "E w, false"})
    void warnsIfTheVotersStopToleratingAFailure(String members, boolean warns) {
        cluster(members, 15, 5);
        CommandLineRun run = switchover(" --dry-run");

        assertThat(run.exitCode()).as(run.errors()).isZero();
        assertThat(run.errors().contains("too few to tolerate")).isEqualTo(warns);
    }

    @Test
    void stopsAtTheChangeOfAnotherAdministrator() {
        String promote = "POST /api/v1/cluster/members/3/promote";
        String demote = "POST /api/v1/cluster/members/2/demote";
        cluster("W E w", 15, 5);
        node.answeringTo(promote, 200, "{\"config_epoch\": \"6\"}", () -> cluster("W E w", 15, 7));
        node.answeringTo(demote, 409, "{\"code\": \"epoch_mismatch\", \"detail\": \"moved\", \"outcome\": \"none\"}");
        CommandLineRun run = switchover("");

        assertThat(run.errors()).contains("the switchover is incomplete");
        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(changes()).containsExactly(promote + "?expected_epoch=5", demote + "?expected_epoch=6");
    }
}
