package dev.paxoskv.node.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.client.FencedLock;
import dev.paxoskv.client.Keys;
import dev.paxoskv.client.LockOptions;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.model.LockOwner;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.Commands;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * The applications in one row of {@link ClientFaultsIT}, and what a row can expect of them. Each has a watch, a lease and
 * a lock, and waits for a second lock. Expectations run side by side, and their failures are collected. Those of
 * {@linkplain Program#control controls} are only printed.
 */
final class Trial implements AutoCloseable {
    /** Leaves a command the time to start, and is well below one timeout for each member. */
    private static final Duration WHOLE_CALL = Application.TIMEOUT.multipliedBy(3);

    /** Longer than the silence after which a member sends a progress event. */
    private static final Duration UNTIL_PROGRESS = Duration.ofSeconds(32);

    private final FailingCluster cluster;
    private final PaxosKvClient witness;
    private final Path directory;
    private final String prefix;
    private final List<Application> applications = new ArrayList<>();
    private final Map<Application, FencedLock> awaited = new ConcurrentHashMap<>();
    private final List<String> revisions = new CopyOnWriteArrayList<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final List<Thread> checks = new ArrayList<>();
    private final List<String> failuresOfControls = new CopyOnWriteArrayList<>();
    private final List<Thread> checksOfControls = new ArrayList<>();

    Trial(FailingCluster cluster, Path directory, String prefix) {
        this.cluster = cluster;
        this.directory = directory;
        this.prefix = prefix;
        witness = cluster.witness();
    }

    String watchedKey() {
        return prefix + "/watched";
    }

    private String key(Application application, String task) {
        return prefix + "/" + application.nameOf(task);
    }

    /** Starts the applications with the first members as their endpoints. */
    void start(int members) throws IOException {
        start(cluster.endpoints(members), List.of());
    }

    /** Starts the applications with one name for all members. Only they see the file of hosts that has it. */
    void startWithOneName() throws IOException {
        assumeTrue(
                Commands.succeeds("unshare", "--map-root-user", "--mount", "true"), "skipped: needs mount namespaces");
        List<Member> members = cluster.first(FailingCluster.SIZE);
        Files.write(
                directory.resolve("hosts"),
                members.stream()
                        .map(member -> member.ports().host() + " members")
                        .toList());
        String mount = "mount --bind hosts /etc/hosts && RESOLV_MULTI=on exec \"$@\"";
        start(
                "http://members:" + members.getFirst().ports().http(),
                List.of("unshare", "--map-root-user", "--mount", "sh", "-c", mount, "-"));
    }

    private void start(String endpoints, List<String> wrapper) throws IOException {
        setToken(cluster.token());
        write();
        for (Program program : Program.all(directory)) {
            Application application = new Application(program, directory, endpoints, wrapper);
            applications.add(application);
            // Processes that start together on few cores can use up the timeout of their first calls.
            application.start("first", "running get " + watchedKey());
            application.await("first", "ended");
        }
        expect("start", this::prepare);
        assertThat(settle(TestCluster.PATIENCE))
                .as("before the fault; see %s", directory)
                .isEmpty();
        assertThat(failuresOfControls).as("before the fault; see %s", directory).isEmpty();
        cluster.makeLeader(cluster.first(2).getLast());
    }

    private void prepare(Application application) throws InterruptedException {
        String taken = key(application, "waiter");
        awaited.put(
                application,
                witness.tryLock(taken, Application.PATIENCE, new LockOptions().ttl(TestCluster.PATIENCE))
                        .orElseThrow());
        application.start("watch", "running watch " + watchedKey() + " " + revisions.getFirst());
        application.start("lock", "running lock " + key(application, "lock"));
        application.start("waiter", "running lock " + taken);
        application.start("lease", "running lease -");
        application.await("watch", "change");
        application.await("lock", "held");
        application.await("lease", "held");
        Await.until("it waits for a lock", Application.PATIENCE, () -> witness.count(Keys.prefix(taken + "/")) == 2);
    }

    void setToken(String token) throws IOException {
        Files.move(
                Files.writeString(directory.resolve("token.new"), token),
                directory.resolve("token"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    void deleteToken() throws IOException {
        Files.delete(directory.resolve("token"));
    }

    /** Changes the watched key. The read waits for the end of an election. */
    private void write() {
        var _ = witness.get(watchedKey());
        revisions.add(Long.toString(witness.put(watchedKey(), "v" + revisions.size())));
    }

    /** Expects that everything works while the fault lasts. New clients begin at the first member. */
    void expectNoHarm(String... clients) {
        write();
        String unrenewed = witness.leases().grant(Application.TTL);
        expect("waiter", application -> {
            Optional.ofNullable(awaited.get(application)).orElseThrow().close();
            application.await("waiter", "held");
        });
        for (String client : clients) {
            expectCalls(client);
        }
        settle();
        expectAllChanges();
        Await.until(
                "a lease without renewals expires",
                Application.PATIENCE,
                () -> witness.leases().find(unrenewed).isEmpty());
        expect("lease", application -> {
            assertThat(application.events("lease", "lost")).as("losses").isEmpty();
            assertThat(witness.leases().find(application.await("lease", "held")))
                    .isPresent();
        });
        for (String task : List.of("lock", "waiter")) {
            expect(task, application -> {
                assertThat(application.events(task, "lost")).as("losses").isEmpty();
                assertThat(application.events(task, "held"))
                        .containsExactly(Long.toString(owner(application, task).revision()));
            });
        }
        settle();
        expect("closing", application -> {
            application.finish(WHOLE_CALL);
            for (String task : List.of("lock", "waiter")) {
                assertThat(application.events(task, "lost"))
                        .as("notices to the owner")
                        .isNotEmpty();
                assertThat(witness.lockOwner(key(application, task))).isEmpty();
            }
        });
    }

    private LockOwner owner(Application application, String task) {
        return witness.lockOwner(key(application, task)).orElseThrow(() -> new AssertionError("it has no owner"));
    }

    private void expectCalls(String client) {
        expectCall(
                client,
                "get",
                (application, task) ->
                        assertThat(application.events(task, "")).containsExactly("value v1", "ended ok"));
        expectCall(client, "try", (application, task) -> {
            assertThat(application.events(task, "ended")).containsExactly("ok");
            assertThat(witness.lockOwner(key(application, task))).isEmpty();
        });
        expectCall(client, "put", (application, task) -> {
            String last = task;
            // A running client cannot know that the member which has just served it has failed, but it must learn that.
            if (client.equals("running") && !application.await(task, "ended").equals("ok")) {
                String outcome = application.await(task, "ended");
                assertThat(outcome).isIn("unknown", "unavailable");
                assertThat(witness.history(key(application, task)))
                        .hasSizeLessThanOrEqualTo(outcome.equals("unknown") ? 1 : 0);
                last = "next-put";
                application.start(last, "running put " + key(application, last));
            }
            assertThat(application.await(last, "ended")).isEqualTo("ok");
            assertThat(witness.history(key(application, last))).hasSize(1);
        });
    }

    /** Expects that calls give up in time, and that only a write leaves its outcome open. */
    void expectTimeouts() {
        for (String client : List.of("running", "new")) {
            for (String verb : List.of("get", "try", "put")) {
                List<String> allowed = verb.equals("put") ? List.of("unavailable", "unknown") : List.of("unavailable");
                expectCall(
                        client,
                        verb,
                        (application, task) ->
                                assertThat(application.await(task, "ended")).isIn(allowed));
            }
        }
    }

    /** Expects that the writes which were reported as not done have had no effect. */
    void expectNoRejectedWrite() {
        for (String task : List.of("running-put", "new-put")) {
            expect(task, application -> {
                if (application.events(task, "ended").contains("unavailable")) {
                    assertThat(witness.get(key(application, task))).isEmpty();
                }
            });
        }
    }

    /** Each command is a new client, so the shell has no calls of a running one. */
    private void expectCall(String client, String verb, BiConsumer<Application, String> result) {
        String task = client + "-" + verb;
        expect(task, application -> {
            if (client.equals("new") || application.program().language() != Application.Language.SHELL) {
                application.start(
                        task, client + " " + verb + " " + (verb.equals("get") ? watchedKey() : key(application, task)));
                Await.until(
                        "the call ends",
                        WHOLE_CALL,
                        () -> !application.events(task, "ended").isEmpty());
                result.accept(application, task);
            }
        });
    }

    /** Expects that the watches deliver one more change, and have then delivered each one once. */
    void expectAllChanges() {
        write();
        expect("watch", application -> {
            application.await("watch", "change " + revisions.getLast());
            assertThat(application.events("watch", "change")).isEqualTo(revisions);
        });
    }

    /** Starts readers that stay busy with their first change, while more arrive and are then compacted. */
    void outpaceReaders() {
        expect("slow", application -> {
            application.start("slow", "running slow " + watchedKey() + " " + revisions.getFirst());
            application.await("slow", "change");
        });
        settle(TestCluster.PATIENCE);
        write();
        write();
        for (int round = 0; round < 2; round++) {
            witness.put(prefix + "/other", "");
            Await.pause(UNTIL_PROGRESS.toNanos());
            write();
        }
        witness.admin().compact(witness.put(prefix + "/other", ""));
    }

    /** Expects that the busy readers get all changes. Controls show that this tells a good client from a bad one. */
    void expectReadersToCatchUp() throws IOException {
        Files.createFile(directory.resolve("resume"));
        expect("slow", application -> {
            Await.until(
                    "it has read all that it can",
                    Application.PATIENCE,
                    () -> !application.events("slow", "ended").isEmpty()
                            || application.events("slow", "change").contains(revisions.getLast()));
            assertThat(application.events("slow", "change")).isEqualTo(revisions);
        });
        settle(TestCluster.PATIENCE);
    }

    /** Expects that lost leases and locks end, although their owners never release them. */
    void expectExpiries() {
        expect(
                "expiry",
                application -> Await.until(
                        "its lease and its lock end",
                        Application.PATIENCE,
                        () -> witness.leases()
                                        .find(application.await("lease", "held"))
                                        .isEmpty()
                                && witness.lockOwner(key(application, "lock")).isEmpty()));
    }

    /** Expects that the watches end without a change of the other cluster, and that reads then follow it. */
    void expectOtherCluster() {
        expect("watch", application -> {
            assertThat(application.await("watch", "ended")).isEqualTo("compacted");
            assertThat(application.events("watch", "change")).isEqualTo(revisions);
        });
        settle();
        expectCall(
                "running",
                "get",
                (application, task) ->
                        assertThat(application.events(task, "value")).containsExactly("foreign"));
    }

    /** Expects that the owners learn of their loss, and that the waiters give up. */
    void expectLosses() {
        expect("lock", application -> application.await("lock", "lost"));
        expect("lease", application -> application.await("lease", "lost"));
        expect("waiter", application -> {
            assertThat(application.await("waiter", "ended")).isNotEqualTo("ok");
            assertThat(application.events("waiter", "held")).isEmpty();
        });
    }

    void expectNoticeBeforeNextOwner() {
        expect("next owner", application -> {
            try (FencedLock _ = witness.tryLock(key(application, "lock"), Application.PATIENCE)
                    .orElseThrow()) {
                assertThat(application.events("lock", "lost"))
                        .as("notices to the former owner")
                        .isNotEmpty();
            }
        });
    }

    /** Deletes the keys of the owners, and revokes the other leases. */
    void takeAway() {
        for (Application application : applications) {
            witness.delete(owner(application, "lock").key());
            witness.leases().revoke(application.await("lease", "held"));
            String ahead = owner(application, "waiter").lease();
            witness.list(Keys.prefix(key(application, "waiter") + "/")).stream()
                    .flatMap(entry -> Stream.ofNullable(entry.lease()))
                    .filter(lease -> !lease.equals(ahead))
                    .forEach(witness.leases()::revoke);
        }
    }

    void expectClosing() {
        settle();
        expect("closing", application -> application.finish(WHOLE_CALL));
    }

    private interface Check {
        void of(Application application) throws IOException, InterruptedException;
    }

    private void expect(String what, Check check) {
        for (Application application : applications) {
            boolean control = application.program().control();
            List<String> failed = control ? failuresOfControls : failures;
            (control ? checksOfControls : checks)
                    .add(Thread.ofPlatform()
                            .daemon()
                            .uncaughtExceptionHandler(
                                    (_, failure) -> failed.add(application.nameOf(what) + ": " + failure))
                            .start(() -> {
                                try {
                                    check.of(application);
                                } catch (IOException | InterruptedException failure) {
                                    throw new IllegalStateException(failure);
                                }
                            }));
        }
    }

    /** Waits for all expectations so far, and returns those that have failed. */
    List<String> settle() {
        return settle(Application.TIMEOUT);
    }

    /** The checks of controls may take this much longer than the others, and are then interrupted. */
    private List<String> settle(Duration grace) {
        Await.until(
                "the checks end", TestCluster.PATIENCE, () -> checks.stream().noneMatch(Thread::isAlive));
        long start = System.nanoTime();
        Await.until("the checks of the controls end", grace.plus(TestCluster.PATIENCE), () -> {
            if (System.nanoTime() - start > grace.toNanos()) {
                checksOfControls.forEach(Thread::interrupt);
            }
            return checksOfControls.stream().noneMatch(Thread::isAlive);
        });
        return List.copyOf(failures);
    }

    List<String> failuresOfControls() {
        return List.copyOf(failuresOfControls);
    }

    @Override
    public void close() {
        checks.forEach(Thread::interrupt);
        checksOfControls.forEach(Thread::interrupt);
        applications.forEach(Application::close);
    }
}
