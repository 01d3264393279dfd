package dev.paxoskv.node.cluster;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.platform.tls.TestCertificates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of real processes, with its data and logs in one directory. {@link #in} gives the builder, which also creates
 * single nodes. Other threads may read the members and close the cluster; the rest is not thread-safe.
 */
public final class TestCluster implements AutoCloseable {
    /** Limits waits for conditions. A busy machine may take minutes. */
    public static final Duration PATIENCE = Duration.ofMinutes(5);

    private final Builder options;
    private final List<Member> members = new CopyOnWriteArrayList<>();

    /** The members, and the nodes that join or have left. */
    private final List<Member> created = new CopyOnWriteArrayList<>();

    /** The options of nodes and their clients. */
    public static final class Builder {
        private final Path directory;
        private IntFunction<Path> data;
        private Consumer<Member> setUp = _ -> {};
        private Duration clientTimeout = HttpNode.TIMEOUT;
        private boolean tls;
        private @Nullable TestCertificates certificate; // null for the default, so that plain text creates none

        private Builder(Path directory) {
            this.directory = directory;
            data = index -> directory.resolve(name(index));
        }

        /** With TLS, nodes have {@link TestCertificates#NODE}, and their clients the certificate of root. */
        public Builder tls(boolean enabled) {
            tls = enabled;
            return this;
        }

        /** Gives nodes with TLS another certificate of the same CA. */
        public Builder certificate(TestCertificates other) {
            certificate = other;
            return this;
        }

        /** Limits each request of {@link Member#http} and {@link Member#grpc}. The default is 10 seconds. */
        public Builder clientTimeout(Duration timeout) {
            clientTimeout = timeout;
            return this;
        }

        /** Sets the data directory of the member with each index. The default has the name of the member. */
        public Builder data(IntFunction<Path> place) {
            data = place;
            return this;
        }

        /** Sets an environment variable of all nodes: a setting, or {@code PAXOSKV_JAVA_OPTS} for the heap. */
        public Builder with(String variable, String value) {
            return each(node -> node.process().with(variable, value));
        }

        /** Starts all nodes with this launcher, such as that of a {@link PreviousBuild}. */
        public Builder launchedBy(Path launcher) {
            return each(node -> node.process().launchedBy(launcher));
        }

        /** Prepares each node when it is created, for options that differ, such as its network namespace. */
        public Builder each(Consumer<Member> step) {
            setUp = setUp.andThen(step);
            return this;
        }

        /** Creates a cluster on free loopback ports without starting it. */
        public TestCluster build(int size) {
            return build(NodePorts.free(size));
        }

        /** Creates a cluster at these addresses without starting it. */
        public TestCluster build(List<NodePorts> ports) {
            return new TestCluster(this, ports);
        }

        /** Creates a node with these arguments of {@code paxoskv} without starting it. The caller closes it. */
        public Member node(String name, NodePorts ports, List<String> arguments, Path log) {
            return create(0, name, ports, arguments, log);
        }

        private Member create(int index, String name, NodePorts ports, List<String> arguments, Path log) {
            List<String> all = new ArrayList<>(arguments);
            all.addAll(
                    tls ? requireNonNullElse(certificate, TestCertificates.NODE).flags() : List.of());
            Member node = new Member(
                    index,
                    name,
                    ports,
                    new NodeProcess(all, log),
                    new HttpNode(ports, clientTimeout, tls),
                    new GrpcClient(ports, clientTimeout, tls));
            setUp.accept(node);
            return node;
        }

        private Path log(String name) {
            return directory.resolve(name + ".log");
        }
    }

    /** Creates a cluster with the default options without starting it. */
    public TestCluster(int size, Path directory) {
        this(in(directory), NodePorts.free(size));
    }

    private TestCluster(Builder options, List<NodePorts> ports) {
        this.options = options;
        writeClusterFile(
                clusterFile(),
                IntStream.range(0, ports.size())
                        .mapToObj(index ->
                                ports.get(index).clusterLine(data(index).toString()))
                        .toList());
        for (int index = 0; index < ports.size(); index++) {
            List<String> arguments =
                    List.of("node", "--cluster", clusterFile().toString(), "--index", Integer.toString(index));
            members.add(create(index, ports.get(index), arguments));
        }
    }

    /** Returns a builder of nodes that have their files in this directory. */
    public static Builder in(Path directory) {
        return new Builder(directory);
    }

    /**
     * Starts a single node with TLS and without a cluster file, and waits until it is ready, or can join. Its clients are
     * patient. The caller closes it.
     */
    public static Member startTlsNode(Path directory, String name, String... flags) {
        Builder options = in(directory).tls(true).clientTimeout(PATIENCE);
        NodePorts ports = NodePorts.free(1).getFirst();
        List<String> arguments = arguments(name, ports, directory.resolve(name), flags);
        Member node = options.node(name, ports, arguments, options.log(name));
        String probe = arguments.contains("--join") ? "/q/health/live" : "/q/health/ready";
        node.process()
                .start()
                .await(name + " passes " + probe, () -> node.http().passes(probe));
        return node;
    }

    /** Writes a cluster file of {@linkplain NodePorts#clusterLine lines}, and returns it. */
    public static Path writeClusterFile(Path file, List<String> lines) {
        try {
            Files.createDirectories(file.getParent());
            return Files.writeString(file, "[" + String.join(",\n", lines) + "]\n");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static String name(int index) {
        return "n" + (index + 1);
    }

    private static List<String> arguments(String name, NodePorts ports, Path data, String... flags) {
        List<String> arguments = new ArrayList<>(List.of("node", "--name=" + name, "--data=" + data));
        arguments.addAll(ports.flags());
        arguments.addAll(List.of(flags));
        return arguments;
    }

    private Member create(int index, NodePorts ports, List<String> arguments) {
        Member node = options.create(index, name(index), ports, arguments, options.log(name(index)));
        created.add(node);
        return node;
    }

    /** Creates a node that asks the members to join, without starting it. It ends with the cluster. */
    public Member newcomer(int index, NodePorts ports) {
        String seeds =
                members.stream().map(member -> member.ports().peerAddress()).collect(Collectors.joining(","));
        return create(index, ports, arguments(name(index), ports, data(index), "--join", "--seeds=" + seeds));
    }

    /** Adds a new voter with this index, and then removes a member and stops it, as an administrator does. */
    void replace(Member old, int index) {
        Member joining = newcomer(index, NodePorts.free(1).getFirst());
        joining.process()
                .start()
                .await("the node can join", () -> joining.http().status().has("name"));
        administer("add", joining.http().url(), "--voter");
        members.add(joining);
        joining.awaitReady();
        administer("remove", old.name());
        members.remove(old);
        old.close();
    }

    private void administer(String... arguments) {
        String endpoints = members.stream().map(member -> member.http().url()).collect(Collectors.joining(","));
        CommandLineRun run = CommandLineRun.of(Stream.concat(
                        Stream.concat(Stream.of("member"), Stream.of(arguments)),
                        Stream.of("--timeout=5m", "--endpoints=" + endpoints))
                .toArray(String[]::new));
        if (run.exitCode() != 0) {
            throw new AssertionError(run.errors());
        }
    }

    Path clusterFile() {
        return options.directory.resolve("cluster.json");
    }

    /** The data directory of a member. */
    Path data(int index) {
        return options.data.apply(index);
    }

    /** The members. A test that adds or removes one changes this list too. */
    public List<Member> members() {
        return members;
    }

    public Member member(int index) {
        return members.get(index);
    }

    /** Starts all stopped members, and waits until all members are ready. */
    public TestCluster start() {
        members.stream()
                .map(Member::process)
                .filter(process -> !process.isAlive())
                .forEach(NodeProcess::start);
        members.forEach(Member::awaitReady);
        return this;
    }

    /** Waits until all members have applied the same entries. No client may write meanwhile. */
    void awaitLevel() {
        Await.until(() -> "all nodes have applied the same slots: " + statuses(), PATIENCE, () -> {
            long first = members.getFirst().settledSlot();
            return first >= 0 && members.stream().allMatch(member -> member.settledSlot() == first);
        });
    }

    private List<JsonNode> statuses() {
        return members.stream().map(member -> member.http().status()).toList();
    }

    /** The node that reports that it is the leader, if any. */
    Optional<Member> leader() {
        return members.stream().filter(Member::isLeader).findFirst();
    }

    /** Waits for a leader. */
    public Member awaitLeader() {
        Await.until("there is a leader", PATIENCE, () -> leader().isPresent());
        return leader().orElseGet(this::awaitLeader);
    }

    @Override
    public void close() {
        created.forEach(Member::close);
    }
}
