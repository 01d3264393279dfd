package dev.paxoskv.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.api.LocalClusterAdmin;
import dev.paxoskv.node.api.LocalKeyValueService;
import dev.paxoskv.node.paxos.formation.Publication;
import dev.paxoskv.node.paxos.model.Member;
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
        new Publisher(cluster, own, advertises, 0, directory).run(true);
        return Publication.of(cluster.view().node().members().getFirst());
    }

    @Test
    void listedAddressesStayUntilTheSettingsChange() {
        listedAfterStart(HERE, false);
        listedAfterStart(HERE, false);
        assertThat(cluster.requests()).isEmpty();
        assertThat(listedAfterStart(MOVED, false))
                .isEqualTo(new Publication("node-1", "there:4000", "127.0.0.1:5001", List.of()));
        assertThat(cluster.requests()).containsExactly("1 Update");
        assertThat(listedAfterStart(HERE, false)).isEqualTo(HERE);
    }

    @Test
    void advertisedUrlsFollowTheAddressesAndTheFeatureLevel() {
        Publication own = new Publication("any name", "h:1", "h:1", List.of("https://h:1", "http://localhost:2"));
        cluster.nextIsLost();
        assertThat(listedAfterStart(own, true)).isEqualTo(own);
        listedAfterStart(own, true);
        assertThat(cluster.requests()).containsExactly("1 Update", "2 RaiseFeatures", "3 Update");
    }

    @Test
    void raisesTheLevelInAdvanceAndOnce() {
        new Publisher(cluster, HERE, false, Member.RESERVATIONS_LEVEL, directory).run(true);
        new Publisher(cluster, HERE, false, Member.RESERVATIONS_LEVEL, directory).run(true);
        assertThat(cluster.requests()).containsExactly("1 RaiseFeatures");
    }
}
