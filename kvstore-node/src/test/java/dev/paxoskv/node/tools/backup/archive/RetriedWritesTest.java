package dev.paxoskv.node.tools.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.OpenClientSession;
import dev.paxoskv.node.statemachine.command.Operation.SessionWrite;
import dev.paxoskv.node.statemachine.command.RequestId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replay skips the same retries as the cluster, also those whose first attempt is before its snapshot. */
class RetriedWritesTest {

    private static Operation write(long sequence) {
        return new SessionWrite(
                new RequestId(1, sequence, 0), sequence, null, ArchivedCluster.put("k", "v" + sequence));
    }

    @Test
    void eachWriteHasOneRevision(@TempDir Path work) throws IOException {
        ArchivedCluster cluster = ArchivedCluster.withId(1);
        cluster.write(new OpenClientSession(new GrantLease(1, 60)), write(2));
        MemoryArchiveStore store = new MemoryArchiveStore();
        Archiving archiving = new Archiving(cluster, store);
        archiving.step();
        archiving.write(write(3), write(2));
        archiving.write(write(3), write(4), write(2));

        for (long revision = 3; revision <= 4; revision++) {
            try (Replay state =
                    Archiving.open(store).stateAt(new PointInTime.Revision(revision), cluster.clock(), work)) {
                assertThat(Objects.requireNonNull(state.view().get(new byte[] {'k'}))
                                .value())
                        .asString()
                        .isEqualTo("v" + revision);
            }
        }
    }
}
