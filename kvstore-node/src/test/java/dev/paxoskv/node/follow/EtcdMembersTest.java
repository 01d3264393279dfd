package dev.paxoskv.node.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.etcd.EtcdSurvey;
import dev.paxoskv.etcd.SurveyedMember;
import dev.paxoskv.node.cluster.NodePorts;
import dev.paxoskv.node.etcdclient.Store;
import dev.paxoskv.node.etcdclient.StoreAccess;
import dev.paxoskv.node.tls.ClientTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What counts as the proof that a member has stopped. */
class EtcdMembersTest {
    private static List<String> doubts(String host, String... ownUrls) {
        var survey = EtcdSurvey.newBuilder()
                .setHost(host)
                .addMembers(SurveyedMember.newBuilder().setId(1).addAllOwnUrls(List.of(ownUrls)));
        StoreAccess access = new StoreAccess("--", () -> new ClientTls(null, null), null, null, Duration.ofMinutes(1));
        try (Store none = new Store(List.of(), access);
                EtcdMembers members = new EtcdMembers(new Source(none, 1, 2))) {
            assertThat(members.find(EtcdSurvey.getDefaultInstance(), access.timeout())
                            .silent())
                    .hasSize(1);
            return members.find(survey.build(), access.timeout()).silent();
        }
    }

    @Test
    void onlyARefusalAtAllItsOwnPortsIsProof() throws IOException {
        String here = EtcdMembers.thisHost();
        InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
        try (ServerSocket frozen = new ServerSocket(0, 8, loopback)) {
            String open = "http://127.0.0.1:" + frozen.getLocalPort();
            String closed = "http://127.0.0.1:" + NodePorts.free(1).getFirst().peer();

            assertThat(doubts(here, closed)).isEmpty();
            assertThat(doubts(here, closed, open)).singleElement().asString().contains("accepts connections");
            assertThat(doubts("not " + here, closed)).singleElement().asString().contains("is local to");
            assertThat(doubts(here)).hasSize(1);
        }
    }
}
