package dev.paxoskv.node.main;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.cli.snapshot.FakeBucket;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.Commands;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.NodePorts;
import dev.paxoskv.node.cluster.NodeProcess;
import dev.paxoskv.node.cluster.PackagedProgram;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.data.kubernetes.Examples;
import dev.paxoskv.node.platform.tls.TestCertificates;
import dev.paxoskv.node.server.service.auth.TestIssuer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs every command in every output format, because a native executable shows only at run time what its build has left out.
 * A build takes long, so the test continues after a failure and reports all of them. Without the executable, most commands
 * run in this process, which keeps the test current at little cost.
 */
@Tag("full")
class EveryCommandIT {
    private static final String NEW_NODE = "--name r --peer 127.0.0.1:1 --http 127.0.0.1:2 --grpc 127.0.0.1:3";

    @TempDir
    Path directory;

    @Test
    void allCommandsWork() throws IOException {
        CommandTour tour;
        try (TestIssuer issuer = new TestIssuer(true);
                Member node = TestCluster.startTlsNode(
                        directory,
                        "n1",
                        "--oidc-issuer-url=" + issuer.url(),
                        "--oidc-ca-file=" + TestCertificates.NODE.authority(),
                        "--oidc-client-id=" + TestIssuer.AUDIENCE)) {
            tour = new CommandTour(directory, node.http().url());
            tour.readAllHelp();
            tour.run("once snapshot keygen ~/keys\nsnapshot keygen ~/keys --rotate");
            try (NodeProcess _ = startArchiver(tour)) {
                keys(tour);
                leases(tour);
                rules(tour);
                archive(tour);
            }
            compare(tour);
            tour.run("archive retire\nonce compact 3");
            tour.run("""
                    history --prefix app/ --since 2 => app/color
                    history --since 2 --by-author
                    diff --undo 2..3 --times --authors
                    erase-history app/color --yes
                    """);
            snapshots(tour);
            tools(tour, node);
            members(tour, node);
            users(tour, issuer);
            setup(tour);
            tour.report(node.process().missingParts());
        }
        offline(tour);
        etcd(tour);

        assertThat(String.join("\n", tour.failures())).isEmpty();
        // The test runs the first. The second has fixed ports, so SecureClusterIT runs it in a network of its own.
        // The others need a real etcd, so FollowIT and CutoverIT run them.
        assertThat(tour.unvisited())
                .as("commands that this test lacks")
                .containsOnly(
                        "node",
                        "local",
                        "follow restore",
                        "follow run",
                        "follow status",
                        "follow cutover",
                        "follow abort",
                        "follow complete",
                        "follow promote");
    }

    private void keys(CommandTour tour) throws IOException {
        Files.writeString(directory.resolve("txn"), """
                {"compare": [{"key": "app/color", "value": "red"}],
                 "success": [{"get": {"key": "app/color"}}, {"put": {"key": "a", "value": "b"}}, {"delete": {"key": "c"}}]}
                """);
        Files.writeString(directory.resolve("consul"), "[{\"key\": \"consul\", \"flags\": 0, \"value\": \"eA==\"}]");
        tour.run("""
                put app/color red
                put old/FORMAT value
                del old/FORMAT
                get app/color => red
                get --prefix app/ --at 2 => red
                keys --delimiter / => app/
                search red --in values => app/color
                history app/color --times => red
                watch app/color --from-revision 2 --limit 1 => red
                txn ~/txn => red
                export ~/export
                import ~/export
                import ~/consul
                export --prefix app/ ~/app.yaml
                export --prefix app/ ~/app.properties
                export --prefix app/ --format json ~/app.json
                export --prefix app/ --format directory ~/app.d
                apply ~/app.yaml --prefix copy-FORMAT/ --yes --values --no-atomic => red
                apply ~/app.properties --prefix copy-FORMAT/ --check => change
                apply ~/app.json --prefix copy-FORMAT/ --check => change
                apply ~/app.d --prefix copy-FORMAT/ --check => change
                once del --prefix copy-
                put app/color blue
                diff --prefix app/ --from 2 => app/color
                revert --prefix app/ --to 2 --yes
                get app/color => red
                """);
        for (int replicas : List.of(3, 0)) {
            Files.write(directory.resolve("deployment"), Examples.deployment(replicas));
            String revision = tour.read("put web --file ~/deployment -o raw").strip();
            String diff = "diff --prefix web --decode --from " + (Long.parseLong(revision) - 1);
            tour.check(diff, tour.execute(diff), 0, "+  replicas: " + replicas);
        }
        tour.read("del web");
        for (String value : List.of("-Dcolor=red", "-Xmx1m", "-XX:+PrintGC", "@file")) {
            tour.read("put -- option " + value);
            tour.check(value, tour.execute("get option"), 0, value);
        }
        tour.fails("get missing", 3, "");
        tour.fails("put app/color green --if-absent", 4, "");
        tour.fails("get key --no-such-option", 2, "--no-such-option");
    }

    private static void leases(CommandTour tour) {
        try (NodeProcess _ = tour.start("elect chief me", output -> output.contains("chief/"))) {
            tour.run("""
                    lease grant 1h
                    put leased value --lease ID
                    lease keep-alive ID --once
                    lease ttl ID --keys => leased
                    lease list => ID
                    holders => chief
                    holders chief
                    holders --leases => leased
                    once lease revoke ID
                    once lock job -- test -Da=b = -Da=b
                    """.replace("ID", tour.read("lease grant 1h")));
        }
    }

    private static void rules(CommandTour tour) {
        tour.run("""
                quota set app/ --max-keys 1000
                quota list => app/
                class set batch --prefix jobs/ --max-bytes-per-second 10MB
                class preset kubernetes
                class list => batch
                top --once => app/
                once quota remove app/
                once class remove batch
                """);
    }

    private static NodeProcess startArchiver(CommandTour tour) {
        String options = " ~/archive --encryption-key-file ~/keys";
        return tour.start(
                "archive run" + options + " --metrics-addr 127.0.0.1:"
                        + NodePorts.free(1).getFirst().http(),
                _ -> tour.execute("archive status" + options).exitCode() == 0);
    }

    private static void archive(CommandTour tour) {
        String archive = "~/archive --encryption-key-file ~/keys";
        Await.until("the archive has the writes", TestCluster.PATIENCE, () -> {
            CommandLineRun log = tour.execute("archive log " + archive);
            return log.exitCode() != 0
                    || log.text().contains("leased")
                    || !tour.failures().isEmpty();
        });
        tour.run("""
                archive status %1$s
                archive verify %1$s
                archive log %1$s --admin => app/color
                archive restore %1$s --data-dir ~/replayed-FORMAT %2$s
                diff --prefix option --from 2 --archive %1$s => option
                """.formatted(archive, NEW_NODE));
    }

    private void snapshots(CommandTour tour) throws IOException {
        try (FakeBucket bucket = new FakeBucket()) {
            tour.run("""
                    snapshot save ~/plain --force --result-file ~/result
                    snapshot export ~/plain --format etcd --to ~/etcd.db --force
                    snapshot status ~/etcd.db
                    snapshot get ~/etcd.db --prefix option => option
                    snapshot restore ~/etcd.db --data-dir ~/migrated-FORMAT %2$s
                    snapshot delete ~/plain
                    snapshot save %1$s --force --verify
                    snapshot status %1$s
                    snapshot get %1$s --prefix option => option
                    snapshot restore %1$s --data-dir ~/restored-FORMAT %2$s
                    """.formatted("s3://backups/one --encryption-key-file ~/keys", NEW_NODE));
            bucket.requireToken(Files.writeString(directory.resolve("token"), "token-of-pod"));
            tour.run("snapshot delete s3://backups/one");
            tour.fails("snapshot status s3://backups/one", 1, "no such file");
        }
    }

    private void compare(CommandTour tour) {
        try (Member empty = TestCluster.startTlsNode(directory, "empty")) {
            String line = "compare --source %s --source-cacert %s --source-cert %s --source-key %s"
                    .formatted(
                            empty.grpc().url(),
                            TestCertificates.NODE.authority(),
                            TestCertificates.NODE.certificate(),
                            TestCertificates.NODE.key());
            tour.run(line + " --at 1 => equal");
            tour.fails(line, 4, "revision: 1 in the source");
        }
    }

    private static void tools(CommandTour tour, Member node) {
        String bench = "bench --clients 2 --keys 10 --warmup 0 --operations 10 --endpoints ";
        tour.run(bench + node.grpc().url());
        tour.read(bench + node.grpc().url() + " --workload watch --watchers 2");
        tour.read(bench + node.grpc().url() + " --workload lease");
        tour.read(bench + node.grpc().url() + " --target etcd-json");
        tour.read(bench + node.http().url() + " --target rest");
        tour.run("""
                version
                help get => --prefix
                completion bash => paxoskv
                completion zsh => paxoskv
                completion fish => paxoskv
                complete -- snap => snapshot
                shell
                context set trial
                context use trial
                context list => trial
                once context delete trial
                """);
        byte[] script = "put city Zürich\nget city\n".getBytes(UTF_8);
        tour.check("shell", CommandLineRun.withInput(script, tour.words("shell").toArray(String[]::new)), 0, "Zürich");
    }

    private void members(CommandTour tour, Member first) {
        try (Member second = TestCluster.startTlsNode(
                directory, "n2", "--join", "--seeds=" + first.ports().peerAddress())) {
            String added = tour.read("member add " + second.http().url() + " -o json");
            tour.run("""
                    member add %s => n2
                    member promote n2 => n2
                    member update n2 --grpc localhost:%d => n2
                    member place n2 --zone east --host rack-1 => east
                    status --cluster => east
                    member list => n2
                    status --cluster => n2
                    health --cluster
                    leader transfer n2
                    leader transfer n1
                    diagnose => n2
                    member demote n2 => learner
                    member place n1 --zone west => west
                    member switchover --zone east => n2
                    member switchover --zone west => n1
                    member remove %s
                    """.formatted(
                            second.http().url(),
                            second.ports().grpc(),
                            CommandTour.json(added).path("member_id").asText()));
            tour.report(second.process().missingParts());
        }
    }

    private static void users(CommandTour tour, TestIssuer issuer) {
        String token = issuer.sign(new JsonObject()
                .put("iss", issuer.url())
                .put("aud", TestIssuer.AUDIENCE)
                .put("sub", "bob")
                .put("exp", Instant.now().getEpochSecond() + 3600));
        tour.run("""
                once user add root --no-password
                once user grant-role root root
                once role add app
                role grant-permission app readwrite --prefix app/
                role get app => app/
                role list => app
                once user add oidc:bob --no-password
                once user add alice:first
                user passwd alice:second
                once user grant-role alice app
                user get alice => app
                user list => alice
                once auth enable
                auth status
                login --user alice:second
                whoami => root
                whoami --token %s => oidc:bob
                once user revoke-role alice app
                once user delete alice
                once role revoke-permission app --prefix app/
                once role delete app
                once auth disable
                """.formatted(token));
    }

    private void setup(CommandTour tour) throws IOException {
        tour.run("""
                setup cluster ~/site-FORMAT n1=n1.example.org n2=fd00::2 => servers/n2
                setup server ~/site-json FORMAT=FORMAT.example.org => servers/
                setup renew ~/site-json => node.pem
                once setup cluster ~/site --ca-cert ~/site-json/ca.pem --ca-key ~/site-json/ca-key.pem n1=10.0.0.1
                """);
        Files.writeString(
                directory.resolve("both.pem"),
                Files.readString(TestCertificates.ROOT.authority())
                        + Files.readString(directory.resolve("site-json/ca.pem")));
        tour.run("setup user ~/site-json app-FORMAT --read app/ --cacert ~/both.pem => users/app-");
    }

    private static void offline(CommandTour tour) {
        String found = tour.read("recover --data-dir ~/n1 --dry-run -o json");
        tour.run("""
                log dump ~/n1
                recover --data-dir ~/n1 --dry-run
                readmit --data-dir ~/n1
                recover --data-dir ~/n1 --acknowledge-data-loss %s --cluster-id 00000000000000ab
                """.formatted(CommandTour.json(found).path("cluster_id").asText()));
    }

    private void etcd(CommandTour tour) throws IOException {
        NodePorts ports = NodePorts.free(1).getFirst();
        Files.writeString(
                directory.resolve("etcd.yaml"), """
                name: one
                data-dir: %1$s
                listen-client-urls: http://127.0.0.1:%2$d
                advertise-client-urls: http://127.0.0.1:%2$d
                listen-peer-urls: http://127.0.0.1:%3$d
                initial-advertise-peer-urls: http://127.0.0.1:%3$d
                initial-cluster: one=http://127.0.0.1:%3$d
                """.formatted(directory.resolve("one"), ports.grpc(), ports.peer()));
        String[] put = ("bench --clients 1 --warmup 0 --operations 1 --seconds 1 --endpoints 127.0.0.1:" + ports.grpc())
                .split(" ", -1);
        tour.start("etcd --config-file ~/etcd.yaml", _ -> CommandLineRun.of(put).exitCode() == 0)
                .close();
    }

    /** A generator that the build had initialized would give each run the same values. */
    @Test
    void twoRunsShareNoRandomValues() throws IOException {
        List<String> values = new ArrayList<>();
        for (String run : List.of("first", "second")) {
            Path home = Files.createDirectory(directory.resolve(run));
            try (Member node = TestCluster.startTlsNode(home, "n1")) {
                CommandTour tour = new CommandTour(home, node.http().url());
                values.add(tour.read("lease grant 1h"));
                tour.read("snapshot keygen ~/keys");
                values.add(Files.readAllLines(home.resolve("keys")).getLast());
                tour.read("snapshot save ~/saved");
                var restored =
                        CommandTour.json(tour.read("snapshot restore ~/saved --data-dir ~/r -o json " + NEW_NODE));
                values.add(restored.path("cluster_id").asText());
                values.add(restored.path("member_id").asText());
                var status = node.http().ask("/api/v1/admin/status");
                values.add(status.path("member_id").asText());
                assertThat(tour.failures()).isEmpty();
            }
        }
        assertThat(values).doesNotHaveDuplicates();
    }

    /** Only a terminal that JLine controls completes a word. */
    @Test
    void shellCompletesInTerminal() throws IOException, InterruptedException {
        assumeTrue(Commands.succeeds("script", "--version"), "skipped: script of util-linux is not installed");
        Path screen = directory.resolve("screen");
        ProcessBuilder builder =
                new ProcessBuilder("script", "-qec", "stty cols 80 rows 24; \"$PROGRAM\" shell", "/dev/null");
        builder.environment().put("PROGRAM", PackagedProgram.LAUNCHER.toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("XDG_CONFIG_HOME", directory.toString());
        builder.environment().put("TERM", "xterm");
        Process shell = builder.redirectErrorStream(true)
                .redirectOutput(screen.toFile())
                .start();
        try (Writer keyboard = shell.outputWriter(UTF_8)) {
            keyboard.write("vers\t\nexit\n");
            keyboard.flush();
            assertThat(shell.waitFor(TestCluster.PATIENCE)).isTrue();
        } finally {
            shell.destroyForcibly();
        }
        assertThat(screen)
                .content(UTF_8)
                .contains(
                        "paxoskv> ",
                        CommandLineRun.of("version").text().lines().findFirst().orElseThrow());
        assertThat(shell.exitValue()).isZero();
    }
}
