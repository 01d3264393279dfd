package dev.paxoskv.node.cli.members;

import dev.paxoskv.client.internal.http.ClusterCalls;
import dev.paxoskv.client.model.MemberInfo;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.tools.members.ClusterChanges;
import dev.paxoskv.node.tools.members.ClusterChanges.Change;
import dev.paxoskv.node.tools.members.ClusterInfo;
import picocli.CommandLine.Command;

/** {@code paxoskv member remove}: removes a member permanently. */
@Command(
        name = "remove",
        description = "Remove a member permanently. If it is the leader, the leadership is transferred first.",
        footer = """
                The id of a removed member is never used again. To use its machine again, start a node there with an \
                empty data directory, and add it.

                To repeat the command, give the member's id. Its name is unknown after the removal, which results in \
                exit code 3.

                Examples:
                  paxoskv member remove n4
                """)
public final class MemberRemoveCommand extends MemberChangeCommand {

    MemberRemoveCommand(Console console) {
        super(console);
    }

    @Override
    void change(ClusterChanges cluster, ClusterInfo before, String member, ChangeReport report) {
        String id = ClusterInfo.idOf(member);
        if (before.removed().contains(id)) {
            report.member(id, "", "removed", before.epoch());
        } else {
            MemberInfo leaving = before.named(member);
            report.member(leaving.memberId(), leaving.name(), "removed", remove(cluster, before, leaving));
        }
    }

    private long remove(ClusterChanges cluster, ClusterInfo before, MemberInfo leaving) {
        Change change = new Change(
                ClusterCalls.remove(leaving.memberId()),
                now -> now.member(leaving.memberId()).isEmpty());
        return cluster.makeAndAwait(change, before, expectedEpoch());
    }
}
