package dev.paxoskv.node.follow;

import static dev.paxoskv.node.follow.StoreClient.delete;
import static dev.paxoskv.node.follow.StoreClient.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One ordinary move from a real etcd. {@link FollowIT} and {@link CutoverIT} add faults and mistakes. */
@Tag("ci")
class CutoverSmokeIT {
    @Test
    void copiesEachRevisionAndThenTakesOverTheWrites(@TempDir Path directory) throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, false)) {
            stores.start();
            stores.follower.start();
            long first = stores.etcd.write(put("a", "new", 0), put("lock", "owner", stores.etcd.grant(3600)));
            stores.etcd.write(delete("b", ""));
            stores.awaitCopy();
            assertThat(stores.copy.keys()).hasSize(2).isEqualTo(stores.etcd.keys());
            assertThat(stores.copy.acceptsWrites()).isFalse();
            long last = stores.etcd.write(put("c", "last", 0));

            stores.cutOver(0, "true");

            assertThatThrownBy(() -> stores.etcd.write(put("behind", "fence", 0)))
                    .hasMessageContaining("corrupt cluster");
            stores.assertEqual();
            assertThat(stores.copy.history(first, last)).hasSize(4).isEqualTo(stores.etcd.history(first, last));
            assertThat(stores.copy.write(put("first", "write", 0))).isEqualTo(last + 1);
        }
    }
}
