package dev.paxoskv.node.cli.members;

import dev.paxoskv.client.model.MemberInfo;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.tools.members.ClusterChanges;
import dev.paxoskv.node.tools.members.ClusterInfo;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code paxoskv leader transfer}: makes another member the leader, without a pause that clients notice. */
@Command(
        name = "transfer",
        description = "Transfer the leadership to a member, or to the best follower, and wait until it leads.",
        footer = {
            "",
            "Examples:",
            "  paxoskv leader transfer n2",
            "  paxoskv leader transfer                 # to the most suitable follower"
        })
public final class LeaderTransferCommand extends ClientCommand {
    @Mixin
    private ChangeOptions options = new ChangeOptions();

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "MEMBER",
            description =
                    "The name or id of the new leader, which must be a voter (default: the most up-to-date follower).")
    private @Nullable String member;

    LeaderTransferCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        try (ClusterChanges cluster = options.connect(endpoints, console)) {
            ClusterInfo before = cluster.confirmed();
            String target = member == null ? "" : before.named(member).memberId();
            cluster.transfer(target);
            cluster.await("transferred; waiting until this endpoint knows the new leader", () -> {
                String leader = cluster.confirmed().leader();
                return target.isEmpty() ? isAnother(leader, before.leader()) : leader.equals(target);
            });
            report(cluster.confirmed());
        }
        return ExitCode.OK;
    }

    private static boolean isAnother(String leader, String before) {
        return !leader.isEmpty() && !leader.equals(before);
    }

    private void report(ClusterInfo now) {
        Optional<MemberInfo> leader = now.member(now.leader());
        new ChangeReport(console, options.output())
                .leader(now.leader(), leader.map(MemberInfo::name).orElse(""));
    }
}
