package dev.paxoskv.node.cli.members;

import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.ClusterCalls;
import dev.paxoskv.client.internal.http.Problem;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.client.internal.wire.Placed;
import dev.paxoskv.client.model.MemberInfo;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.PlacementReport;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.tools.members.ClusterInfo;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv member place}: changes the placement of a running member. */
@Command(
        name = "place",
        customSynopsis = {
            "paxoskv member place [OPTION...] MEMBER",
            "         (--zone=ZONE | --host=HOST | --leader-priority=N)..."
        },
        description = "Change the zone, host or leader priority of a member until it restarts.",
        footer = """
                To keep the values after a restart, also give the node --member-zone, --member-host and \
                --leader-priority.

                Examples:
                  paxoskv member place n1 --zone east --leader-priority 10
                """)
public final class MemberPlaceCommand extends ClientCommand {
    @Parameters(index = "0", paramLabel = "MEMBER", description = "The name or id of the member.")
    private String member = "";

    @Option(names = "--zone", paramLabel = "ZONE", description = "The member's zone; empty for none.")
    private @Nullable String zone;

    @Option(
            names = "--host",
            paramLabel = "HOST",
            description = "The member's machine; empty for the host of its peer address.")
    private @Nullable String host;

    @Option(
            names = "--leader-priority",
            paramLabel = "N",
            description = "0 to 1000. The healthy voter with the highest priority leads.")
    private @Nullable Long priority;

    @Mixin
    private Output output = new Output();

    MemberPlaceCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        if (zone == null && host == null && priority == null) {
            throw new CommandFailure(
                    ExitCode.USAGE, "nothing to change: give at least one of --zone, --host and --leader-priority");
        }
        try (RestClient client = endpoints.connect()) {
            Answer near = client.send(ClusterCalls.VIEW);
            ClusterInfo cluster = ClusterInfo.of(near);
            MemberInfo target = cluster.named(member);
            if (target.httpAddress().isEmpty()) {
                throw new CommandFailure(ExitCode.UNAVAILABLE, member + " has not started yet");
            }
            URI address = target.memberId().equals(cluster.node().memberId())
                    ? near.endpoint()
                    : endpoints.member(target.httpAddress());
            Received<Placed> answer = place(client, address, target.memberId());
            Placed placed = answer.value();
            String text = "%s has zone %s, host %s and leader priority %d until it restarts"
                    .formatted(
                            target.name(),
                            PlacementReport.cell(placed.zone()),
                            PlacementReport.cell(placed.host()),
                            placed.leaderPriority());
            output.print(console, List.of(text), answer::json);
        }
        return ExitCode.OK;
    }

    private Received<Placed> place(RestClient client, URI address, String id) {
        try {
            Answer answer = client.ask(address, ClusterCalls.place(new AdminWire.Place(id, zone, host, priority)));
            if (answer.status() == 404) {
                throw new CommandFailure(
                        ExitCode.ERROR, member + " runs a release without zones and priorities: upgrade it");
            }
            if (!answer.isSuccess()) {
                throw Problem.of(answer).asException(true);
            }
            return Received.of(answer, Placed.class);
        } catch (IOException failure) {
            throw new CommandFailure(
                    ExitCode.UNAVAILABLE,
                    member + " does not answer at " + address + ": " + Causes.of(failure)
                            + "; retry with its address in --endpoints");
        }
    }
}
