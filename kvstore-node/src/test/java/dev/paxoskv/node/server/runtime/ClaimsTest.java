package dev.paxoskv.node.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.formation.PeerList;
import dev.paxoskv.node.paxos.formation.Publication;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.api.LocalClusterAdmin;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ClaimsTest {
    private static final Change.Reserve PLACE = new Change.Reserve(new MemberId(77), "h4:3000", false);

    private final LocalClusterAdmin cluster = new LocalClusterAdmin(new LocalKeyValueService());

    private static Introduction node(long directory) {
        PeerList list = new PeerList(List.of(new ListedPeer(1, ":3000", ":4000", ":5000")));
        return new Introduction(new MemberId(directory), "n4", 1, list, null, MemberId.NONE);
    }

    @Test
    void onlyTheNodeAtTheReservedAddressClaimsAndOnlyIfItAsks() {
        cluster.change(1, PLACE).join();
        Claims claims = new Claims(cluster, _ -> CompletableFuture.completedFuture(node(4)));
        claims.askedBy(node(5));
        claims.askedBy(node(4).asStranger());
        assertThat(cluster.requests()).containsExactly("1 Reserve");

        claims.askedBy(node(4));
        claims.askedBy(node(4));
        assertThat(cluster.requests()).containsExactly("1 Reserve", "2 Claim");
        Member claimed = cluster.view()
                .configuration()
                .flatMap(each -> each.ofDirectory(new MemberId(4)))
                .orElseThrow();
        assertThat(claimed.id()).isEqualTo(PLACE.id());
        assertThat(Publication.of(claimed)).isEqualTo(new Publication("n4", "h4:4000", "h4:5000", List.of()));
    }
}
