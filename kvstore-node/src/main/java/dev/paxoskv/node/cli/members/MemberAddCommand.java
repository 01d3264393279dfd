package dev.paxoskv.node.cli.members;

import dev.paxoskv.client.internal.http.ClusterCalls;
import dev.paxoskv.client.model.MemberInfo;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.tools.members.ClusterChanges;
import dev.paxoskv.node.tools.members.ClusterChanges.Change;
import dev.paxoskv.node.tools.members.ClusterInfo;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code paxoskv member add}: adds a running node as a learner; with {@code --voter}, promotes it to a voter once it has
 * caught up.
 */
@Command(
        name = "add",
        description = "Add a running node to the cluster as a learner, and wait until it has caught up.",
        footer = """
                A learner receives the log but does not vote. 'paxoskv member promote' or --voter makes it a voter. \
                It is safe to repeat the command, because it skips completed steps.

                Examples:
                  paxoskv member add http://node-4:4000 --voter
                """)
public final class MemberAddCommand extends ClientCommand {
    @Mixin
    private ChangeOptions options = new ChangeOptions();

    @Mixin
    private EpochOption expected = new EpochOption();

    @Parameters(
            index = "0",
            paramLabel = "URL",
            description = "The new node's HTTP address. The command reads its id, name and other addresses from there.")
    private String url = "";

    @Option(names = "--name", paramLabel = "NAME", description = "The member's name (default: the node's own name).")
    private @Nullable String name;

    @Option(names = "--voter", description = "Promote the learner to a voter as soon as it has caught up.")
    private boolean voter;

    MemberAddCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        if (voter && !options.waits()) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--voter cannot be combined with --no-wait: the node must catch up first");
        }
        URI address = endpoints.address(url);
        NewNode node = NewNode.at(address, endpoints);
        try (ClusterChanges cluster = options.connect(endpoints, console)) {
            ClusterInfo before = cluster.confirmed();
            checkCluster(node, before, address);
            Optional<MemberInfo> present = before.member(node.id());
            long epoch = present.isPresent() ? before.epoch() : add(cluster, node, before);
            awaitCaughtUp(cluster, node, address);
            boolean promote = voter && present.filter(ClusterInfo::isVoter).isEmpty();
            if (promote) {
                ClusterInfo now = cluster.confirmed();
                epoch = cluster.promote(now, now.named(node.id()), null);
            }
            String role = voter ? "voter" : present.map(MemberInfo::role).orElse("learner");
            new ChangeReport(console, options.output()).member(node.id(), name(node), role, epoch);
        }
        return ExitCode.OK;
    }

    private static void checkCluster(NewNode node, ClusterInfo cluster, URI address) {
        String own = cluster.node().clusterId();
        if (!node.cluster().isEmpty() && !node.cluster().equals(own)) {
            throw new CommandFailure(
                    ExitCode.CONFLICT,
                    "the node at " + address + " belongs to another cluster, " + node.cluster() + ", not to " + own
                            + ". Check the address. Only if that cluster does not need the node, move its data aside,"
                            + " and start it with an empty data directory to add it to this one");
        }
    }

    private String name(NewNode node) {
        return name == null ? node.name() : name;
    }

    private long add(ClusterChanges cluster, NewNode node, ClusterInfo before) {
        Change change = new Change(
                ClusterCalls.addLearner(node.asCandidate(name(node))),
                now -> now.member(node.id()).isPresent());
        long epoch = cluster.make(change, before, expected.epoch());
        cluster.say(name(node) + " (" + node.id() + ") is a learner of the configuration " + epoch);
        cluster.awaitSettled(epoch);
        return epoch;
    }

    /**
     * Waits until the learner has all entries that were chosen when the wait began. It receives later entries like any other
     * member.
     */
    private void awaitCaughtUp(ClusterChanges cluster, NewNode node, URI address) {
        if (!options.waits()) {
            return;
        }
        long goal = cluster.confirmed().node().commitIndex();
        cluster.await(
                "waiting until " + name(node) + " has caught up to log index " + goal,
                () -> NewNode.at(address, endpoints).appliedIndex() >= goal);
    }
}
