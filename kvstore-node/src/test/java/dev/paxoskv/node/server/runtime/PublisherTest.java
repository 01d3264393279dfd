package dev.paxoskv.node.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.formation.Publication;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.server.api.LocalClusterAdmin;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PublisherTest {
    private static final Publication HERE = new Publication("node-1", "here:4000", "here:5000", List.of());
    private static final Publication MOVED = new Publication("node-1", "there:4000", ":5001", List.of());

    private final LocalClusterAdmin cluster = new LocalClusterAdmin(new LocalKeyValueService());

    @TempDir
    Path directory;

    private Publication listedAfterStart(Publication own, boolean advertises) {
        new Publisher(cluster, own, advertises, directory).run(true);
        return Publication.of(cluster.view().node().members().getFirst());
    }

    @Test
    void listedAddressesStayUntilTheSettingsChange() {
        listedAfterStart(HERE, false);
        listedAfterStart(HERE, false);
        assertThat(cluster.requests()).containsExactly("1 RaiseFeatures");
        assertThat(listedAfterStart(MOVED, false))
                .isEqualTo(new Publication("node-1", "there:4000", "127.0.0.1:5001", List.of()));
        assertThat(cluster.requests()).containsExactly("1 RaiseFeatures", "2 Update");
        assertThat(listedAfterStart(HERE, false)).isEqualTo(HERE);
    }

    @Test
    void publishesAdvertisedUrlsOnce() {
        Publication own = new Publication("any name", "h:1", "h:1", List.of("https://h:1", "http://localhost:2"));
        listedAfterStart(HERE, false);
        cluster.nextIsLost();
        assertThat(listedAfterStart(own, true)).isEqualTo(own);
        listedAfterStart(own, true);
        assertThat(cluster.requests()).containsExactly("1 RaiseFeatures", "2 Update");
    }

    @Test
    void asksForTheNewestLevelOnce() {
        new Publisher(cluster, HERE, false, directory).run(true);
        new Publisher(cluster, HERE, false, directory).run(true);
        assertThat(cluster.requests()).containsExactly("1 RaiseFeatures");
        assertThat(cluster.view().featureLevel()).isEqualTo(Envelope.PROTOCOL_VERSION);
    }
}
