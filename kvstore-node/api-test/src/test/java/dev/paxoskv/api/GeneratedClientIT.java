package dev.paxoskv.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.DeserializationFeature;
import dev.paxoskv.api.generated.ApiClient;
import dev.paxoskv.api.generated.ApiException;
import dev.paxoskv.api.generated.api.AdminApi;
import dev.paxoskv.api.generated.api.ClusterApi;
import dev.paxoskv.api.generated.api.KeysApi;
import dev.paxoskv.api.generated.api.LeasesApi;
import dev.paxoskv.api.generated.api.RangesApi;
import dev.paxoskv.api.generated.api.UsersApi;
import dev.paxoskv.api.generated.model.Cluster;
import dev.paxoskv.api.generated.model.Entry;
import dev.paxoskv.api.generated.model.GrantLeaseRequest;
import dev.paxoskv.api.generated.model.History;
import dev.paxoskv.api.generated.model.Lease;
import dev.paxoskv.api.generated.model.LockRequest;
import dev.paxoskv.api.generated.model.Member;
import dev.paxoskv.api.generated.model.Operation;
import dev.paxoskv.api.generated.model.OperationGet;
import dev.paxoskv.api.generated.model.OperationPut;
import dev.paxoskv.api.generated.model.Problem;
import dev.paxoskv.api.generated.model.Transaction;
import dev.paxoskv.api.generated.model.TransactionCompareInner;
import dev.paxoskv.api.generated.model.TransactionResult;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the generated client against a node. It rejects responses with fields that the OpenAPI document does not have. */
class GeneratedClientIT {

    @TempDir
    static Path directory;

    private static SingleNode node;
    private static ApiClient client;

    private KeysApi keys;
    private RangesApi ranges;
    private LeasesApi leases;

    @BeforeAll
    static void startNode() throws IOException, InterruptedException {
        node = new SingleNode(directory);
        client = new ApiClient().setBasePath(node.url());
        client.getObjectMapper().enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    }

    @BeforeEach
    void createClients() {
        keys = new KeysApi(client);
        ranges = new RangesApi(client);
        leases = new LeasesApi(client);
    }

    @AfterAll
    static void stopNode() {
        node.close();
    }

    @Test
    void keys() throws Exception {
        put("app/color", "red");
        put("app/color", "blue");

        Entry entry = keys.getKey("app/color", null, null, null, null, null);
        assertThat(entry.getValue()).isEqualTo("blue");
        assertThat(entry.getVersion()).isEqualTo("2");
        History history = keys.getHistory("app/color", null, null, null, null, null);
        assertThat(history.getItems()).hasSize(2);
        assertThat(ranges.listKeys("app/", null, null, null, null, null, null, null, null, null, null)
                        .getItems())
                .containsExactly(entry);

        keys.deleteKey("app/color", null, null, null, null, null);
        assertThatExceptionOfType(ApiException.class)
                .isThrownBy(() -> keys.getKey("app/color", null, null, null, null, null))
                .satisfies(failure -> {
                    Problem problem = client.getObjectMapper().readValue(failure.getResponseBody(), Problem.class);
                    assertThat(problem.getCode()).isEqualTo("key_not_found");
                });
    }

    @Test
    void transactions() throws Exception {
        Transaction transaction = new Transaction()
                .addCompareItem(new TransactionCompareInner().key("new").version("0"))
                .addSuccessItem(
                        new Operation().put(new OperationPut().key("new").value("1")))
                .addSuccessItem(new Operation().get(new OperationGet().key("new")));

        TransactionResult result = ranges.runTransaction(transaction, null, null);

        assertThat(result.getSucceeded()).isTrue();
        assertThat(result.getResults().get(1).getItems())
                .singleElement()
                .satisfies(entry -> assertThat(entry.getValue()).isEqualTo("1"));
    }

    @Test
    void leasesAndLocks() throws Exception {
        String id = leases.grantLease(new GrantLeaseRequest().ttl("60")).getId();
        assertThat(leases.lock("job", new LockRequest().lease(id), null).getLease())
                .isEqualTo(id);
        assertThat(leases.getLock("job").getLease()).isEqualTo(id);

        Lease lease = leases.getLease(id);

        assertThat(lease.getKeys()).hasSize(1);
        leases.renewLease(id);
        leases.revokeLease(id);
        assertThat(leases.listLeases().getLeases()).doesNotContain(id);
    }

    @Test
    void clusterAndAdministration() throws Exception {
        Cluster cluster = new ClusterApi(client).getCluster(true);
        assertThat(cluster.getRole()).isEqualTo(Cluster.RoleEnum.LEADER);
        assertThat(new ClusterApi(client).getMembers(null).getMembers())
                .extracting(Member::getMemberId)
                .containsExactly(cluster.getMemberId());
        AdminApi admin = new AdminApi(client);
        assertThat(admin.getAdminStatus().getClusterId()).isEqualTo(cluster.getClusterId());
        assertThat(admin.getHash(null, null).getMemberId()).isEqualTo(cluster.getMemberId());
        assertThat(new UsersApi(client).authStatus().getEnabled()).isFalse();
    }

    private void put(String key, String value) throws IOException, ApiException {
        File body = Files.writeString(directory.resolve("value"), value).toFile();
        keys.putKey(key, null, null, null, null, null, null, null, body);
    }
}
