package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stops a node with SIGTERM while clients send requests only to this node. The node must complete and answer every request
 * that it accepted. A client may lose its connection between two requests, and may be unable to reconnect.
 */
@Tag("full")
class StopIT {
    /** Quarkus logs this if another member connects while the peer server stops. Clients are not affected. */
    private static final String PEER_AFTER_STOP = "[Error Occurred After Shutdown]";

    private static final int CLIENTS = 4;
    private static final long WARM = 50;

    @TempDir
    Path directory;

    @Test
    void completesAllRequestsBeforeStop() throws Exception {
        try (TestCluster cluster = TestCluster.in(directory)
                .with("PAXOSKV_REQUEST_TIMEOUT", "1m") // requests must not time out on a slow machine
                .build(3)) {
            cluster.start();
            Member leader = cluster.awaitLeader();
            stop(cluster, leader, "leader");
            cluster.start();
            Member follower = cluster.members().stream()
                    .filter(member -> !member.isLeader())
                    .findFirst()
                    .orElseThrow();
            stop(cluster, follower, "follower");
        }
    }

    private static void stop(TestCluster cluster, Member node, String what) throws Exception {
        List<Client> clients = clients(node, what);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                KeptConnection quiet = new KeptConnection(node.ports().http());
                KeptConnection slow = new KeptConnection(node.ports().http())) {
            assertThat(quiet.put(what + "/quiet", "1")).isEqualTo(201);
            slow.send(KeptConnection.head(what + "/slow", 2) + "1");
            List<Future<?>> ends = new ArrayList<>();
            clients.forEach(client -> ends.add(threads.submit(client::run)));
            Await.until(
                    "all clients are served",
                    TestCluster.PATIENCE,
                    () -> clients.stream().allMatch(client -> client.done.get() >= WARM || failed(ends)));

            node.process().terminate();
            awaitRejection(node);
            slow.send("2");
            assertThat(slow.answer()).as("a request whose body came late").isEqualTo(201);
            assertThat(slow.hasEnded()).isTrue();
            assertThat(slow.endsQuietly()).isTrue();
            assertThat(quiet.endsQuietly()).isTrue();
            for (Future<?> end : ends) {
                end.get(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS);
            }
            assertThat(node.process().awaitEnd(TestCluster.PATIENCE)).isZero();
        }
        assertThat(node.process().output()).doesNotContain("still open when the node stopped");
        assertThat(node.process().output().lines())
                .filteredOn(line -> line.contains(" ERROR ") && !line.contains(PEER_AFTER_STOP))
                .isEmpty();
        assertAllWritesAreStored(cluster, node, clients);
    }

    private static List<Client> clients(Member node, String what) {
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(new HttpWriter(node, what + "/http/" + i));
            clients.add(new GrpcWriter(node.ports(), what + "/grpc/" + i));
            clients.add(new GrpcWriter(node.ports().withGrpcOnHttp(), what + "/grpc-on-http/" + i));
        }
        return clients;
    }

    private static boolean failed(List<Future<?>> ends) {
        return ends.stream().anyMatch(Future::isDone);
    }

    private static void awaitRejection(Member node) {
        Await.until("new connections fail", TestCluster.PATIENCE, () -> {
            try (KeptConnection _ = new KeptConnection(node.ports().http())) {
                return false;
            } catch (ConnectException refused) {
                return true;
            } catch (IOException cut) {
                return false;
            }
        });
    }

    private static void assertAllWritesAreStored(TestCluster cluster, Member stopped, List<Client> clients) {
        Member other = cluster.members().stream()
                .filter(member -> !member.equals(stopped))
                .findFirst()
                .orElseThrow();
        for (Client client : clients) {
            assertThat(other.grpc().get(client.key))
                    .isInstanceOfSatisfying(
                            Answer.Done.class,
                            done -> assertThat(done.value())
                                    .isInstanceOfSatisfying(
                                            Optional.class,
                                            there -> assertThat(((Stored) there.orElseThrow()).number())
                                                    .as(client.key)
                                                    .isEqualTo(client.done.get())));
        }
        other.awaitReady();
    }

    /** Writes 1, 2, 3 and so on to its own key until the node rejects it. Each write waits for the previous response. */
    private abstract static class Client {
        final String key;
        final AtomicLong done = new AtomicLong();

        Client(String key) {
            this.key = key;
        }

        /** Returns when the node accepts no more requests. Throws an exception if an accepted request fails. */
        abstract void run();
    }

    private static final class HttpWriter extends Client {
        private final int port;

        HttpWriter(Member node, String key) {
            super(key);
            this.port = node.ports().http();
        }

        @Override
        void run() {
            try {
                while (true) {
                    writeOverOneConnection();
                }
            } catch (ConnectException refused) {
                // the node has stopped; the client sent nothing
            } catch (IOException cut) {
                throw new IllegalStateException(key + " after " + done, cut);
            }
        }

        private void writeOverOneConnection() throws IOException {
            try (KeptConnection connection = new KeptConnection(port)) {
                while (!connection.hasEnded()) {
                    int status = connection.put(key, Long.toString(done.get() + 1));
                    if (status != (done.get() == 0 ? 201 : 200)) {
                        throw new IllegalStateException(key + " after " + done + " was answered with " + status);
                    }
                    done.incrementAndGet();
                }
            }
        }
    }

    private static final class GrpcWriter extends Client {
        private final NodePorts ports;

        GrpcWriter(NodePorts ports, String key) {
            super(key);
            this.ports = ports;
        }

        @Override
        void run() {
            try (GrpcClient grpc = new GrpcClient(ports, Duration.ofMinutes(1))) {
                while (true) {
                    Answer<Long> answer = grpc.put(key, done.get() + 1);
                    switch (answer) {
                        case Answer.Done<Long> _ -> done.incrementAndGet();
                        case Answer.Rejected<Long>(String why)
                        when why.equals(GrpcClient.NOT_CONNECTED) -> {
                            return;
                        }
                        default -> throw new IllegalStateException(key + " after " + done + ": " + answer);
                    }
                }
            }
        }
    }
}
