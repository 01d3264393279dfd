package dev.paxoskv.node.cli.recovery;

import dev.paxoskv.client.internal.tls.TlsException;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.data.peer.QuorumProbe;
import dev.paxoskv.node.data.peer.QuorumProbe.Running;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.platform.tls.ClientTls;
import dev.paxoskv.node.shell.ShellWord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The check that the members of a cluster have stopped, before a command discards its writes, and the options for that check. A
 * member that cannot be asked counts as running, until the user says otherwise.
 */
@SuppressWarnings("unused") // picocli sets the fields
final class QuorumCheck {
    private static final String ASSUME_STOPPED = "PAXOSKV_ASSUME_STOPPED";

    @Option(
            names = "--tls-cert",
            paramLabel = "FILE",
            defaultValue = "${env:PAXOSKV_TLS_CERT_FILE}",
            description = "The certificate (PEM) that the node presents to its peers. The command needs it to ask"
                    + " members that use TLS whether they still run. Default: $PAXOSKV_TLS_CERT_FILE.")
    private @Nullable Path certificate;

    @Option(
            names = "--tls-key",
            paramLabel = "FILE",
            defaultValue = "${env:PAXOSKV_TLS_KEY_FILE}",
            description = "The private key of --tls-cert (PEM). Default: $PAXOSKV_TLS_KEY_FILE.")
    private @Nullable Path key;

    @Option(
            names = "--tls-ca",
            paramLabel = "FILE",
            defaultValue = "${env:PAXOSKV_TLS_CA_FILE}",
            description = "The CA certificates (PEM) that verify the members. Default: $PAXOSKV_TLS_CA_FILE.")
    private @Nullable Path authorities;

    @Option(
            names = "--assume-stopped",
            description = "Count unreachable members as stopped. If one of them still runs, the writes that only it"
                    + " has are lost. Default: true if $" + ASSUME_STOPPED + " is 'true'.")
    private boolean assumesStopped;

    @Option(
            names = "--stopped-member",
            paramLabel = "HOST:PORT",
            split = ",",
            description = "Count the members with these peer addresses as stopped although another program listens"
                    + " there.")
    private List<String> stoppedMembers = new ArrayList<>();

    private @Nullable String tlsProblem;

    /**
     * Fails unless all members of these clusters have stopped. One without a quorum can still have writes that the new cluster
     * would lack.
     *
     * @param ifServing what to do instead if a cluster has a quorum
     * @param otherwise says what to do instead about these members, which have no quorum
     */
    void requireStopped(
            Set<ClusterId> clusters,
            List<String> addresses,
            String ifServing,
            Function<List<Running>, String> otherwise) {
        QuorumProbe.Result result = ask(addresses);
        List<Running> members = membersOf(clusters, result);
        rejectServing(
                members,
                "Replacing it would discard writes that it has acknowledged. " + ifServing
                        + ". To look at this data in a cluster of its own, give new addresses and --replaces"
                        + " none. To replace the cluster anyway, first stop all its members");
        if (!members.isEmpty()) {
            throw refusal(
                    "the old cluster has no quorum, but these members still run, and may have newer data: "
                            + members.stream().map(QuorumCheck::name).collect(Collectors.joining(", ")),
                    otherwise.apply(members));
        }
        requireAnswers(result);
    }

    /** Fails with this advice if a member of the cluster serves at one of the addresses, and also if one may. */
    void requireNoQuorum(ClusterId cluster, List<String> addresses, String advice) {
        QuorumProbe.Result result = ask(addresses);
        rejectServing(membersOf(Set.of(cluster), result), advice);
        requireAnswers(result);
    }

    private static List<Running> membersOf(Set<ClusterId> clusters, QuorumProbe.Result result) {
        return result.running().stream()
                .filter(each -> clusters.contains(each.cluster().genesis().cluster()))
                .toList();
    }

    private static void rejectServing(List<Running> members, String advice) {
        for (Running each : members) {
            if (each.member().serves()) {
                throw refusal(
                        "cluster " + each.cluster().genesis().cluster() + " has a quorum: its member " + name(each)
                                + " serves clients",
                        advice);
            }
        }
    }

    /** Something that listens is likely a member, so the option for lost machines does not cover it. */
    private void requireAnswers(QuorumProbe.Result result) {
        List<String> rejecting = result.rejecting().stream()
                .filter(address -> stoppedMembers.stream().noneMatch(named -> ListedPeer.same(named, address)))
                .toList();
        if (!rejecting.isEmpty()) {
            throw refusal(
                    "cannot check whether the old members have stopped: something listens at "
                            + String.join(", ", rejecting) + ", and has rejected the request"
                            + (tlsProblem == null ? "" : ". The TLS files are unusable: " + tlsProblem),
                    "If the members use TLS, give the node's --tls-cert, --tls-key and --tls-ca. Only if another"
                            + " program listens there, add --stopped-member "
                            + ShellWord.of(String.join(",", rejecting)));
        }
        if (assumesStopped || Boolean.parseBoolean(System.getenv(ASSUME_STOPPED))) {
            return;
        }
        if (!result.unusable().isEmpty()) {
            throw refusal(
                    "cannot check whether the old members have stopped: no connection can be opened to the invalid"
                            + " address " + String.join(", ", result.unusable()),
                    "If you know that these members are lost or stopped, add --assume-stopped");
        }
        if (!result.silent().isEmpty()) {
            throw refusal(
                    "cannot check whether the old members have stopped: no answer came from "
                            + String.join(", ", result.silent()),
                    "A member that is only paused or cut off may have newer data, and may still serve. If you know"
                            + " that these members are lost or stopped, add --assume-stopped");
        }
    }

    private static String name(Running each) {
        return each.member().name() + " at " + each.address();
    }

    private static CommandFailure refusal(String finding, String advice) {
        return new CommandFailure(ExitCode.CONFLICT, finding + ". Nothing was changed.\n" + advice + ".");
    }

    /** The variables are meant for the node, and may name files that this user cannot read. That matters only if a port rejects. */
    private QuorumProbe.Result ask(List<String> addresses) {
        ClientTls tls = null;
        try {
            if (certificate != null || key != null || authorities != null) {
                tls = ClientTls.read(authorities, certificate, key);
            }
        } catch (TlsException unusable) {
            tlsProblem = unusable.getMessage();
        }
        return QuorumProbe.ask(addresses, tls);
    }
}
