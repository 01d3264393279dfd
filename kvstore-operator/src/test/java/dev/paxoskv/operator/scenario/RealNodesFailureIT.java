package dev.paxoskv.operator.scenario;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests real nodes that lose their disks, and a cluster without any pods. No acknowledged write may get lost. */
@Tag("full")
class RealNodesFailureIT {

    @Test
    void losesNoWritesWithLostDisksAndPods(@TempDir Path directory) throws IOException {
        try (RealCluster cluster = new RealCluster(directory)) {
            cluster.create("");
            cluster.loseDisk();
            cluster.hibernateAndResume();
            cluster.recoverFromOneSurvivor();
            cluster.checkData();
        }
    }
}
