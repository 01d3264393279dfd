package dev.paxoskv.node.tools.follow;

import static dev.paxoskv.node.tools.follow.StoreClient.delete;
import static dev.paxoskv.node.tools.follow.StoreClient.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.etcd.AuthEnableRequest;
import dev.paxoskv.etcd.AuthGrpc;
import dev.paxoskv.etcd.AuthUserAddRequest;
import dev.paxoskv.etcd.AuthUserGrantRoleRequest;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.compare.Stores;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import io.grpc.Context;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What a trial costs a real etcd, and what becomes of its users. */
@Tag("ci")
class FollowTrialIT {
    @TempDir
    private Path directory;

    private final List<String> log = new ArrayList<>();

    @Test
    void etcdSendsNothingTwiceAndUsersPrecedeTheirData() throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, false)) {
            stores.start();
            try (Store etcd = connect(stores.sourceOptions());
                    Store cluster = connect(stores.targetOptions())) {
                Target target = new Target(cluster);
                Source source = FirstContact.with(etcd, target);
                try (RevisionCopy copy = new RevisionCopy(source, target, TestCluster.PATIENCE, directory, log::add)) {
                    Stage stage = target.stage();
                    Runnable round = () -> copy.catchUp(stage);
                    readsOnlyALongBacklogFromASnapshot(stores, source, round);
                    keepsItsWatchWhileTheClusterFails(stores, etcd, round);
                    copiesUsersFirst(stores, cluster, round);
                    endsAtAValueThatIsTooLarge(etcd, round);
                }
            }
        }
    }

    private void readsOnlyALongBacklogFromASnapshot(FollowedEtcd stores, Source source, Runnable round) {
        stores.etcd.write(put("a", "leased", stores.etcd.grant(3600)), delete("b", ""));
        long last = IntStream.range(0, SourceHistory.LONGEST_WATCHED)
                .boxed()
                .gather(Gatherers.mapConcurrent(64, i -> stores.etcd.write(put("k" + i % 9, "v" + i, 0))))
                .reduce(0L, Math::max);
        Path unusable = directory.resolve("etcd.db");
        try (SourceHistory history = new SourceHistory(
                source, new SourceSnapshots(source, unusable), TestCluster.PATIENCE, unusable, log::add)) {
            history.open(4, last);
            assertThat(log).isEmpty();
            history.disconnect();
            history.open(3, last);
            assertThat(log.getLast()).contains("--work-dir", "Watching the backlog instead");
            assertThat(history.next()).extracting(Revision::number).isEqualTo(3L);

            history.limitBacklog(last - 3);
            history.requireSnapshots();
            history.limitBacklog(last - 4);
            assertThatThrownBy(() -> history.limitBacklog(last - 3)).hasMessageContaining("--work-dir");
            assertThatThrownBy(() -> history.open(3, last)).hasMessageContaining("--work-dir");
            assertThat(history.isOpen()).isFalse();
        }
        try (Context.CancellableContext requests = Context.ROOT.withCancellation();
                SourceHistory history = new SourceHistory(
                        source, new SourceSnapshots(source, directory), TestCluster.PATIENCE, directory, line -> {
                            log.add(line);
                            requests.cancel(null);
                        })) {
            assertThatThrownBy(() -> requests.run(() -> history.open(3, last))).isInstanceOf(StoreFailure.class);
            assertThat(log.getLast())
                    .as("one broken download is no reason to watch")
                    .contains("reading a backlog");
            assertThat(history.isOpen()).isFalse();
        }

        finish(round);

        assertThat(calls(source.store(), "Snapshot"))
                .as("with that of the restore")
                .isEqualTo(2);
        assertThat(stores.copy.history(4, last)).isEqualTo(stores.etcd.history(4, last));
    }

    private static void keepsItsWatchWhileTheClusterFails(FollowedEtcd stores, Store etcd, Runnable round) {
        long watches = calls(etcd, "Watch");
        stores.killNode();
        // more than the window of the connection and the queue of etcd can hold
        IntStream.range(0, 250).forEach(i -> stores.etcd.write(put("large", "x".repeat(i < 8 ? 1_000_000 : i), 0)));
        assertThatThrownBy(round::run).isInstanceOf(StoreFailure.class);
        Await.until(
                () -> "etcd to send all",
                TestCluster.PATIENCE,
                () -> metric(etcd, "etcd_debugging_mvcc_slow_watcher_total", "") == 0);
        stores.restartNode();

        finish(round);

        assertThat(stores.copy.keys()).isEqualTo(stores.etcd.keys());
        assertThat(calls(etcd, "Watch")).isEqualTo(watches);
    }

    private static void copiesUsersFirst(FollowedEtcd stores, Store cluster, Runnable round) {
        stores.etcd.call(
                AuthGrpc.getUserAddMethod(),
                AuthUserAddRequest.newBuilder()
                        .setName("root")
                        .setPassword("secret")
                        .build());
        stores.etcd.call(
                AuthGrpc.getUserGrantRoleMethod(),
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser("root")
                        .setRole("root")
                        .build());
        long last = stores.etcd.write(put("a", "secret", 0));
        stores.etcd.call(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance());

        finish(round);

        assertThatThrownBy(stores.copy::keys).hasMessageContaining("user name is empty");
        assertThat(cluster.header().getRevision()).isEqualTo(last);
    }

    private static void endsAtAValueThatIsTooLarge(Store etcd, Runnable round) {
        long watches = calls(etcd, "Watch");
        long revision = etcd.call(
                        KVGrpc.getPutMethod(),
                        put("a", "x".repeat(1_800_000), 0).getRequestPut())
                .getHeader()
                .getRevision();
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> finish(round))
                    .isInstanceOf(FollowException.class)
                    .hasMessageContainingAll("revision " + revision, "max-request-bytes");
        }
        assertThat(List.of(calls(etcd, "Watch"), calls(etcd, "Snapshot"))).containsExactly(watches, 3L);
    }

    /** Repeats a round like the follower, because a store on a slow machine can time out. */
    private static void finish(Runnable round) {
        Await.until(() -> "the copy", TestCluster.PATIENCE, () -> {
            try {
                round.run();
                return true;
            } catch (StoreFailure failure) {
                if (!failure.isTransient()) {
                    throw failure;
                }
                return false;
            }
        });
    }

    private static Store connect(List<String> options) {
        return Stores.of(CommandLine.populateCommand(
                new EndpointOptions(),
                options.getFirst().replace("--source", "--endpoints"),
                "--user=root:secret",
                "--timeout=1m"));
    }

    private static long calls(Store etcd, String method) {
        return metric(etcd, "grpc_server_started_total", "grpc_method=\"" + method + "\"");
    }

    private static long metric(Store etcd, String name, String label) {
        try (InputStream in =
                etcd.members().getFirst().address().resolve("/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(name) && line.contains(label))
                    .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
