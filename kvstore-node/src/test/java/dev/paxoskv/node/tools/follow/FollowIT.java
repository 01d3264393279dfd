package dev.paxoskv.node.tools.follow;

import static dev.paxoskv.node.tools.follow.StoreClient.delete;
import static dev.paxoskv.node.tools.follow.StoreClient.nested;
import static dev.paxoskv.node.tools.follow.StoreClient.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import dev.paxoskv.etcd.AuthGrpc;
import dev.paxoskv.etcd.AuthRoleAddRequest;
import dev.paxoskv.etcd.AuthUserChangePasswordRequest;
import dev.paxoskv.etcd.Event;
import dev.paxoskv.etcd.FollowGrpc;
import dev.paxoskv.etcd.FollowStatusRequest;
import dev.paxoskv.etcd.RequestOp;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cluster.NodeProcess;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.main.CommandLineRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows a real etcd through everything that is hard to copy. */
@Tag("full")
class FollowIT {
    private static final long HOUR = 3600;

    private final SplittableRandom random = new SplittableRandom(Long.getLong("follow.seed", 1));

    @TempDir
    Path directory;

    @Test
    void randomHistoryStaysEqualWhileEachProcessIsKilled() throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, true);
                NodeProcess second = stores.process("second", "run")) {
            stores.start();
            stores.restartNodeWith("PAXOSKV_MAX_TXN_OPS", "1000"); // as etcd
            StoreClient etcd = stores.etcd;
            writeRandomly(etcd); // these puts name leases that end before any poll
            stores.follower.start();
            stores.awaitCopy();
            for (Runnable crash : List.<Runnable>of(stores::restartEtcd, stores::restartNode)) {
                writeRandomly(etcd);
                crash.run();
                writeRandomly(etcd);
                stores.awaitCopy();
            }
            second.start();
            second.await("it has caught up", () -> second.output().contains("caught up"));
            deleteMany(etcd);
            stores.awaitCopy();
            writeRandomly(etcd);
            assertThat(second.isAlive()).as(second::output).isTrue();
            second.kill();
            stores.follower.kill();
            stores.follower.start();
            writeRandomly(etcd);
            stores.follower.await("the lease expires", () -> !etcd.leases().containsValue(2L));

            long last = etcd.write(delete("a", ""));
            stores.awaitCopy();
            List<Event> history = etcd.history(2, last);
            stores.follower.kill();
            etcd.compact(last); // exactly where the follower resumes, at a deletion
            etcd.write(delete("b", ""));
            stores.follower.start();
            stores.awaitCopy();
            stores.follower.await(
                    "the copy has the leases of etcd",
                    () -> stores.copy.leases().equals(etcd.leases())
                            && stores.copy
                                            .call(
                                                    FollowGrpc.getStatusMethod(),
                                                    FollowStatusRequest.getDefaultInstance())
                                            .getReport()
                                            .getSourceCompactRevision()
                                    == last
                            && stores.run("status").exitCode() == 0);
            assertIterableEquals(history, stores.copy.history(2, last));
            for (Output.Format format : Output.Format.values()) {
                assertThat(stores.expect(0, "status", "--output=" + format)).contains("following", "lag", "compar");
            }

            stores.cutOver(0, "test $FOLLOW_REVISION = " + (last + 1));
            stores.assertEqual();
            assertThat(stores.copy.write(put("a", "new", 0))).isEqualTo(last + 2);
            assertThat(stores.follower.awaitEnd(TestCluster.PATIENCE))
                    .as(stores.follower::output)
                    .isZero();
        }
    }

    private void writeRandomly(StoreClient etcd) {
        long lease = etcd.grant(HOUR);
        etcd.write(put("expires", "soon", etcd.grant(2)), put("~twice", "exists", 0));
        // etcd's check for duplicate keys overlooks a range without an end
        etcd.write(delete("~", "\0"), put("~twice", "created again", lease));
        etcd.write(put("~twice", "never visible", 0), delete("~", "\0"));
        for (int i = 0; i < 100; i++) {
            String key = "k" + random.nextInt(50);
            String value = Integer.toString(i).repeat(random.nextInt(200));
            switch (random.nextInt(10)) {
                case 0 -> etcd.write(delete(key, ""));
                case 1 -> etcd.write(delete(key, key + "~"));
                case 2 -> etcd.write(put("n" + key, value, 0), nested(put(key, value, lease), delete("nk1/", "")));
                case 3 -> {
                    if (random.nextInt(4) > 0) {
                        etcd.revoke(lease);
                    }
                    lease = etcd.grant(HOUR + i);
                }
                default -> etcd.write(put(key, value, random.nextBoolean() ? lease : 0));
            }
        }
    }

    /** The keys of each of the two deletions exceed a request. */
    private static void deleteMany(StoreClient etcd) {
        long lease = etcd.grant(HOUR);
        for (int first = 10_000; first < 34_000; first += 1000) {
            etcd.write(IntStream.range(first, first + 1000)
                    .mapToObj(i -> put("many/" + i + "-".repeat(250), "", i % 2 == 0 ? lease : 0))
                    .toArray(RequestOp[]::new));
        }
        etcd.revoke(lease);
        etcd.write(delete("many/2001", "many0"), put("many/20005", "between", 0), delete("many/", "many/2"));
    }

    @Test
    void backlogLargerThanTheHeapIsCopiedAndAnOvertakenCopyIsGivenUp() throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, false)) {
            stores.start();
            for (int i = 0; i < 100; i++) {
                stores.etcd.write(put("large", i + "x".repeat(1_572_000), 0));
            }
            stores.etcd.write(put("~brief", "", 0), delete("~", "\0"));
            stores.follower.start();
            stores.awaitCopy();
            stores.assertEqual();

            stores.follower.kill();
            stores.etcd.compact(stores.etcd.write(delete("large", "")));
            assertThat(stores.expect(4, "run")).contains("etcd has compacted");
            assertThat(stores.expect(1, "status")).contains("the copy is unusable");
        }
    }

    @Test
    void anotherEtcdIsRefusedAndLeavesTheCopyUsable() throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, false);
                FollowedEtcd other = new FollowedEtcd(Files.createDirectory(directory.resolve("other")), false)) {
            stores.start();
            other.restartEtcd();
            other.etcd.write(put("b", "old", 0));
            other.etcd.write(put("a", "old", 0));
            String[] mistyped = {
                "follow",
                "cutover",
                "--switch=true",
                other.sourceOptions().getFirst(),
                stores.targetOptions().getFirst()
            };

            assertThat(CommandLineRun.of(mistyped).errors()).contains("the snapshot is of another etcd");
            stores.expect(0, "cutover", "--dry-run", "--max-pause=1m");
            assertThat(CommandLineRun.of(mistyped).errors()).contains("but the followed etcd is");
            stores.expect(0, "cutover", "--dry-run", "--max-pause=1m");
            assertThat(other.etcd.write(put("c", "", 0))).isEqualTo(4);

            stores.etcd.call(
                    AuthGrpc.getRoleAddMethod(),
                    AuthRoleAddRequest.newBuilder().setName("new").build());
            assertThat(stores.expect(0, "cutover", "--dry-run", "--max-pause=1m"))
                    .contains("copied 0 users and 1 roles");
            assertThat(stores.etcd.write(put("c", "", 0))).isEqualTo(4);
        }
    }

    @Test
    void permanentErrorsEndTheFollowerWithTheirCause() throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, true)) {
            stores.start();
            stores.follower.start();
            stores.etcd.write(put("k".repeat(64 << 10), "", 0));
            stores.awaitCopy();

            var password = AuthUserChangePasswordRequest.newBuilder().setName("root");
            stores.etcd.call(
                    AuthGrpc.getUserChangePasswordMethod(),
                    password.setPassword("other").build());
            assertThat(stores.follower.awaitEnd(TestCluster.PATIENCE)).isEqualTo(1);
            assertThat(stores.follower.output()).contains("authentication failed", "--source-user");

            stores.etcd.call(
                    AuthGrpc.getUserChangePasswordMethod(),
                    password.setPassword("secret").build());
            stores.etcd.write(put("k".repeat((64 << 10) + 1), "", 0));
            assertThat(stores.expect(4, "run"))
                    .contains("copied 1 users", "revision 5 has a key of more than 65536 bytes");
        }
    }
}
