package dev.paxoskv.node.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TrafficTest {
    private static final String ID = "etcd_server_id{server_id=\"8e9e\"} 1\n";

    private static String calls(String service, String method, String started, String handled) {
        String labels =
                "grpc_method=\"" + method + "\",grpc_service=\"etcdserverpb." + service + "\",grpc_type=\"any\"} ";
        return "grpc_server_handled_total{grpc_code=\"OK\"," + labels + handled + "\ngrpc_server_started_total{"
                + labels + started + "\n";
    }

    private static Traffic sample(String lines) {
        return Traffic.parse(ID + lines).orElseThrow();
    }

    @Test
    void seesOpenStreamsAndShortRenewalsButNoProbes() {
        String renewals = calls("Lease", "LeaseKeepAlive", "1.234567e+06", "1.234567e+06");
        Traffic idle = sample(renewals);

        assertThat(sample(renewals + calls("Maintenance", "Status", "9", "8")).since(idle))
                .isEmpty();
        assertThat(sample(calls("Lease", "LeaseKeepAlive", "1.234568e+06", "1.234568e+06"))
                        .since(idle))
                .containsExactly("1 new LeaseKeepAlive");
        Traffic watched = sample(calls("Watch", "Watch", "3", "1"));
        assertThat(watched.since(watched)).containsExactly("2 open Watch");
    }

    @Test
    void seesClientsOfTheV2ApiButNotTheirPastCalls() {
        String v2 = "etcd_http_received_total{method=\"PUT\"} %d\netcd_debugging_store_watchers %d\n";
        Traffic idle = sample(calls("KV", "Put", "1", "1") + v2.formatted(5, 0));
        Traffic busy = sample(calls("KV", "Put", "2", "2") + v2.formatted(7, 1));

        assertThat(idle.since(idle)).isEmpty();
        assertThat(busy.since(idle)).contains("1 new Put", "2 new PUT of the v2 API");
        assertThat(busy.ofV2().since(idle.ofV2()))
                .containsExactly("1 open watch of the v2 API", "2 new PUT of the v2 API");
        assertThat(Traffic.parse(ID + v2.formatted(5, 0))).isEmpty();
    }

    @Test
    void anotherPageDoesNotLookLikeAnIdleMember() {
        assertThat(List.of("404 page not found", ID, calls("KV", "Put", "1", "1"), ID + calls("KV", "Put", "NaN", "x")))
                .allMatch(page -> Traffic.parse(page).isEmpty());
    }
}
