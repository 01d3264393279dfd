package dev.paxoskv.node.server.api.etcd;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Requests to etcd's JSON gateway in a fixed order, for an empty store. */
final class JsonScript {
    private static final String SCRIPT = """
            kv/range {"key":"YQ=="}
            kv/put {"key":"Zm9v","value":"YmFy"}
            kv/put {"key":"Zm9v","value":"YmFy","prev_kv":true,"unknown":[1,{}]}
            kv/put {"key":"Zm9v","value":"-_8","prevKv":true}
            kv/put {"key":"","value":"YmFy"}
            kv/put {"key":"Zm9v","lease":"4711"}
            kv/put {"key":"Zm9v","ignore_value":true,"value":"YQ=="}
            kv/range {"key":"Zm9v"}
            kv/range {"key":"Zg==","range_end":"Zw==","limit":"1","sort_order":"DESCEND","sort_target":"MOD"}
            kv/range {"key":"Zg==","rangeEnd":"Zw==","limit":1,"sortOrder":2,"count_only":true}
            kv/range {"key":"Zm9v","revision":"2","keys_only":true}
            kv/range {"key":"Zm9v","revision":"99"}
            kv/txn {"compare":[{"key":"Zm9v","target":"MOD","mod_revision":"4"}],"success":[{"request_range":{"key":"Zm9v"}}]}
            kv/txn {"compare":[{"key":"Zm9v","target":"VERSION","result":"GREATER","version":"4"}],"failure":[{"requestPut":{"key":"YQ=="}}]}
            kv/txn {"compare":[{"key":"Zm9v","target":"LEASE","lease":"0"}],"success":[{"request_delete_range":{"key":"YQ=="}}]}
            kv/txn {"compare":[{"key":"Zm9v","target":"LEASE","lease":"5"}]}
            kv/txn {"success":[{"request_put":{"key":"YQ=="}},{"request_put":{"key":"YQ=="}}]}
            kv/txn {"success":[{"request_range":{"key":"Zm9v","revision":"-1"}}]}
            kv/txn {"success":[{"request_txn":{"success":[{"request_range":{"key":"Zm9v"}}]}}]}
            kv/deleterange {"key":"Zm9v","prev_kv":true}
            kv/deleterange {"key":"Zm9v"}
            kv/compaction {"revision":"3"}
            kv/compaction {"revision":"3","physical":true}
            kv/range {"key":"Zm9v","revision":"2"}
            kv/nothing {}
            lease/grant {"ID":"7","TTL":"1000"}
            lease/grant {"ID":"7","TTL":"1000"}
            lease/grant {"TTL":"9000000001"}
            kv/put {"key":"bGVhc2Vk","lease":"7"}
            lease/keepalive {"ID":"7"}
            lease/keepalive {"ID":"8"}
            lease/timetolive {"ID":"8"}
            lease/leases {}
            kv/lease/leases {}
            lease/revoke {"ID":"8"}
            kv/lease/revoke {"ID":"7"}
            kv/range {"key":"bGVhc2Vk"}
            maintenance/defragment {}
            maintenance/alarm {}
            maintenance/downgrade {"action":"VALIDATE","version":"3.5.0"}
            maintenance/downgrade {"action":"VALIDATE","version":"x"}
            maintenance/downgrade {"action":"CANCEL"}
            cluster/member/update {"ID":"7"}
            cluster/member/remove {"ID":"7"}
            cluster/member/promote {"ID":"7"}
            auth/status {}
            auth/enable {}
            auth/disable {}
            auth/authenticate {"name":"root","password":"x"}
            auth/user/list {}
            auth/role/list {}
            auth/user/get {"name":"a"}
            auth/user/delete {"name":"a"}
            auth/user/changepw {"name":"a","password":"x"}
            auth/user/grant {"user":"a","role":"b"}
            auth/user/revoke {"name":"a","role":"b"}
            auth/role/get {"role":"b"}
            auth/role/delete {"role":"b"}
            auth/role/grant {"name":"b","perm":{"key":"YQ=="}}
            auth/role/revoke {"role":"b"}
            """;

    private JsonScript() {}

    /**
     * Sends the requests. Returns each one and the status, content type and body of its answer. Omits the ids of the server
     * and the term.
     */
    static List<String> run(EtcdConnection connection) {
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return SCRIPT.lines()
                    .flatMap(request -> Stream.of(request, "  " + answer(client, connection.port(), request)))
                    .toList();
        }
    }

    /** @param request a path below {@code /v3/} and the body to post there */
    private static String answer(HttpClient client, int port, String request) {
        String[] parts = request.split(" ", 2);
        HttpResponse<String> answer = client.sendAsync(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v3/" + parts[0]))
                                .timeout(Duration.ofMinutes(2))
                                .POST(HttpRequest.BodyPublishers.ofString(parts[1]))
                                .build(),
                        BodyHandlers.ofString())
                .join();
        return answer.statusCode() + " "
                + answer.headers().firstValue("Content-Type").orElse("") + " "
                + answer.body().strip().replaceAll("\"(cluster_id|member_id|raft_term)\":\"[0-9]+\",?", "");
    }
}
