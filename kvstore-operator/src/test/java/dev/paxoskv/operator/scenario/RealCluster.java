package dev.paxoskv.operator.scenario;

import static dev.paxoskv.operator.trial.BuildVersion.VERSION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.api.v1alpha1.MemberStatus;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import io.fabric8.kubernetes.api.model.Condition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * A cluster of real node processes, started from the rendered pod templates, and a client that writes continuously. Each
 * method is a step of a test, and waits until this step is complete.
 */
final class RealCluster implements AutoCloseable {

    static final String THREE = """
        replicas: 3
        version: %s
        storage: {size: 1Gi}
        jvmOptions: [-Xmx192m, -XX:TieredStopAtLevel=1]
        config: {request-timeout: 8s}
        """.formatted(VERSION);

    private static final int ENOUGH_WRITES = 100;

    final OperatorHarness<RealNodes> world;
    final AcknowledgedWrites writes;

    /** Starts an operator. The files of the nodes are in this directory. */
    RealCluster(Path directory) {
        world = new OperatorHarness<>(
                HarnessSettings.REAL, namespace -> new RealNodes(directory, namespace + ".svc", HarnessSettings.REAL));
        world.nodes.kubernetes = world.client;
        writes = new AcknowledgedWrites(world.nodes);
    }

    void create(String more) {
        world.apply(THREE + more);
        world.until("three members", () -> world.isStable(3));
        writes.resume();
        waitForMoreWrites();
    }

    /** The URL of a ready member. Waits for one, because an election may be running. */
    String endpoint() {
        world.until("a ready member", () -> world.nodes.endpoint() != null);
        return Objects.requireNonNull(world.nodes.endpoint());
    }

    /** Also checks that clients have seen no error since the last step. */
    private void waitForMoreWrites() {
        int before = writes.count();
        world.until("writes are acknowledged", () -> writes.count() >= before + 20 || !writes.errors.isEmpty());
        assertThat(writes.errors).isEmpty();
    }

    /** Enables TLS. Clients use it as soon as a member accepts it. */
    void changeToTls() throws IOException {
        world.patch("{\"spec\":{\"tls\":{\"mode\":\"SelfManaged\"}}}");
        world.until("all connections use TLS", () -> world.has("Encrypted", "True", "Required") && world.isStable(3));
        assertThat(writes.removeMember(endpoint(), world.memberId(0)))
                .as("clients cannot administer the cluster")
                .isEqualTo(403);
        waitForMoreWrites();
    }

    /** Enables the login. Before, clients have time to read their Secret, so they see no error. */
    void requireLogin() throws IOException {
        world.patch("{\"spec\":{\"auth\":{\"enabled\":false}}}");
        world.until("the user", () -> world.has("UsersApplied", "True", "LoginDisabled") && world.isStable(3));
        assertThat(writes.readWithoutLogin(endpoint())).isEqualTo(200);
        world.patch("{\"spec\":{\"auth\":{\"enabled\":true}}}");
        world.until(
                "clients must log in", () -> world.has("UsersApplied", "True", "LoginRequired") && world.isStable(3));
        assertThat(writes.readWithoutLogin(endpoint())).isEqualTo(401);
        assertThat(writes.readWithPassword(endpoint())).isEqualTo(200);
        waitForMoreWrites();
    }

    /** Replaces the operator's user and role by those of the spec. The user keeps its name and password. */
    void listUsers() {
        world.patch("""
            {"spec":{"classes":[{"name":"writers","roles":["writer"],"maxBytesPerSecond":"1Gi"}],"auth":{
              "roles":[{"name":"writer","permissions":[{"access":"ReadWrite","prefix":"w/"}]}],
              "users":[{"name":"app","passwordSecret":"demo-app","roles":["writer"]}]}}}
            """);
        world.until(
                "the users of the spec",
                () -> world.condition("UsersApplied")
                        .map(Condition::getMessage)
                        .equals(Optional.of("clients must log in")));
        world.until("the class of the role", () -> world.has("ClassesApplied", "True", "ClassesInForce"));
        waitForMoreWrites();
    }

    void loseDisk() {
        String lost = world.memberId(1);
        world.kubelet.loseDisk(1);
        world.until(
                "a new member", () -> world.isStable(3) && !world.memberId(1).equals(lost));
        waitForMoreWrites();
    }

    /** Pauses the writes, because the user requests this downtime. */
    void hibernateAndResume() {
        pauseWrites();
        world.patch("{\"spec\":{\"hibernate\":true}}");
        world.until(
                "no pods",
                () -> world.has("Available", "False", "Hibernating")
                        && world.podUids().isEmpty());
        world.patch("{\"spec\":{\"hibernate\":false}}");
        world.until("three members", () -> world.isStable(3));
        writes.resume();
        waitForMoreWrites();
    }

    /**
     * Loses two of three members. Pauses the writes first, because writes that only the lost members have would be lost.
     */
    void recoverFromOneSurvivor() {
        pauseWrites();
        world.until("all members are caught up", world.nodes::areCaughtUp);
        world.kubelet.loseDisk(0);
        world.kubelet.loseDisk(2);
        world.until("the quorum is lost", () -> world.has("Available", "False", "QuorumLost"));
        String old = Objects.requireNonNull(status().clusterId());
        world.requestRecovery("demo-1", false);
        world.deleteOtherVolumes();
        world.until("three members of the new cluster", () -> world.isStable(3) && !old.equals(status().clusterId()));
        writes.resume();
        waitForMoreWrites();
    }

    private void pauseWrites() {
        writes.pause();
        world.until("no pending writes", writes::isIdle);
    }

    private PaxosKVClusterStatus status() {
        return world.resource().getStatus();
    }

    /** Checks that clients saw no error, and that no acknowledged write was lost. */
    void checkData() throws IOException {
        world.until("enough writes", () -> writes.count() > ENOUGH_WRITES || !writes.errors.isEmpty());
        assertThat(writes.errors).isEmpty();
        assertThat(writes.lost(endpoint())).isEmpty();
        assertThat(world.nodes.crashes).isEmpty();
        assertThat(status().members())
                .extracting(MemberStatus::version)
                .allMatch(version -> version != null && version.startsWith(VERSION));
    }

    @Override
    public void close() {
        writes.close();
        world.close();
    }
}
