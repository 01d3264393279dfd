package dev.paxoskv.node.cli.members;

import dev.paxoskv.client.internal.http.ClusterCalls;
import dev.paxoskv.client.internal.wire.MemberWire;
import dev.paxoskv.client.model.MemberInfo;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.tools.members.ClusterChanges;
import dev.paxoskv.node.tools.members.ClusterChanges.Change;
import dev.paxoskv.node.tools.members.ClusterInfo;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code paxoskv member update}: changes the name or the addresses of a member, which keeps its data. */
@Command(
        name = "update",
        customSynopsis = {
            "paxoskv member update [OPTION...] MEMBER",
            "         (--name=NAME | --peer=HOST:PORT | --http=HOST:PORT |",
            "          --grpc=HOST:PORT)..."
        },
        description = "Change the name or the addresses of a member.",
        footer = """
                The member keeps its id and its data. The other members connect to the new addresses at once, so \
                restart the node with the new name and addresses afterwards.

                Examples:
                  paxoskv member update n4 --http node-9:4000
                """)
@SuppressWarnings("unused") // picocli sets the fields
public final class MemberUpdateCommand extends MemberChangeCommand {

    @Option(names = "--name", paramLabel = "NAME", description = "The member's new name.")
    private @Nullable String name;

    @Option(
            names = {"--peer", "--peer-addr"},
            paramLabel = "HOST:PORT",
            description = "The address for other members.")
    private @Nullable String peer;

    @Option(
            names = {"--http", "--http-addr"},
            paramLabel = "HOST:PORT",
            description = "The address for REST clients.")
    private @Nullable String http;

    @Option(
            names = {"--grpc", "--grpc-addr"},
            paramLabel = "HOST:PORT",
            description = "The address for gRPC clients.")
    private @Nullable String grpc;

    @Option(
            names = "--force",
            description = "Change the peer address even if the cluster has no quorum until the member runs there.")
    private boolean force;

    MemberUpdateCommand(Console console) {
        super(console);
    }

    @Override
    void check() {
        if (name == null && peer == null && http == null && grpc == null) {
            throw new CommandFailure(
                    ExitCode.USAGE, "nothing to change: give at least one of --name, --peer, --http and --grpc");
        }
    }

    @Override
    void change(ClusterChanges cluster, ClusterInfo before, String member, ChangeReport report) {
        MemberInfo present = before.named(member);
        MemberInfo wanted = changed(present);
        long epoch = wanted.equals(present) ? before.epoch() : update(cluster, before, wanted.memberId());
        report.member(wanted.memberId(), wanted.name(), wanted.role(), epoch);
    }

    private MemberInfo changed(MemberInfo member) {
        return new MemberInfo(
                member.memberId(),
                name == null ? member.name() : name,
                member.role(),
                peer == null ? member.peerAddress() : peer,
                http == null ? member.httpAddress() : http,
                grpc == null ? member.grpcAddress() : grpc,
                member.progress());
    }

    private long update(ClusterChanges cluster, ClusterInfo before, String id) {
        MemberWire.Update body = new MemberWire.Update(given(name), given(peer), given(http), given(grpc));
        Change change = new Change(
                ClusterCalls.update(id, body, force),
                now -> now.member(id)
                        .filter(member -> changed(member).equals(member))
                        .isPresent());
        return cluster.makeAndAwait(change, before, expectedEpoch());
    }

    /** The node keeps an empty property, which another administrator may have changed. */
    private static String given(@Nullable String value) {
        return value == null ? "" : value;
    }
}
