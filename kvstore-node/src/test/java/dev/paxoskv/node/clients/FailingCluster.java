package dev.paxoskv.node.clients;

import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.NativeExecutable;
import dev.paxoskv.node.cluster.NodePorts;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.server.service.auth.TestIssuer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Five members that require tokens, and the ways in which they fail. They have the same ports at different loopback addresses,
 * so that one name can stand for all. Only {@link #witness} is thread-safe.
 */
final class FailingCluster implements AutoCloseable {
    static final int SIZE = 5;
    private static final String ISSUER = "https://issuer.invalid";

    private final TestIssuer issuer = new TestIssuer();
    private final String token = token(Duration.ofDays(7));
    private final Path directory;
    private final Path keys;
    private final TestCluster cluster;
    private final PeerRelay relay;
    private final PaxosKvClient witness;
    private final List<Member> frozen = new ArrayList<>();
    private @Nullable TestCluster stranger;
    private boolean whole = true;
    private boolean founded;

    FailingCluster(Path directory) throws IOException {
        this.directory = directory;
        keys = Files.writeString(directory.resolve("keys.json"), issuer.keys().encode());
        cluster = create(NodePorts.atOwnHosts(SIZE), directory);
        relay = new PeerRelay(cluster.members());
        witness = connect(cluster.members().getLast());
    }

    private TestCluster create(List<NodePorts> ports, Path home) {
        TestCluster.Builder nodes = TestCluster.in(home)
                .with("PAXOSKV_OIDC_ISSUER_URL", ISSUER)
                .with("PAXOSKV_OIDC_CLIENT_ID", TestIssuer.AUDIENCE)
                .with("PAXOSKV_OIDC_KEYS", keys.toString());
        Optional.ofNullable(System.getProperty("clients.server"))
                .ifPresent(executable -> nodes.with(NativeExecutable.VARIABLE, executable));
        return nodes.build(ports);
    }

    /** Starts the cluster, or ends all its faults but a removal. Waits until all members serve. */
    void heal() {
        endStranger();
        relay.heal();
        frozen.forEach(member -> member.process().resume());
        frozen.clear();
        cluster.start();
        if (!founded) {
            founded = true;
            requireTokens(cluster.member(0));
        }
        for (Member member : cluster.members()) { // the first token and lease load many classes
            try (PaxosKvClient kv = connect(member)) {
                kv.leases().hold(Duration.ofMinutes(1)).close();
            }
        }
    }

    private static void requireTokens(Member member) {
        try (PaxosKvClient kv = PaxosKvClient.builder(member.http().url()).build()) {
            for (String user : List.of("root", "oidc:application")) {
                kv.auth().addUser(user, null);
                kv.auth().grantRole(user, "root");
            }
            kv.auth().enable();
        }
    }

    String token(Duration life) {
        return issuer.sign(new JsonObject()
                .put("iss", ISSUER)
                .put("aud", TestIssuer.AUDIENCE)
                .put("sub", "application")
                .put("exp", Instant.now().plus(life).getEpochSecond()));
    }

    String token() {
        return token;
    }

    PaxosKvClient connect(Member member) {
        return PaxosKvClient.builder(member.http().url())
                .token(() -> token)
                .retryFor(Application.PATIENCE)
                .build();
    }

    /** Returns a client of the last member alone, which shows the state of the cluster without a failover. */
    PaxosKvClient witness() {
        return witness;
    }

    List<Member> first(int count) {
        return cluster.members().subList(0, count);
    }

    String endpoints(int count) {
        return first(count).stream().map(member -> member.http().url()).collect(Collectors.joining(","));
    }

    Member leader() {
        Await.until(
                "there is a leader", Application.PATIENCE, () -> findLeader().isPresent());
        return findLeader().orElseGet(this::leader);
    }

    private Optional<Member> findLeader() {
        return Optional.ofNullable(witness.admin().cluster().leader())
                .flatMap(leader -> cluster.members().stream()
                        .filter(member -> member.name().equals(leader.name()))
                        .findAny());
    }

    void makeLeader(Member member) {
        Await.until(member.name() + " leads", Application.PATIENCE, () -> {
            try {
                witness.admin().transferLeadership(idOf(member));
                return true;
            } catch (PaxosKvException catchingUp) {
                return false;
            }
        });
    }

    private String idOf(Member member) {
        return witness.admin().members().members().stream()
                .filter(each -> each.name().equals(member.name()))
                .findAny()
                .orElseThrow()
                .memberId();
    }

    void freeze(Member member) {
        member.process().pause();
        frozen.add(member);
    }

    void cutOff(List<Member> members) {
        members.forEach(relay::cutOff);
        members.forEach(FailingCluster::awaitUnready);
    }

    void kill(Member member) {
        member.process().kill();
    }

    /** Removes a member, which keeps running. */
    void remove(Member member) {
        whole = false;
        witness.admin().remove(idOf(member), witness.admin().members().configEpoch());
        awaitUnready(member);
    }

    private static void awaitUnready(Member member) {
        Await.until(
                member.name() + " is not ready",
                Application.PATIENCE,
                () -> !member.http().isReady());
    }

    boolean hasAllMembers() {
        return whole;
    }

    /**
     * Prepares another cluster of one node, and returns an action that starts it at the HTTP address of the first member. It
     * accepts the same tokens, and has written a key up to a higher revision, so only its id gives it away.
     */
    Runnable prepareStranger(String key) throws IOException {
        NodePorts first = cluster.member(0).ports();
        NodePorts free = NodePorts.free(1).getFirst();
        Path home = Files.createTempDirectory(directory, "stranger");
        stranger = create(List.of(new NodePorts(first.host(), free.peer(), free.http(), free.grpc())), home);
        Member node = stranger.start().member(0);
        requireTokens(node);
        long ahead = witness.put("revision", "") + 200;
        try (PaxosKvClient kv = connect(node)) {
            for (long revision = 0; revision < ahead; ) {
                revision = kv.put(key, "foreign");
            }
        }
        endStranger();
        TestCluster moved = create(List.of(new NodePorts(first.host(), free.peer(), first.http(), free.grpc())), home);
        stranger = moved;
        return moved::start;
    }

    private void endStranger() {
        if (stranger != null) {
            stranger.close();
            stranger = null;
        }
    }

    @Override
    public void close() throws IOException {
        try (issuer;
                relay;
                cluster;
                witness) {
            endStranger();
        }
    }
}
