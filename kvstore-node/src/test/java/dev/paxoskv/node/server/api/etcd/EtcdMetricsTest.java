package dev.paxoskv.node.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.server.replica.request.RequestException.Kind;
import dev.paxoskv.node.server.replica.space.SpaceStatus;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.grpc.CallOptions;
import io.grpc.stub.ClientCalls;
import io.micrometer.prometheus.PrometheusConfig;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the values that etcd's alerts and dashboard read from the client gRPC port. */
@SuppressWarnings("deprecation") // the registry of Quarkus
class EtcdMetricsTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("key");
    private static final PutRequest PUT = PutRequest.newBuilder().setKey(KEY).build();
    private static final String OF_PUT = "{grpc_type=\"unary\",grpc_service=\"etcdserverpb.KV\",grpc_method=\"Put\",";
    private static final String OF_WATCH =
            "{grpc_type=\"bidi_stream\",grpc_service=\"etcdserverpb.Watch\",grpc_method=\"Watch\",";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private LocalEtcd etcd;
    private EtcdConnection client;

    @BeforeEach
    void start() throws IOException {
        etcd = new LocalEtcd(0);
        etcd.meters.add(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT));
        client = new EtcdConnection(etcd.port);
    }

    @AfterEach
    void stop() {
        client.close();
        http.close();
        etcd.close();
    }

    private String send(String path, String method, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + etcd.port + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return http.sendAsync(request, BodyHandlers.ofString()).join().body();
    }

    /** Returns the value of each series, and fails if one occurs twice. */
    private Map<String, Double> scrape() {
        return send("/metrics", "GET", "")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .collect(Collectors.toMap(
                        line -> line.substring(0, line.lastIndexOf(' ')),
                        line -> Double.valueOf(line.substring(line.lastIndexOf(' ') + 1))));
    }

    @Test
    void reportsTheLeaderAndTheSpace() {
        assertThat(scrape())
                .containsEntry("etcd_server_has_leader", 1.0)
                .containsEntry("etcd_server_is_leader", 1.0)
                .doesNotContainKey("etcd_server_quota_backend_bytes");

        etcd.store.space(new SpaceStatus(SpaceStatus.State.OK, 1, 300, 1_000, 1, List.of()));
        etcd.store.lead(false);

        assertThat(scrape())
                .containsEntry("etcd_server_has_leader", 0.0)
                .containsEntry("etcd_server_is_leader", 0.0)
                .containsEntry("etcd_mvcc_db_total_size_in_bytes", 300.0)
                .containsEntry("etcd_mvcc_db_total_size_in_use_in_bytes", 300.0)
                .containsEntry("etcd_server_quota_backend_bytes", 1_000.0);
    }

    @Test
    void countsCallsOfGrpcAndOfTheGateway() {
        PutResponse answer = client.kv().put(PUT);
        assertThat(scrape())
                .containsEntry("etcd_network_client_grpc_received_bytes_total", (double) PUT.getSerializedSize())
                .containsEntry("etcd_network_client_grpc_sent_bytes_total", (double) answer.getSerializedSize());

        assertThat(send("/v3/kv/put", "POST", "{}")).contains("key is not provided");
        etcd.store.failWith(Kind.NOT_SERVING);
        assertThat(client.answer(PUT)).startsWith("UNAVAILABLE");
        assertThat(client.answer(RangeRequest.newBuilder().setKey(KEY).build())).startsWith("UNAVAILABLE");

        Map<String, Double> series = scrape();
        assertThat(series)
                .containsEntry("grpc_server_started_total" + OF_PUT + "}", 3.0)
                .containsEntry("grpc_server_handled_total" + OF_PUT + "grpc_code=\"OK\",}", 1.0)
                .containsEntry("grpc_server_handled_total" + OF_PUT + "grpc_code=\"InvalidArgument\",}", 1.0)
                .containsEntry("grpc_server_handled_total" + OF_PUT + "grpc_code=\"Unavailable\",}", 1.0)
                .containsEntry("grpc_server_handling_seconds_bucket" + OF_PUT + "le=\"+Inf\",}", 3.0)
                .containsEntry("etcd_server_proposals_failed_total", 1.0);
        assertThat(series.keySet())
                .filteredOn(name -> name.startsWith("grpc_server_handling_seconds"))
                .noneMatch(name -> name.contains("\"Lock\"") || name.contains("\"Authenticate\""));
    }

    /** The dashboard shows the difference between started and handled streams. */
    @Test
    void aStreamIsHandledWhenItsClientLeaves() throws Exception {
        var watch = ClientCalls.blockingBidiStreamingCall(
                client.channel(), WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
        watch.write(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
                .build());
        assertThat(watch.read()).isNotNull();
        String canceled = "grpc_server_handled_total" + OF_WATCH + "grpc_code=\"Canceled\",}";
        assertThat(scrape())
                .containsEntry("grpc_server_started_total" + OF_WATCH + "}", 1.0)
                .doesNotContainKey(canceled);

        watch.cancel("the client leaves", null);

        Await.until("the stream is counted", Duration.ofMinutes(1), () -> scrape().containsKey(canceled));
        assertThat(scrape()).containsEntry(canceled, 1.0);
    }
}
