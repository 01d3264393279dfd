package dev.paxoskv.node.cli.offline;

import dev.paxoskv.client.internal.tls.TlsException;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.recovery.FirstMember;
import dev.paxoskv.node.tls.ClientTls;
import dev.paxoskv.node.transport.formation.QuorumProbe;
import dev.paxoskv.node.transport.formation.QuorumProbe.Serving;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The check that a cluster does not serve, before a command discards its writes, and the options for that check. Members that
 * cannot be reached count as lost.
 */
final class QuorumCheck {
    @Option(
            names = "--tls-cert",
            paramLabel = "FILE",
            defaultValue = "${env:PAXOSKV_TLS_CERT_FILE}",
            description = "The certificate (PEM) that the node presents to its peers. The command needs it to ask"
                    + " members that use TLS whether they still serve. Default: $PAXOSKV_TLS_CERT_FILE.")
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

    /**
     * Fails if a new node would stop a cluster that serves. It stops none at an address that no member has.
     *
     * @param members the members according to the data of the new node
     * @param advice what to do instead
     */
    void beforeReplacing(Console console, FirstMember founder, List<Member> members, String advice) {
        ClusterId replaced = founder.replaces();
        if (replaced == null) {
            return;
        }
        List<String> addresses = Stream.concat(
                        Stream.of(founder.peerAddress()), members.stream().map(Member::peerAddress))
                .toList();
        for (Serving serving : ask(console, replaced, addresses)) {
            if (serving.cluster().latest().members().stream()
                    .anyMatch(each -> ListedPeer.same(each.peerAddress(), founder.peerAddress()))) {
                throw refusal(
                        serving,
                        "Replacing it would discard writes that it has acknowledged. " + advice
                                + ". To look at this data in a cluster of its own, give new addresses and --replaces"
                                + " none. To replace the cluster anyway, first stop all its members");
            }
        }
    }

    /** Fails with this advice if a member of the cluster serves at one of the addresses. */
    void requireStopped(Console console, ClusterId cluster, List<String> addresses, String advice) {
        ask(console, cluster, addresses).stream().findFirst().ifPresent(serving -> {
            throw refusal(serving, advice);
        });
    }

    private static CommandFailure refusal(Serving serving, String advice) {
        return new CommandFailure(
                ExitCode.CONFLICT,
                "cluster " + serving.cluster().genesis().cluster() + " has a quorum: its member "
                        + serving.member().name() + " at " + serving.address()
                        + " serves clients. Nothing was changed.\n"
                        + advice + ".");
    }

    private List<Serving> ask(Console console, ClusterId cluster, List<String> addresses) {
        QuorumProbe.Result result = QuorumProbe.ask(cluster, addresses, tls(console));
        if (result.serving().isEmpty() && !result.rejecting().isEmpty()) {
            console.err()
                    .println("warning: cannot check whether cluster " + cluster + " still serves, because "
                            + String.join(", ", result.rejecting())
                            + " rejected the request. Make sure that its members"
                            + " are stopped. With TLS, the check needs the node's --tls-cert, --tls-key and --tls-ca");
        }
        if (result.serving().isEmpty() && !result.silent().isEmpty()) {
            console.err()
                    .println("warning: no answer came from " + String.join(", ", result.silent())
                            + ". If these members are only paused or cut off, cluster " + cluster + " may still serve");
        }
        return result.serving();
    }

    /** The variables are meant for the node, and may name files that this user cannot read. That must not stop a recovery. */
    private @Nullable ClientTls tls(Console console) {
        try {
            return certificate == null && key == null && authorities == null
                    ? null
                    : ClientTls.read(authorities, certificate, key);
        } catch (TlsException unusable) {
            console.err().println("warning: cannot ask the members with TLS: " + unusable.getMessage());
            return null;
        }
    }
}
