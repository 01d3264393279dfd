package dev.paxoskv.node.faults;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.HttpNode;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.NativeExecutable;
import dev.paxoskv.node.cluster.Program;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.platform.tls.TestCertificates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives the members of a {@link TestCluster} their own disks and networks where possible, and replaces members. Only
 * {@link #members} and {@link #member} are thread-safe.
 */
final class FaultCluster implements AutoCloseable {
    static final int SIZE = Integer.getInteger("faults.members", 3);

    /** The launcher of the last release for the second node; empty for none. */
    private static final String OLD = System.getProperty("faults.old", "");

    /** Whether members and clients use TLS. */
    static final boolean TLS = Boolean.getBoolean("faults.tls");

    /** The maximum number of running nodes. */
    static final int NODES = SIZE + 1;

    static final Duration PATIENCE = TestCluster.PATIENCE;

    /** Short, so that clients do not wait long for a node without a leader. */
    private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(3);

    private final Path directory;
    private final NodeNetwork network;
    private final boolean hasDisks;
    private final Map<Integer, NodeDisk> disks = new ConcurrentHashMap<>();
    private final TestCluster cluster;
    private final List<Member> members;

    /** In a mixed cluster, every second node runs on the JVM, so any three nodes have both builds. */
    FaultCluster(Path directory, NodeNetwork network, boolean hasDisks, boolean mixed) {
        this.directory = directory;
        this.network = network;
        this.hasDisks = hasDisks;
        cluster = TestCluster.in(directory)
                .tls(TLS)
                .certificate(TestCertificates.ALL_HOSTS)
                .clientTimeout(CLIENT_TIMEOUT)
                .data(index -> directory.resolve("n" + (index + 1) + (hasDisks ? "/data" : "")))
                .with("PAXOSKV_INSECURE", "true")
                .each(node -> node.process().wrappedBy(network.wrapper(node.index())))
                .each(node -> chooseBuild(node, mixed))
                .build(IntStream.range(0, SIZE).mapToObj(network::ports).toList());
        members = cluster.members();
    }

    private static void chooseBuild(Member node, boolean mixed) {
        if (mixed && node.index() % 2 == 1) {
            node.process().with(NativeExecutable.VARIABLE, "");
        }
        if (node.index() == 1 && !OLD.isEmpty()) {
            node.process().with(NativeExecutable.VARIABLE, "").launchedBy(Path.of(OLD));
        }
    }

    /** Forms the cluster. */
    void start() {
        members.forEach(this::mountDisk);
        members.forEach(member -> member.process().start());
        awaitReady();
        if (elections() == 0) {
            throw new IllegalStateException("the logs show no election, although there is a leader");
        }
    }

    private void mountDisk(Member node) {
        if (hasDisks) {
            disks.put(node.index(), NodeDisk.mount(directory.resolve(node.name())));
        }
    }

    List<Member> members() {
        return members;
    }

    /** Returns a member for this number, and another one for the next number. */
    Member member(int number) {
        Object[] now = members.toArray();
        return (Member) now[Math.floorMod(number, now.length)];
    }

    /** The disk of a member. */
    NodeDisk disk(Member member) {
        return Optional.ofNullable(disks.get(member.index())).orElseThrow();
    }

    Member awaitLeader() {
        return cluster.awaitLeader();
    }

    /** Returns how often a node has become the leader since the start, according to the logs of all nodes. */
    long elections() {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .mapToLong(FaultCluster::elections)
                    .sum();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static long elections(Path log) {
        try (Stream<String> lines = Files.lines(log)) {
            return lines.filter(line -> line.contains(" is the leader with ballot "))
                    .count();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Waits until every member serves linearizable requests and has space. */
    void awaitReady() {
        members.forEach(FaultCluster::awaitSpace);
    }

    private static void awaitSpace(Member member) {
        HttpNode http = member.http();
        member.process()
                .await(
                        () -> member.name() + " is ready: " + http.status(),
                        () -> http.isReady()
                                && http.status().at("/space/state").asText().equals("ok"));
    }

    /** Adds a new node as a learner, promotes it, and removes another member. */
    void replace(Member leaving) {
        Member joining = join(freeIndex());
        command("member", "remove", leaving.name());
        members.remove(leaving);
        Await.until(
                () -> leaving.name() + " knows that it was removed: "
                        + leaving.http().status(),
                PATIENCE,
                () -> leaving.http().membership().equals("removed")
                        && !leaving.http().isReady());
        discard(leaving);
        awaitSpace(joining);
    }

    /** Replaces a member that has lost its disk by a new node with the same name. */
    void replaceLost(Member lost) {
        lost.process().kill();
        members.remove(lost);
        command("member", "remove", lost.name());
        discard(lost);
        awaitSpace(join(lost.index()));
    }

    private int freeIndex() {
        return IntStream.range(0, NODES)
                .filter(index -> members.stream().noneMatch(member -> member.index() == index))
                .findFirst()
                .orElseThrow();
    }

    private Member join(int index) {
        Member joining = cluster.newcomer(index, network.ports(index));
        mountDisk(joining);
        HttpNode http = joining.http();
        joining.process()
                .start()
                .await(
                        () -> joining.name() + " answers: " + http.status(),
                        () -> !http.status().path("member_id").asText().isEmpty());
        command("member", "add", http.url(), "--voter");
        members.add(joining);
        return joining;
    }

    private void discard(Member member) {
        member.close();
        Path place = directory.resolve(member.name());
        NodeDisk disk = disks.remove(member.index());
        if (disk != null) {
            disk.close();
        }
        try (Stream<Path> files = Files.walk(place)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Runs {@code paxoskv} with these arguments against the members. The command must succeed. */
    void command(String... arguments) {
        List<String> all = new ArrayList<>(Arrays.asList(arguments));
        all.add("--endpoints");
        all.add(members.stream().map(member -> member.http().url()).collect(Collectors.joining(",")));
        if (TLS) {
            TestCertificates root = TestCertificates.ROOT;
            all.addAll(List.of("--cacert=" + root.authority(), "--cert=" + root.certificate(), "--key=" + root.key()));
        }
        Program run = Program.run(directory, all.toArray(String[]::new));
        if (run.exitCode() != 0) {
            throw new IllegalStateException(all + " exited with code " + run.exitCode() + ":\n" + run.output());
        }
    }

    /** Stops all nodes and unmounts all disks, regardless of their state. A second call does nothing. */
    @Override
    public synchronized void close() {
        disks.values().forEach(NodeDisk::thaw);
        cluster.close();
        disks.values().forEach(NodeDisk::close);
        disks.clear();
    }
}
