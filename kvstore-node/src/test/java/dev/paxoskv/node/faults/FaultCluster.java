package dev.paxoskv.node.faults;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.GrpcClient;
import dev.paxoskv.node.cluster.HttpNode;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.NativeExecutable;
import dev.paxoskv.node.cluster.NodePorts;
import dev.paxoskv.node.cluster.NodeProcess;
import dev.paxoskv.node.cluster.Program;
import dev.paxoskv.node.cluster.TestCluster;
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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster of members, each on its own disk where possible, with ports for another node that replaces a member. Only
 * {@link #members} and {@link #member} are thread-safe.
 */
final class FaultCluster implements AutoCloseable {
    static final int SIZE = Integer.getInteger("faults.members", 3);

    /** The launcher of an older release for the second node; empty for none. */
    private static final String OLD = System.getProperty("faults.old", "");

    /** The maximum number of running nodes. */
    static final int NODES = SIZE + 1;

    static final Duration PATIENCE = TestCluster.PATIENCE;

    /** Short, so that clients do not wait long for a node without a leader. */
    private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(3);

    private final Path directory;
    private final NodeNetwork network;
    private final boolean hasDisks;
    private final boolean mixed;
    private final Map<Integer, NodeDisk> disks = new ConcurrentHashMap<>();
    private final List<Member> members = new CopyOnWriteArrayList<>();

    /** The members, and a node that joins or leaves. */
    private final Set<Member> started = ConcurrentHashMap.newKeySet();

    /** In a mixed cluster, every second node runs on the JVM, so any three nodes have both builds. */
    FaultCluster(Path directory, NodeNetwork network, boolean hasDisks, boolean mixed) {
        this.directory = directory;
        this.network = network;
        this.hasDisks = hasDisks;
        this.mixed = mixed;
    }

    /** Forms the cluster. */
    void start() {
        String lines = IntStream.range(0, SIZE)
                .mapToObj(index ->
                        network.ports(index).clusterLine(createData(index).toString()))
                .collect(Collectors.joining(",\n", "[", "]\n"));
        Path file = directory.resolve("cluster.json");
        try {
            Files.writeString(file, lines);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        for (int index = 0; index < SIZE; index++) {
            members.add(start(index, "--cluster", file.toString(), "--index", Integer.toString(index)));
        }
        awaitReady();
        if (elections() == 0) {
            throw new IllegalStateException("the logs show no election, although there is a leader");
        }
    }

    private Path createData(int index) {
        Path place = directory.resolve("n" + (index + 1));
        if (!hasDisks) {
            return place;
        }
        NodeDisk disk = NodeDisk.mount(place);
        disks.put(index, disk);
        return disk.data();
    }

    private Member start(int index, String... arguments) {
        NodePorts ports = network.ports(index);
        List<String> all = new ArrayList<>(List.of("node"));
        all.addAll(List.of(arguments));
        NodeProcess process = new NodeProcess(all, directory.resolve("n" + (index + 1) + ".log"))
                .wrappedBy(network.wrapper(index))
                .with("PAXOSKV_INSECURE", "true");
        if (mixed && index % 2 == 1) {
            process.with(NativeExecutable.VARIABLE, "");
        }
        if (runsOldBuild(index)) {
            process.with(NativeExecutable.VARIABLE, "").launchedBy(Path.of(OLD));
        }
        process.start();
        Member member = new Member(
                index, ports, process, new HttpNode(ports, CLIENT_TIMEOUT), new GrpcClient(ports, CLIENT_TIMEOUT));
        started.add(member);
        return member;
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
        Await.until("there is a leader", PATIENCE, () -> leader().isPresent());
        return leader().orElseGet(this::awaitLeader);
    }

    private Optional<Member> leader() {
        return members.stream().filter(Member::isLeader).findFirst();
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
        members.forEach(this::awaitReady);
    }

    private void awaitReady(Member member) {
        Await.until(() -> member.name() + " is ready: " + member.http().status(), PATIENCE, () -> {
            requireAlive(member);
            return member.http().isReady()
                    && member.http().status().at("/space/state").asText().equals("ok");
        });
    }

    static void requireAlive(Member member) {
        if (!member.process().isAlive()) {
            String output = member.process().output();
            throw new IllegalStateException(member.name() + " exited by itself; last output:\n"
                    + output.substring(Math.max(0, output.length() - 4000)));
        }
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
        awaitReady(joining);
    }

    /** Replaces a member that has lost its disk by a new node with the same name. */
    void replaceLost(Member lost) {
        lost.process().kill();
        members.remove(lost);
        command("member", "remove", lost.name());
        discard(lost);
        awaitReady(join(lost.index()));
    }

    private int freeIndex() {
        return IntStream.range(0, NODES)
                .filter(index -> members.stream().noneMatch(member -> member.index() == index))
                .findFirst()
                .orElseThrow();
    }

    private Member join(int index) {
        NodePorts ports = network.ports(index);
        String seeds = members.stream()
                .map(member -> member.ports().host() + ":" + member.ports().peer())
                .collect(Collectors.joining(","));
        Member joining = start(
                index,
                ("--join --name n" + (index + 1) + " --seeds " + seeds + " --peer-addr " + ports.host() + ":"
                                + ports.peer() + " --http-addr " + ports.host() + ":" + ports.http() + " --grpc-addr "
                                + ports.host() + ":" + ports.grpc() + " --data " + createData(index))
                        .split(" ", -1));
        Await.until(() -> joining.name() + " answers: " + joining.http().status(), PATIENCE, () -> {
            requireAlive(joining);
            return !joining.http().status().path("member_id").asText().isEmpty();
        });
        command("member", "add", url(joining), "--voter");
        members.add(joining);
        return joining;
    }

    private void discard(Member member) {
        member.close();
        started.remove(member);
        Path place = directory.resolve("n" + (member.index() + 1));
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
        all.add(members.stream().map(FaultCluster::url).collect(Collectors.joining(",")));
        Program run = Program.run(directory, all.toArray(String[]::new));
        if (run.exitCode() != 0) {
            throw new IllegalStateException(all + " exited with code " + run.exitCode() + ":\n" + run.output());
        }
    }

    static String url(Member member) {
        return "http://" + member.ports().host() + ":" + member.ports().http();
    }

    /** Stops all nodes and unmounts all disks, regardless of their state. A second call does nothing. */
    @Override
    public synchronized void close() {
        disks.values().forEach(NodeDisk::thaw);
        started.forEach(Member::close);
        started.clear();
        disks.values().forEach(NodeDisk::close);
        disks.clear();
    }

    /** Whether this member runs the build of the property {@code faults.old}. */
    static boolean runsOldBuild(int index) {
        return index == 1 && !OLD.isEmpty();
    }
}
