package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.chunk.DiskFileStore;
import dev.paxoskv.node.data.storage.mvstore.chunk.NewestChunk;
import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.simulation.Seeds;
import dev.paxoskv.node.simulation.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests power losses that affect the journal and the MVStore file together. Acknowledged data is kept, each fallback is
 * reported, and the directory stays readable and writable. For more images:
 * {@code -Dpaxoskv.storage.images=10000 -Dpaxoskv.storage.seed=1000}.
 */
@Tag("ci")
class PowerLossTest {
    private static final int IMAGES = Integer.getInteger("paxoskv.storage.images", Tier.size(300, 600));
    private static final long SEED = Long.getLong("paxoskv.storage.seed", 1);
    private static final int IMAGES_TO_FIND_A_FAULT = 400;

    @Test
    void keepsAcknowledgedData() {
        PowerLossCampaign campaign = new PowerLossCampaign(SafeFileStore::new, file -> false).run(SEED, IMAGES);

        assertThat(campaign.violations()).isEmpty();
        assertThat(campaign.tornCheckpoints())
                .as("images in which the newest checkpoint was torn")
                .isPositive();
        assertThat(campaign.withUnacknowledgedBatch())
                .as("images that held the batch in flight")
                .isPositive();
        assertThat(campaign.imagesAfterKill())
                .as("images after a kill and a restart")
                .isGreaterThan(campaign.images() / 10);
        assertThat(campaign.truncated()).as("images with a truncated log").isGreaterThan(campaign.images() / 4);
        assertThat(campaign.withFreedVersions())
                .as("images in which compaction had freed versions")
                .isGreaterThan(campaign.images() / 10);
        assertThat(campaign.installed())
                .as("images that held a state whose installation was not acknowledged yet")
                .isPositive()
                .isLessThan(campaign.imagesOfInstalls());
    }

    /** Also kills the process after the failed sync of a piece. */
    @Test
    void keepsAcknowledgedDataBetweenThePiecesOfACheckpoint() {
        PowerLossCampaign campaign = new PowerLossCampaign(
                        SimulatedVolume.inPiecesOf(SimulatedDisk.BLOCK_BYTES), file -> false)
                .run(SEED, IMAGES);
        assertThat(campaign.violations()).isEmpty();
        assertThat(campaign.tornCheckpoints()).isGreaterThan(campaign.images() / 10);
    }

    /** Each violation names its seed. */
    @Test
    @Tag("full")
    void keepsAcknowledgedDataWithSeedsOfToday() {
        PowerLossCampaign campaign =
                new PowerLossCampaign(SafeFileStore::new, file -> false).run(Seeds.firstNew(), IMAGES / 3);

        assertThat(campaign.violations()).isEmpty();
    }

    @Test
    void opensDirectoryAfterPowerLossDuringFormatting() {
        Random random = new Random(SEED);
        List<SimulatedDisk> images = new ArrayList<>();
        SimulatedDisk disk = new SimulatedDisk();
        disk.setHook((operation, file) -> {
            for (int i = 0; i < 5; i++) {
                images.add(disk.afterPowerLoss(random));
            }
        });
        MemberId member;
        int imagesOfFormatting;
        try (NodeStorage storage = open(disk)) {
            member = storage.member();
            imagesOfFormatting = images.size();
            storage.form(Workload.GENESIS);
            disk.setHook((operation, file) -> {});
            images.add(disk.afterPowerLoss(random));
        }
        for (int i = 0; i < images.size(); i++) {
            try (NodeStorage storage = open(images.get(i))) {
                if (i >= imagesOfFormatting) {
                    assertThat(storage.member()).isEqualTo(member);
                }
                storage.form(Workload.GENESIS);
                storage.append(Workload.batch(1));
                assertThat(Oracle.violations(storage, 1, 0)).as("image %d", i).isEmpty();
            }
        }
        try (NodeStorage formed = open(images.getLast())) {
            assertThat(formed.genesis()).contains(Workload.GENESIS);
        }
    }

    private static NodeStorage open(SimulatedDisk disk) {
        AutoCloseable noLock = () -> {};
        StorageOptions options = new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, StorageListener.NONE);
        return DataDirectory.open(disk, noLock, options, SafeFileStore::new);
    }

    @Test
    @Tag("full")
    void detectsUnsyncedJournal() {
        PowerLossCampaign campaign = new PowerLossCampaign(SafeFileStore::new, file -> file.startsWith("journal"))
                .run(SEED, IMAGES_TO_FIND_A_FAULT);

        assertThat(campaign.violations()).isNotEmpty();
    }

    @Test
    @Tag("full")
    void detectsUnsyncedStoreFile() {
        PowerLossCampaign campaign = new PowerLossCampaign(SafeFileStore::new, file -> file.equals(StoreFile.NAME))
                .run(SEED, IMAGES_TO_FIND_A_FAULT);

        assertThat(campaign.violations()).isNotEmpty();
    }

    @Test
    @Tag("full")
    void detectsUnsyncedRecordOfNewestChunk() {
        PowerLossCampaign campaign = new PowerLossCampaign(SafeFileStore::new, file -> file.equals(NewestChunk.FILE))
                .run(SEED, IMAGES_TO_FIND_A_FAULT);

        assertThat(campaign.violations()).isNotEmpty();
    }

    @Test
    @Tag("full")
    void detectsUnsyncedRenames() {
        PowerLossCampaign campaign =
                new PowerLossCampaign(SafeFileStore::new, String::isEmpty).run(SEED, IMAGES_TO_FIND_A_FAULT);

        assertThat(campaign.violations()).isNotEmpty();
    }

    /** Shows why {@link SafeFileStore} exists. */
    @Test
    @Tag("full")
    void detectsUnsafeFileStoreOfMvStore() {
        PowerLossCampaign campaign =
                new PowerLossCampaign(DiskFileStore::new, file -> false).run(SEED, IMAGES_TO_FIND_A_FAULT);

        assertThat(campaign.violations()).isNotEmpty();
    }
}
