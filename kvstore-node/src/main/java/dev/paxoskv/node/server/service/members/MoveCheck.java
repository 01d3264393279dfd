package dev.paxoskv.node.server.service.members;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.server.replica.ClusterView;
import dev.paxoskv.node.server.replica.NodeAdmin;
import dev.paxoskv.node.server.replica.NodeAdmin.NodeIdentity;
import dev.paxoskv.node.shell.ShellWord;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Rejects a new peer address that could cost the quorum. The change cuts the member off at its old address, and only a quorum
 * can take it back.
 *
 * <p>The check calls the listed addresses. What the leader has heard lately does not suffice, because it includes a member that
 * the previous change has just cut off.
 */
final class MoveCheck {

    private final NodeAdmin node;
    private final ClusterView view;

    MoveCheck(NodeAdmin node, ClusterView view) {
        this.node = node;
        this.view = view;
    }

    /** Whether an update needs the check. The only voter serves at any address. */
    static boolean isNeeded(Configuration configuration, Member present, String address) {
        return configuration.isVoter(present.id())
                && configuration.voters().size() > 1
                && !Hosts.sameAddress(present.peerAddress(), address);
    }

    /** Fails with an {@link AdminException} unless a quorum is left after the move. */
    CompletableFuture<Void> require(Member moving, String address) {
        Configuration configuration = view.configuration().orElseThrow();
        int quorum = configuration.voters().size() / 2 + 1;
        CompletableFuture<Integer> others = CompletableFuture.completedFuture(0);
        for (Member other : configuration.members()) {
            if (configuration.isVoter(other.id()) && !other.id().equals(moving.id())) {
                others = others.thenCombine(isAvailable(other), (count, available) -> available ? count + 1 : count);
            }
        }
        return others.thenCompose(count -> count >= quorum
                ? CompletableFuture.completedFuture(null)
                : answersAtBoth(moving, address).thenAccept(stays -> {
                    if (!stays) {
                        throw rejection(moving, address, count, quorum);
                    }
                }));
    }

    /** A node that is out of its cluster answers too, but has no connection. A node may be unable to call itself. */
    private CompletableFuture<Boolean> isAvailable(Member voter) {
        if (!node.isConnected(voter.id())) {
            return CompletableFuture.completedFuture(false);
        }
        boolean isHere = voter.id().equals(view.node().member())
                && Hosts.sameAddress(voter.peerAddress(), node.identity().peerAddress());
        return isHere
                ? CompletableFuture.completedFuture(true)
                : find(voter, voter.peerAddress()).thenApply(Optional::isPresent);
    }

    /** A copy of the data directory has the id of the member too, but was started with other addresses. */
    private CompletableFuture<Boolean> answersAtBoth(Member member, String address) {
        return find(member, address)
                .thenCombine(
                        find(member, member.peerAddress()), (there, here) -> there.isPresent() && there.equals(here));
    }

    private CompletableFuture<Optional<NodeIdentity>> find(Member member, String address) {
        return node.identify(address)
                .handle((found, _) -> Optional.ofNullable(found)
                        .filter(each -> each.member().equals(member.id())
                                && each.cluster().equals(view.node().genesis().map(Genesis::cluster))));
    }

    private static AdminException rejection(Member moving, String address, int others, int quorum) {
        return new AdminException(
                AdminException.Kind.QUORUM_AT_RISK,
                "the running member " + moving.name() + " does not answer at " + address
                        + ", and without it the cluster has only " + others + " of the " + quorum
                        + " voters that a quorum needs. First start the other voters at their listed addresses, or add one."
                        + " If the address is right, and the cluster may stop until the member runs there, run: paxoskv"
                        + " member update " + moving.id() + " --peer " + ShellWord.of(address) + " --force");
    }
}
