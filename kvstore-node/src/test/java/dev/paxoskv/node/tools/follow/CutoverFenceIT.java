package dev.paxoskv.node.tools.follow;

import static dev.paxoskv.node.tools.follow.StoreClient.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real etcd loses the fence of a cut-over, with or without its data. */
@Tag("full")
class CutoverFenceIT {
    @TempDir
    Path directory;

    @Test
    void cutoverAndPromoteExitWith4IfTheFenceWasRemoved() throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, false)) {
            stores.start();
            assertThat(stores.cutOver(1, "false")).contains("stays sealed");
            stores.disarmEtcd();
            stores.etcd.write(put("after", "the fence", 0));
            assertThat(stores.expect(4, "promote")).contains("must not be promoted");
            assertThat(stores.cutOver(4, "true")).contains("must not be promoted");
            assertThat(stores.copy.acceptsWrites()).isFalse();
            assertThat(stores.expect(0, "abort")).contains("all 2 keys are equal");

            stores.cutOver(0, "true");
            stores.expect(0, "promote");
            stores.disarmEtcd();

            assertThat(stores.expect(4, "promote")).contains("etcd may have writes that this cluster lacks");
            assertThat(stores.cutOver(4, "true")).contains("etcd may have writes that this cluster lacks");
            assertThat(stores.copy.acceptsWrites()).isTrue();
        }
    }

    /** With enough new writes, the revision does not show the loss. */
    @ParameterizedTest
    @CsvSource({"1, gone back from revision 3 to 2", "3, only in this cluster"})
    void abortSaysToSaveTheCopyIfEtcdHasReturnedEmpty(int newWrites, String sign) throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, false)) {
            stores.start();
            stores.cutOver(1, "false");
            stores.etcdProcess().kill();
            Files.move(directory.resolve("etcd"), directory.resolve("lost"));
            stores.restartEtcd();
            for (int i = 0; i < newWrites; i++) {
                stores.etcd.write(put("new", "write", 0));
            }

            assertThat(stores.expect(4, "abort")).contains("aborted attempt 1", sign, "paxoskv snapshot save");

            assertThat(stores.expect(1, "status")).contains("paxoskv snapshot save");
            assertThat(stores.copy.keys()).hasSize(2);
            assertThat(stores.expect(0, "abort")).contains("no cut-over was in progress");
        }
    }
}
