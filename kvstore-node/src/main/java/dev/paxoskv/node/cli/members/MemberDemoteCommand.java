package dev.paxoskv.node.cli.members;

import dev.paxoskv.client.model.MemberInfo;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.tools.members.ClusterChanges;
import dev.paxoskv.node.tools.members.ClusterInfo;
import picocli.CommandLine.Command;

/** {@code paxoskv member demote}: makes a voter a learner. */
@Command(
        name = "demote",
        description = "Make a voter a learner. If it is the leader, the leadership is transferred first.",
        footer = {"", "Examples:", "  paxoskv member demote n4"})
public final class MemberDemoteCommand extends MemberChangeCommand {

    MemberDemoteCommand(Console console) {
        super(console);
    }

    @Override
    void change(ClusterChanges cluster, ClusterInfo before, String member, ChangeReport report) {
        MemberInfo voter = before.named(member);
        long epoch = before.epoch();
        if (ClusterInfo.isVoter(voter)) {
            epoch = cluster.demote(before, voter, expectedEpoch());
        } else {
            cluster.awaitSettled(epoch); // after an interrupted command, the cluster may still need its vote
        }
        report.member(voter.memberId(), voter.name(), "learner", epoch);
    }
}
