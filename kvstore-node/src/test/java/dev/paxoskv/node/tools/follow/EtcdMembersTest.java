package dev.paxoskv.node.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.etcd.EtcdSurvey;
import dev.paxoskv.etcd.SurveyedMember;
import dev.paxoskv.node.cluster.NodePorts;
import dev.paxoskv.node.platform.tls.ClientTls;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreAccess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What counts as the proof that a member has stopped. */
class EtcdMembersTest {
    private static List<EtcdMembers.Doubt> doubts(String host, String... ownUrls) {
        var survey = EtcdSurvey.newBuilder()
                .setHost(host)
                .addMembers(SurveyedMember.newBuilder().setId(1).addAllOwnUrls(List.of(ownUrls)));
        StoreAccess access = new StoreAccess("--", () -> new ClientTls(null, null), null, null, Duration.ofMinutes(1));
        try (Store none = new Store(List.of(), access);
                EtcdMembers members = new EtcdMembers(new Source(none, 1, 2))) {
            assertThat(members.find(EtcdSurvey.getDefaultInstance(), access.timeout())
                            .doubts())
                    .hasSize(1);
            return members.find(survey.build(), access.timeout()).doubts();
        }
    }

    @Test
    void aNameIsOpenIfAnyOfItsAddressesIs() throws IOException {
        List<InetAddress> hosts = List.of(InetAddress.ofLiteral("::1"), InetAddress.ofLiteral("127.0.0.1"));
        Duration timeout = Duration.ofMinutes(1);
        try (ServerSocket second = new ServerSocket(0, 8, hosts.getLast())) {
            assertThat(Port.at(hosts, second.getLocalPort(), timeout)).isEqualTo(Port.OPEN);
        }
        assertThat(Port.at(hosts.reversed(), NodePorts.free(1).getFirst().peer(), timeout))
                .isEqualTo(Port.CLOSED);
    }

    @Test
    void onlyARefusalAtAllItsOwnPortsIsProof() throws IOException {
        String here = EtcdMembers.thisHost();
        InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
        try (ServerSocket frozen = new ServerSocket(0, 8, loopback)) {
            String open = "http://127.0.0.1:" + frozen.getLocalPort();
            String closed = "http://127.0.0.1:" + NodePorts.free(1).getFirst().peer();

            assertThat(doubts(here, closed)).isEmpty();
            var proven = new Observer.Stop(false, Set.of(), Duration.ZERO);
            var assumed = new Observer.Stop(true, Set.of(), Duration.ZERO);
            var named = new Observer.Stop(false, Set.of(1L), Duration.ZERO);
            assertThat(doubts(here, closed, open))
                    .hasSize(1)
                    .noneMatch(assumed::covers)
                    .allMatch(named::covers);
            assertThat(doubts("not " + here, closed))
                    .hasSize(1)
                    .noneMatch(proven::covers)
                    .allMatch(assumed::covers);
            assertThat(doubts(here)).hasSize(1).noneMatch(proven::covers);
        }
    }
}
