package dev.paxoskv.node.tools.follow;

import static dev.paxoskv.node.tools.follow.StoreClient.bytes;
import static dev.paxoskv.node.tools.follow.StoreClient.delete;
import static dev.paxoskv.node.tools.follow.StoreClient.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.etcd.AlarmRequest;
import dev.paxoskv.etcd.AlarmType;
import dev.paxoskv.etcd.ApplyRevisionsRequest;
import dev.paxoskv.etcd.AuthGrpc;
import dev.paxoskv.etcd.AuthRoleAddRequest;
import dev.paxoskv.etcd.AuthRoleGrantPermissionRequest;
import dev.paxoskv.etcd.AuthUserAddRequest;
import dev.paxoskv.etcd.AuthUserGrantRoleRequest;
import dev.paxoskv.etcd.CopiedPut;
import dev.paxoskv.etcd.CopiedRevision;
import dev.paxoskv.etcd.FollowGrpc;
import dev.paxoskv.etcd.FollowPhase;
import dev.paxoskv.etcd.FollowReport;
import dev.paxoskv.etcd.MaintenanceGrpc;
import dev.paxoskv.etcd.Permission;
import dev.paxoskv.etcd.RequestOp;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.compare.SourceOptions;
import dev.paxoskv.node.cli.compare.Stores;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.NodeProcess;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.platform.tls.TestCertificates;
import dev.paxoskv.node.tools.etcd.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Cuts over from a real etcd. {@link CutoverSimulationTest} covers the orders of requests that a test cannot arrange here. */
@Tag("full")
class CutoverIT {
    private static final class Death extends RuntimeException {}

    @TempDir
    Path directory;

    private final StopSignal signal = new StopSignal();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "values",
                "lease",
                "version",
                "create revision",
                "mod revision",
                "only in the source",
                "only in this"
            })
    void plantedDifferenceBlocksTheCutover(String difference) throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, false)) {
            stores.start();
            stores.etcd.write(put("a", "new", 0), put("c", "new", 0));
            stores.etcd.write(put("b", "new", 0));
            stores.etcd.write(put("d", "new", 0));
            CopiedPut.Builder b = copied("b", 3, 2);
            List<CopiedPut.Builder> fourth = new ArrayList<>(List.of(copied("a", 2, 2), copied("c", 4, 1)));
            List<CopiedPut.Builder> fifth = new ArrayList<>(List.of(b));
            switch (difference) {
                case "values" -> b.setValue(bytes("now"));
                case "lease" -> b.setLease(stores.etcd.grant(3600));
                case "version" -> b.setVersion(3);
                case "create revision" -> b.setCreateRevision(5);
                case "mod revision" -> fifth.add(fourth.removeFirst());
                case "only in the source" -> fourth.removeLast();
                default -> fifth.add(copied("e", 5, 1));
            }
            plant(stores, List.of(fourth, fifth, List.of(copied("d", 6, 1))));

            assertThat(stores.cutOver(4, "true"))
                    .contains("differs from", difference)
                    .doesNotContain("fenced");

            stores.etcd.write(delete("\0", "\0"));
            assertThat(stores.cutOver(4, "true")).contains("the copy is unusable");
            assertThat(stores.copy.acceptsWrites()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"revision 4 differs", "cannot apply a revision", "version 2 in the source"})
    void followerStopsAtPlantedDifference(String message) throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, false)) {
            stores.start();
            stores.etcd.write(put("a", "new", 0));
            stores.etcd.write(put("b", "new", 0));
            stores.etcd.write(put(message.startsWith("cannot") ? "a" : "c", "new", 0));
            List<CopiedPut.Builder> wrong = List.of(copied("a", 2, 7));
            plant(stores, message.startsWith("revision") ? List.of(wrong) : List.of(wrong, List.of(copied("b", 3, 2))));

            assertThat(stores.follower.start().awaitEnd(TestCluster.PATIENCE)).isEqualTo(4);
            assertThat(stores.follower.output()).contains(message);
            assertThat(stores.cutOver(4, "true")).contains("the copy is unusable");
        }
    }

    private static CopiedPut.Builder copied(String key, long created, long version) {
        return CopiedPut.newBuilder()
                .setKey(bytes(key))
                .setValue(bytes("new"))
                .setCreateRevision(created)
                .setVersion(version);
    }

    private static void plant(FollowedEtcd stores, List<List<CopiedPut.Builder>> revisions) {
        ApplyRevisionsRequest.Builder request = ApplyRevisionsRequest.newBuilder()
                .setSourceClusterId(stores.etcd.header().getClusterId())
                .setExpectedPhase(FollowPhase.FOLLOWING)
                .setExpectedRevision(3);
        for (List<CopiedPut.Builder> puts : revisions) {
            CopiedRevision.Builder revision = request.addRevisionsBuilder();
            puts.forEach(each -> revision.addChangesBuilder().setPut(each));
        }
        stores.copy.call(FollowGrpc.getApplyMethod(), request.build());
    }

    @Test
    void mistakesAroundTheSwitchLoseNothing() throws Exception {
        Path pid = directory.resolve("pid");
        String script = "--switch=cat; echo $$ >" + pid + "; kill $PPID; exec sleep 600";
        try (FollowedEtcd stores = new FollowedEtcd(directory, false);
                NodeProcess stopped = stores.process("stopped", "cutover", "--max-pause=1m", script)) {
            stores.start();
            assertThatThrownBy(() -> cutOver(stores, TestCluster.PATIENCE, "copied", etcd -> {
                        etcd.unfence(1);
                        stores.etcd.write(put("during", "switch", 0));
                    }))
                    .hasMessageContainingAll("somebody has disarmed", "Move the clients back");
            stores.etcdProcess().kill();
            assertThat(stores.expect(1, "status")).contains("disarmed").doesNotContain("fenced at");
            assertThat(stores.expect(4, "promote", "--assume-stopped")).contains("must not be promoted");
            stores.restartEtcd();
            stores.expect(0, "abort");

            assertThatThrownBy(() -> cutOver(stores, TestCluster.PATIENCE, "fenced", _ -> signal.raise()))
                    .hasMessageContainingAll("stopped by a signal", "Attempt 2 is aborted");
            stores.etcd.write(put("after", "signal", 0));

            assertThat(stopped.start().awaitEnd(TestCluster.PATIENCE)).isEqualTo(143);
            long shell = Long.parseLong(Files.readString(pid).strip());
            Await.until(stopped::output, TestCluster.PATIENCE, () -> !runs(shell));

            stores.cutOver(0, "true");
            assertLive(stores);
        }
    }

    @Test
    void reportThatArrivesAfterTheCutoverIsNoFailure() throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, false)) {
            stores.start();
            stores.cutOver(0, "true");
            try (Store cluster = Stores.of(CommandLine.populateCommand(
                    new EndpointOptions(), stores.targetOptions().toArray(String[]::new)))) {
                Target target = new Target(cluster);

                target.report(FollowReport.newBuilder().addObstacles("late"));

                assertThat(target.status().getReport().getObstaclesList()).isEmpty();
            }
        }
    }

    @Test
    void evidenceComesBeforeTheClusterGoesLive() throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, true)) {
            stores.start();
            stores.etcd.write(IntStream.range(0, 129)
                    .mapToObj(key -> put("k" + key, "", 0))
                    .toArray(RequestOp[]::new));
            String unmoved = "--client-address=" + stores.sourceUrl();
            String noMetrics = "--source-metrics=" + stores.clientUrl();
            assertThat(stores.expect(4, "cutover", "--dry-run", unmoved.replace("127.0.0.1", "127.0.0.77")))
                    .contains("cannot use the node", "127.0.0.77");
            assertThat(stores.expect(
                            4,
                            "cutover",
                            "--dry-run",
                            unmoved,
                            "--client-cacert=" + TestCertificates.NODE.authority(),
                            "--client-cert=" + TestCertificates.USER.certificate(),
                            "--client-key=" + TestCertificates.USER.key(),
                            "--client-user=root:wrong"))
                    .contains("authentication failed");
            assertThat(stores.expect(4, "cutover", "--dry-run", noMetrics)).contains("without its metrics");
            assertThat(stores.cutOver(4, "true")).contains("129 puts", "--assume-clients-work");
            assertThat(stores.expect(1, "status")).containsPattern("obstacle: .*129 puts");
            stores.restartNodeWith("PAXOSKV_MAX_TXN_OPS", "129");
            assertThat(stores.expect(
                            0, "cutover", "--dry-run", "--max-pause=1m", unmoved, noMetrics, "--assume-no-clients"))
                    .contains("single voter");

            stores.expect(1, "cutover", "--max-pause=1m", "--switch=false", unmoved);
            assertThat(stores.expect(4, "promote", "--timeout=3s")).contains("does not answer at --client-address");
            String moved = "--client-address=" + stores.clientUrl();
            stores.etcdProcess().pause();
            assertThat(stores.expect(4, "promote", "--timeout=3s", "--assume-stopped", moved))
                    .contains("silence proves neither");
            stores.etcdProcess().resume();
            stores.etcd.call(
                    AuthGrpc.getRoleAddMethod(),
                    AuthRoleAddRequest.newBuilder().setName("late").build());
            assertThat(stores.expect(4, "promote", "--timeout=3s", moved)).contains("changed behind the fence");
            stores.expect(0, "abort");
            stores.expect(0, "cutover", "--max-pause=1m", "--switch=true", moved);

            Path snapshot = directory.resolve("last.db");
            assertThat(stores.expect(1, "complete", "--end-quorum=" + directory.resolve("etcd.db")))
                    .contains("changed nothing in etcd");
            Files.writeString(directory.resolve("last.db.part"), "of an interrupted run");
            assertThat(stores.expect(0, "complete", "--end-quorum=" + snapshot)).contains("added a voter", "completed");
            assertThat(snapshot).isNotEmptyFile();
        }
    }

    /** A process that has ended has no command, even if nobody has reaped it. */
    private static boolean runs(long pid) {
        return ProcessHandle.of(pid).flatMap(each -> each.info().command()).isPresent();
    }

    @Test
    void dryRunNeedsTheRoleRootInEtcd() throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, true)) {
            stores.start();
            var all = Permission.newBuilder().setKey(bytes("\0")).setRangeEnd(bytes("\0"));
            var role = AuthRoleAddRequest.newBuilder().setName("r");
            var grant = AuthRoleGrantPermissionRequest.newBuilder().setName("r").setPerm(all);
            var user = AuthUserAddRequest.newBuilder().setName("reader").setPassword("secret");
            var member = AuthUserGrantRoleRequest.newBuilder().setUser("reader").setRole("r");
            stores.etcd.call(AuthGrpc.getRoleAddMethod(), role.build());
            stores.etcd.call(AuthGrpc.getRoleGrantPermissionMethod(), grant.build());
            stores.etcd.call(AuthGrpc.getUserAddMethod(), user.build());
            stores.etcd.call(AuthGrpc.getUserGrantRoleMethod(), member.build());

            List<String> words = new ArrayList<>(List.of("follow", "cutover", "--dry-run"));
            words.addAll(stores.targetOptions());
            stores.sourceOptions().forEach(option -> words.add(option.replace("=root:", "=reader:")));
            assertThat(CommandLineRun.of(words.toArray(String[]::new)).errors()).contains("log in with the role root");
        }
    }

    @Test
    void deathAfterEachStepLeavesAtMostOneWritableStore() throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, true);
                NodeProcess killed = stores.process("killed", "cutover", "--max-pause=1m", "--switch=kill -9 $PPID")) {
            stores.start();
            stores.follower.start();
            for (String step : List.of("sealed", "fenced", "copied", "switched")) {
                dieAfter(stores, step);
                assertThat(stores.copy.acceptsWrites()).isFalse();
                assertThat(stores.expect(1, "status")).contains("unfinished");
                abort(stores);
                assertThat(stores.expect(4, "promote")).contains("no cut-over has fenced etcd");

                dieAfter(stores, step);
                assertThat(stores.cutOver(1, "false")).contains("exit code 1", "stays sealed");
                assertFenced(stores);
                stores.assertEqual();
                abort(stores);
            }
            assertThat(killed.start().awaitEnd(TestCluster.PATIENCE))
                    .as(killed::output)
                    .isEqualTo(137);
            stores.restartEtcd();
            stores.restartNode();
            assertFenced(stores);
            assertThat(stores.copy.acceptsWrites()).isFalse();

            stores.cutOver(0, "true");
            assertLive(stores);
        }
    }

    @Test
    void interferenceNeverLetsBothStoresAcceptWrites() throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, false)) {
            stores.start();
            assertThat(stores.cutOver(2, "./missing.sh")).contains("missing or not executable");
            assertThatThrownBy(() -> cutOver(stores, Duration.ofNanos(1), "sealed", _ -> {}))
                    .hasMessageContainingAll("--max-pause", "Attempt 1 is aborted");
            assertThatThrownBy(() -> cutOver(stores, TestCluster.PATIENCE, "fenced", etcd -> etcd.unfence(2)))
                    .hasMessageContainingAll("somebody has disarmed", "Attempt 2 is aborted");
            // this fence arrives after the abort of its attempt
            assertThatThrownBy(() -> cutOver(stores, TestCluster.PATIENCE, "sealed", _ -> stores.expect(0, "abort")))
                    .hasMessageContaining("Attempt 3 is aborted");
            stores.etcd.write(put("after", "aborts", 0));
            assertThatThrownBy(() -> cutOver(stores, TestCluster.PATIENCE, "switched", _ -> stores.expect(0, "abort")))
                    .hasMessageContaining("Move the clients back");
            assertThat(stores.expect(
                            1, "cutover", "--max-pause=1m", "--switch=tail -f /dev/null", "--switch-timeout=2s"))
                    .contains("was killed");
            stores.expect(0, "abort");

            AlarmRequest.Builder full = AlarmRequest.newBuilder().setMemberID(1).setAlarm(AlarmType.NOSPACE);
            stores.etcd.call(
                    MaintenanceGrpc.getAlarmMethod(),
                    full.setAction(AlarmRequest.AlarmAction.ACTIVATE).build());
            assertThat(stores.cutOver(4, "true")).contains("etcd has the alarm NOSPACE");
            assertThat(stores.expect(0, "abort")).contains("still has the alarm NOSPACE");
            stores.etcd.call(
                    MaintenanceGrpc.getAlarmMethod(),
                    full.setAction(AlarmRequest.AlarmAction.DEACTIVATE).build());

            cutOver(stores, TestCluster.PATIENCE, "switched", etcd -> {
                etcd.fence(5); // late requests of earlier attempts
                etcd.unfence(5);
                etcd.unfence(4);
            });
            assertLive(stores);
        }
    }

    @Test
    void raceOfAbortAndPromoteHasOneWinner() throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, false)) {
            stores.start();
            // the head start of the abort shrinks, until it loses
            for (int headStart = 200; ; headStart -= 20) {
                dieAfter(stores, "switched");
                CompletableFuture<Integer> promote = after(headStart, stores, "promote");
                CompletableFuture<Integer> abort = after(-headStart, stores, "abort");
                assertThat(List.of(promote.join(), abort.join())).containsExactlyInAnyOrder(0, 4);
                if (promote.join() == 0) {
                    break;
                }
                assertThat(stores.copy.acceptsWrites()).isFalse();
            }
            assertLive(stores);
        }
    }

    private static CompletableFuture<Integer> after(int millis, FollowedEtcd stores, String command) {
        Executor delayed = CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Thread.ofPlatform()::start);
        return CompletableFuture.supplyAsync(() -> stores.run(command).exitCode(), delayed)
                .orTimeout(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    private static void abort(FollowedEtcd stores) {
        stores.expect(0, "abort");
        stores.etcd.write(put("after", "abort", 0));
        assertThat(stores.copy.acceptsWrites()).isFalse();
        stores.awaitCopy();
    }

    private static void assertFenced(FollowedEtcd stores) {
        assertThatThrownBy(() -> stores.etcd.write(put("behind", "fence", 0))).hasMessageContaining("corrupt cluster");
    }

    private static void assertLive(FollowedEtcd stores) {
        assertThat(stores.expect(4, "abort")).contains("the cluster is live");
        stores.expect(0, "promote");
        stores.cutOver(0, "false");
        assertFenced(stores);
        stores.assertEqual();
        assertThat(stores.copy.write(put("first", "write", 0))).isEqualTo(stores.etcd.revision() + 1);
    }

    /** A signal could not hit the moment. Like a killed process, the command sends nothing afterwards. */
    private void dieAfter(FollowedEtcd stores, String step) {
        assertThatThrownBy(() -> cutOver(stores, TestCluster.PATIENCE, step, _ -> {
                    throw new Death();
                }))
                .isInstanceOf(Death.class);
    }

    /** Runs a cut-over with an action after one step. etcd gets a key and two leases just before the fence. */
    private void cutOver(FollowedEtcd stores, Duration maxPause, String step, Consumer<Source> action) {
        var endpoints = CommandLine.populateCommand(
                new EndpointOptions(), stores.targetOptions().toArray(String[]::new));
        var options = CommandLine.populateCommand(
                new SourceOptions(), stores.sourceOptions().toArray(String[]::new));
        try (Store cluster = Stores.of(endpoints);
                Store etcd = options.connect(Console.ofProcess(), TestCluster.PATIENCE);
                RestClient client = endpoints.connect()) {
            Target target = new Target(cluster);
            Source source = FirstContact.with(etcd, target);
            Consumer<String> progress = line -> {
                if (line.startsWith("sealed")) {
                    stores.etcd.grant(7200);
                    stores.etcd.write(put("last", step, stores.etcd.grant(3600)));
                }
                if (line.startsWith(step)) {
                    action.accept(source);
                }
            };
            SwitchScript script = new SwitchScript("true", TestCluster.PATIENCE);
            var settings = new Observer.Settings(
                    List.of(),
                    etcd.access(),
                    List.of(),
                    false,
                    false,
                    false,
                    false,
                    new Observer.Stop(false, Set.of(), Duration.ZERO));
            try (Observer observer = new Observer(source, target, settings, signal, progress);
                    CutoverSteps steps = new CutoverSteps(
                            new Obstacles(source, target, client),
                            observer,
                            script,
                            maxPause,
                            TestCluster.PATIENCE,
                            directory,
                            progress)) {
                new Cutover(target, source, progress).run(steps, observer);
            }
        }
    }
}
