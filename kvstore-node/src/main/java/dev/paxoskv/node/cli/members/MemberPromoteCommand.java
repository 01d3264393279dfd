package dev.paxoskv.node.cli.members;

import dev.paxoskv.client.model.MemberInfo;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.tools.members.ClusterChanges;
import dev.paxoskv.node.tools.members.ClusterInfo;
import picocli.CommandLine.Command;

/** {@code paxoskv member promote}: makes a learner a voter once it has caught up. */
@Command(
        name = "promote",
        description = "Make a learner a voter as soon as it has caught up.",
        footer = {"", "Examples:", "  paxoskv member promote n4"})
public final class MemberPromoteCommand extends MemberChangeCommand {

    MemberPromoteCommand(Console console) {
        super(console);
    }

    @Override
    void change(ClusterChanges cluster, ClusterInfo before, String member, ChangeReport report) {
        MemberInfo learner = before.named(member);
        long epoch = ClusterInfo.isVoter(learner) ? before.epoch() : cluster.promote(before, learner, expectedEpoch());
        report.member(learner.memberId(), learner.name(), "voter", epoch);
    }
}
