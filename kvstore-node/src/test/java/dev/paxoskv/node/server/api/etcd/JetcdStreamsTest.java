package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.port.grpc.ClientLimits;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** jetcd opens a stream for each watcher, all on one connection, and does not cancel the stream of a closed watcher. */
@Tag("full")
@Timeout(300)
class JetcdStreamsTest {
    private static final ByteSequence KEY = ByteSequence.from("a", UTF_8);
    private static final int OPEN = 2_000;

    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

    @Test
    void closedWatchersFreeTheirStreams() throws Exception {
        ClientLimits usual = ClientLimits.ofNode();
        ClientLimits few =
                new ClientLimits(10, usual.calls(), 100, 100, 100, usual.resets(), usual.resetWindow(), usual.memory());
        try (LocalEtcd etcd = new LocalEtcd(few);
                Client client = connect(etcd)) {
            for (int i = 0; i < 3 * few.lastingCallsOfConnection(); i++) {
                watch(client).close();
            }
            assertLeasesAndLocksWork(client);
        }
    }

    @Test
    void thousandsOfWatchersLeaveRoomForLeasesAndLocks() throws Exception {
        try (LocalEtcd etcd = new LocalEtcd(0);
                Client client = connect(etcd)) {
            for (int i = 0; i < OPEN; i++) {
                var _ = watch(client);
            }
            assertLeasesAndLocksWork(client);
            client.getKVClient().put(KEY, KEY).get();
            for (int i = 0; i < OPEN; i++) {
                assertThat(heard.take()).isEqualTo("1 events");
            }
        }
    }

    private static Client connect(LocalEtcd etcd) {
        return Client.builder().endpoints("http://127.0.0.1:" + etcd.port).build();
    }

    private Watch.Watcher watch(Client client) throws InterruptedException {
        Watch.Watcher watcher = client.getWatchClient()
                .watch(
                        KEY,
                        WatchOption.builder().withCreateNotify(true).build(),
                        Watch.listener(
                                response -> heard.add(response.getEvents().size() + " events"),
                                failure -> heard.add(failure.toString())));
        assertThat(heard.take()).isEqualTo("0 events");
        return watcher;
    }

    private static void assertLeasesAndLocksWork(Client client) throws Exception {
        long lease = client.getLeaseClient().grant(600).get().getID();
        assertThat(client.getLeaseClient().keepAliveOnce(lease).get().getTTL()).isEqualTo(600);
        assertThat(client.getLockClient().lock(KEY, lease).get().getKey().toString(UTF_8))
                .startsWith("a/");
    }
}
