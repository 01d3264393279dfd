package dev.paxoskv.node.tools.backup.archive;

import static dev.paxoskv.node.tools.backup.archive.ArchivedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.statemachine.command.Operation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the point of a revision includes, and where an earlier point is. */
class RestoredStateTest {
    @TempDir
    private Path work;

    private final ArchivedCluster cluster = ArchivedCluster.withId(1);
    private final MemoryArchiveStore store = new MemoryArchiveStore();
    private final ArchiveFiles files = new ArchiveFiles(store, new ClusterId(1));
    private final Archiving archiving = new Archiving(cluster, store);
    private final List<String> warnings = new ArrayList<>();

    @BeforeEach
    void begin() throws IOException {
        archiving.step();
        archiving.write(put("k", "good"), user("a"));
    }

    private static Operation user(String name) {
        return new Operation.AddUser(name, new byte[0]);
    }

    private List<String> usersAt(long revision) throws IOException {
        try (Replay state = Archive.open(store, Optional.empty(), warnings::add)
                .stateAt(new PointInTime.Revision(revision), cluster.clock(), work)) {
            assertThat(state.view().revision()).isEqualTo(revision);
            return List.of("a", "b", "c", "d").stream()
                    .filter(name -> state.view().auth().user(name) != null)
                    .toList();
        }
    }

    @Test
    void revisionIncludesAllUpToTheNextOneWhereverSnapshotsAre() throws IOException {
        cluster.pass(Duration.ofHours(1));
        archiving.write(user("b"));
        archiving.write(user("c"), put("k", "mistake"), user("d"));

        assertThat(usersAt(1)).isEmpty();
        assertThat(usersAt(2)).containsExactly("a", "b", "c");
        assertThat(usersAt(3)).containsExactly("a", "b", "c", "d");
        files.delete(Catalog.of(files).snapshots().get(1));
        assertThat(usersAt(2)).containsExactly("a", "b", "c");
        assertThat(warnings).isEmpty();
        assertThat(work).isEmptyDirectory();
    }

    @Test
    void warnsIfTheLogAfterTheRevisionIsUnknown() throws IOException {
        archiving.write(user("b"));
        Part.Segment last = Catalog.of(files).segments().getLast();
        store.put(files.path(last.name()), new byte[1]);
        assertThat(usersAt(2)).containsExactly("a");
        files.delete(last);
        assertThat(usersAt(2)).containsExactly("a");
        assertThat(warnings).hasSize(2).allMatch(warning -> warning.contains("after revision 2 may be missing"));
    }

    @Test
    void namesTheWindowsOfOtherArchives() throws IOException {
        ArchivedCluster restored = ArchivedCluster.withId(2);
        restored.pass(Duration.ofHours(1));
        new Archiving(restored, store).step();
        String older = "0000000000000001  from " + Times.local(ArchivedCluster.START) + " (revision 1) to "
                + Times.local(cluster.now());

        assertThatThrownBy(() -> Archiving.open(store)).hasMessageContainingAll(older, "0000000000000002  from");
        Archive newer = Archive.open(store, Optional.of(new ClusterId(2)), warnings::add);
        assertThatThrownBy(() -> newer.keysAt(new PointInTime.Ago(Duration.ofHours(1)), restored.clock(), work))
                .hasMessageContainingAll("--from-cluster", older);
    }
}
