package dev.paxoskv.node.follow;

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
    void anotherPageDoesNotLookLikeAnIdleMember() {
        assertThat(List.of("404 page not found", ID, calls("KV", "Put", "1", "1"), ID + calls("KV", "Put", "NaN", "x")))
                .allMatch(page -> Traffic.parse(page).isEmpty());
    }
}
