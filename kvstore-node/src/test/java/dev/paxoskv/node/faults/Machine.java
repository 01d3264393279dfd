package dev.paxoskv.node.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.cluster.Commands;
import dev.paxoskv.node.cluster.HttpNode;
import dev.paxoskv.node.cluster.NodePorts;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.data.codec.StandingCodec;
import dev.paxoskv.node.data.storage.HistoryFile;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.OtherClusters;
import dev.paxoskv.node.paxos.standing.Standing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A place for a node, whose addresses and data directory can change. Used by one thread. */
final class Machine {
    private static final int LOG_LINES = 25;

    private final Site site;
    private final String name;
    private final Path log;
    private NodePorts ports = NodePorts.free(1).getFirst();
    private Path data;
    private List<String> arguments = List.of();
    private @Nullable NodeLoad load;

    Machine(Site site, String name) {
        this.site = site;
        this.name = name;
        log = site.newPath(name + ".log");
        data = site.newPath(name);
    }

    String name() {
        return name;
    }

    String peer() {
        return ports.peerAddress();
    }

    /** The clients of the latest process. */
    NodeLoad load() {
        return Objects.requireNonNull(load);
    }

    HttpNode http() {
        return load().node().http();
    }

    /** Starts the node with a list of all members, in which it has the place of its name. */
    void start() {
        Map<String, Machine> list = new TreeMap<>();
        site.machines().forEach(each -> list.putIfAbsent(each.name, each));
        list.put(name, this);
        startWith(List.copyOf(list.values()));
    }

    /** Starts the node alone on the ports of a stopped one. Its cluster still lists its own. */
    void startAt(Machine stopped) {
        ports = stopped.ports;
        startWith(List.of(this));
    }

    void startWith(List<Machine> list) {
        Path file = TestCluster.writeClusterFile(
                site.newPath("cluster.json"),
                list.stream()
                        .map(each -> each.ports.clusterLine(each.data.toString()))
                        .toList());
        arguments = List.of("node", "--name=" + name, "--cluster=" + file, "--index=" + list.indexOf(this));
        restart();
    }

    /** Starts the node on an empty directory, where it waits to be added. */
    void join(Machine seed) {
        wipe();
        arguments = List.of(withAddresses("node", "--join", "--seeds=" + seed.peer(), "--data=" + data));
        restart();
    }

    /** Kills the node if it runs, and starts it with the same arguments. */
    void restart() {
        kill();
        // a machine that clients do not use has data of its own
        load = new NodeLoad(
                site.startNode(name, ports, arguments, log),
                site.machines().contains(this) ? site.writes() : new Writes());
    }

    void stop() {
        load().node().process().terminate();
        load().node().process().awaitEnd(TestCluster.PATIENCE);
        kill();
    }

    void kill() {
        if (load != null) {
            load.close();
        }
    }

    void readdress() {
        stop();
        ports = NodePorts.free(1).getFirst();
    }

    /** Appends the name and the addresses of this machine to a command. */
    String[] withAddresses(String... command) {
        return Stream.of(List.of(command), List.of("--name=" + name), ports.flags())
                .flatMap(List::stream)
                .toArray(String[]::new);
    }

    /** Kills the node, and gives it an empty directory. */
    void wipe() {
        install(site.newPath(name));
    }

    /** Copies the directory of the running node at one moment, like a snapshot of its volume. */
    Path image() {
        load().node().process().pause();
        try {
            return copyOf(data);
        } finally {
            load().node().process().resume();
        }
    }

    /** Kills the node, and gives it another directory. Deletes the old one, because each has a large reserve file. */
    void install(Path image) {
        kill();
        assertThat(Commands.succeeds("rm", "-rf", data.toString())).isTrue();
        data = image;
    }

    Path copyOf(Path directory) {
        Path copy = site.newPath(name);
        assertThat(Commands.succeeds("cp", "-Rp", directory.toString(), copy.toString()))
                .isTrue();
        return copy;
    }

    void restore(Path snapshot) {
        restore(snapshot, "none");
    }

    void restore(Path snapshot, String replaced) {
        wipe();
        Site.offline(restoring(snapshot, replaced));
    }

    /** The same, but the command may refuse, which leaves the directory without data. */
    void tryToRestore(Path snapshot, String replaced) {
        wipe();
        site.attemptOffline(false, restoring(snapshot, replaced));
    }

    private String[] restoring(Path snapshot, String replaced) {
        return withAddresses(
                "snapshot", "restore", snapshot.toString(), "--data-dir=" + data, "--replaces=" + replaced);
    }

    /** Runs advised commands on the directory of the node, and starts it again. */
    void obey(List<AdvisedCommand> commands, boolean withCertificates) {
        kill();
        for (AdvisedCommand command : commands) {
            // without certificates, nothing could tell a readmission that the other cluster serves
            site.attemptOffline(
                    withCertificates || !command.isRecovery(),
                    command.completed(data, inspect().path("cluster_id").asText()));
        }
        restart();
    }

    /** What a recovery of the stopped node would continue from. */
    JsonNode inspect() {
        return Site.offline("recover", "--dry-run", "--replaces=none", "--data-dir=" + data);
    }

    void recover() {
        site.note("  paxoskv recover on " + this);
        String lost = inspect().path("cluster_id").asText();
        Site.offline(withAddresses(
                "recover", "--data-dir=" + data, "--acknowledge-data-loss=" + lost, "--replaces=" + lost));
    }

    /** Recovers a copy that names its original as replaced although that serves, as release 0.3 did. */
    void recoverBeside(List<Machine> original) {
        String lost = inspect().path("cluster_id").asText();
        JsonNode founded = Site.offline(
                withAddresses("recover", "--data-dir=" + data, "--acknowledge-data-loss=" + lost, "--replaces=none"));
        Standing.State state = Standing.State.replacing(new OtherClusters.Predecessor(
                new ClusterId(Long.parseUnsignedLong(lost, 16)),
                original.stream().map(Machine::peer).toList()));
        MemberId member =
                new MemberId(Long.parseUnsignedLong(founded.path("member_id").asText(), 16));
        try {
            new HistoryFile(data).write(StandingCodec.encode(member, state));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void recoverWithMembers() {
        site.note("  paxoskv recover --keep-members on " + this);
        Site.offline(
                "recover",
                "--data-dir=" + data,
                "--acknowledge-data-loss=" + inspect().path("cluster_id").asText(),
                "--keep-members");
    }

    /** Starts an invited node, and once more if it asks for that. Waits until it serves. */
    void rejoin() {
        restart();
        Eventually.holds(() -> assertThat(!load().node().process().isAlive() || http().isReady())
                .as("%s joins or exits", this)
                .isTrue());
        if (!load().node().process().isAlive()) {
            assertThat(load().node().process().output()).contains("Start it again");
            restart();
        }
        write();
    }

    /** Waits until the node has acknowledged a new write. */
    void write() {
        Eventually.holds(() -> {
            requireAlive();
            assertThat(load().write()).as("%s takes a write", this).isPresent();
        });
    }

    void requireAlive() {
        if (!load().node().process().isAlive()) {
            throw new IllegalStateException(this + " has exited by itself");
        }
    }

    String endOfLog() {
        List<String> lines = load == null
                ? List.of()
                : load.node().process().output().lines().toList();
        return "\n" + log + ":\n"
                + String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()));
    }

    @Override
    public String toString() {
        return name + " at " + peer();
    }
}
