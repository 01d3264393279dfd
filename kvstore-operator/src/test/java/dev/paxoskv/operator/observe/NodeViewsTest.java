package dev.paxoskv.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.client.internal.wire.CommandWire;
import dev.paxoskv.client.model.Cluster;
import dev.paxoskv.client.model.MemberInfo;
import dev.paxoskv.client.model.MemberList;
import dev.paxoskv.operator.admin.Answers;
import dev.paxoskv.operator.plan.Exclusion;
import dev.paxoskv.operator.plan.Membership;
import dev.paxoskv.operator.plan.Membership.Member;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which members the planner sees as caught up. */
class NodeViewsTest {

    private static final Cluster.Leader LEADER = new Cluster.Leader("a", "demo-0");
    private static final MemberList MEMBERS = new MemberList(
            7,
            true,
            List.of(
                    new MemberInfo("a", "demo-0", "voter", "", "", "", null),
                    Answers.member("b", "demo-1", false, true, 999),
                    Answers.member("c", "demo-2", true, true, 1000),
                    Answers.member("d", "demo-3", true, false, 0),
                    new MemberInfo("e", "other", "voter", "", "", "", null)),
            List.of("f"));

    @Test
    void readsCaughtUpMembersFromLeader() {
        List<Member> expected = List.of(
                new Member("a", 0, true, true, true),
                new Member("b", 1, false, true, false),
                new Member("c", 2, true, false, false),
                new Member("d", 3, true, false, false),
                new Member("e", -1, true, false, false));
        assertThat(NodeViews.membership("demo", Answers.cluster("c1", "a", LEADER, MEMBERS)))
                .isEqualTo(new Membership("c1", 7, true, expected, Set.of("f")));
    }

    @Test
    void reportsNoCaughtUpMembersFromFollower() {
        assertThat(NodeViews.membership("demo", Answers.cluster("c1", "b", LEADER, MEMBERS))
                        .members())
                .noneMatch(Member::caughtUp)
                .anyMatch(Member::leader);
        assertThat(NodeViews.membership("demo", Answers.cluster("c1", "a", null, MEMBERS))
                        .members())
                .noneMatch(Member::caughtUp)
                .noneMatch(Member::leader);
    }

    @ParameterizedTest
    @CsvSource({
        "excluded, files_missing, FILES_MISSING",
        "excluded, wiped,",
        "detail, the data directory of member a was rolled back: it lacks data,"
    })
    void readsWhyANodeIsOut(String field, String value, @Nullable Exclusion cause) {
        String json = Serialization.asJson(Map.of("member_id", "a", field, value));
        assertThat(NodeViews.exclusion(
                        CommandWire.parse(json, AdminWire.Status.class).orElseThrow()))
                .isEqualTo(cause);
    }
}
