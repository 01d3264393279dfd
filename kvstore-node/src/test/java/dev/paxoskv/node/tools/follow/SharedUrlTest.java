package dev.paxoskv.node.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.etcd.EtcdSurvey;
import dev.paxoskv.etcd.MaintenanceGrpc;
import dev.paxoskv.etcd.Member;
import dev.paxoskv.etcd.ResponseHeader;
import dev.paxoskv.etcd.StatusRequest;
import dev.paxoskv.etcd.StatusResponse;
import dev.paxoskv.node.platform.tls.ClientTls;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreAccess;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Members that advertise the same URL, as those of Bitnami's chart advertise their Service. */
class SharedUrlTest {
    private static final long CLUSTER = 7;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final List<Server> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(Server::shutdownNow);
    }

    @Test
    void findsEachMemberAtItsOwnUrl() throws IOException {
        String service = serve(1);
        String first = serve(1);
        String second = serve(2);

        assertThat(find(service, member(1, service, first), member(2, service, second)))
                .isEqualTo(Map.of(1L, first, 2L, second));
    }

    @Test
    void aMemberWithOnlyTheSharedUrlHidesNoOwnUrlOfAnother() throws IOException {
        String service = serve(2);
        String second = serve(2);

        assertThat(find(second, member(1, service), member(2, service, second))).isEqualTo(Map.of(2L, second));
    }

    @Test
    void usesTheSharedUrlOfAMemberThatHasNoOther() throws IOException {
        String localhost = serve(1);
        String second = serve(2);

        assertThat(find(second, member(1, localhost), member(2, localhost)))
                .isEqualTo(Map.of(1L, localhost, 2L, second));
    }

    private static Member member(long id, String... urls) {
        return Member.newBuilder().setID(id).addAllClientURLs(List.of(urls)).build();
    }

    /** Returns the URL at which each member is found. */
    private static Map<Long, String> find(String source, Member... listed) {
        StoreAccess access = new StoreAccess("--", () -> new ClientTls(null, null), null, null, TIMEOUT);
        try (Store store = new Store(List.of(URI.create(source)), access);
                EtcdMembers members = new EtcdMembers(new Source(store, CLUSTER, 8))) {
            EtcdSurvey survey = members.survey(List.of(listed), TIMEOUT);
            return members.find(survey, TIMEOUT).running().stream()
                    .collect(Collectors.toMap(
                            EtcdMembers.Running::id, found -> found.address().toString()));
        }
    }

    /** Returns a URL at which this member answers. */
    private String serve(long member) throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))
                .addService(new MaintenanceGrpc.MaintenanceImplBase() {
                    @Override
                    public void status(StatusRequest request, StreamObserver<StatusResponse> answer) {
                        var header = ResponseHeader.newBuilder()
                                .setClusterId(CLUSTER)
                                .setMemberId(member);
                        answer.onNext(
                                StatusResponse.newBuilder().setHeader(header).build());
                        answer.onCompleted();
                    }
                })
                .build()
                .start();
        servers.add(server);
        return "http://127.0.0.1:" + server.getPort();
    }
}
