package dev.paxoskv.node.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.NodePorts;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.platform.tls.TestCertificates;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The machines of an administrator, and the command line, which runs in this process. Used by one thread. */
final class Site implements AutoCloseable {
    /** Longer than a node works on a request, so that clients learn its outcome. */
    private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(10);

    private final Path directory;
    private final boolean tls;
    private final TestCluster.Builder nodes;
    private final Writes writes = new Writes();
    private final List<Machine> machines = new ArrayList<>();
    private final List<Machine> created = new ArrayList<>();
    private final StringBuilder diary = new StringBuilder();
    private final long start = System.nanoTime();
    private int files;

    Site(Path directory, boolean tls) {
        this.directory = directory;
        this.tls = tls;
        nodes = TestCluster.in(directory).tls(tls).clientTimeout(CLIENT_TIMEOUT);
    }

    /** The machines that clients use: those of the members, and copies of them. The caller may change the list. */
    List<Machine> machines() {
        return machines;
    }

    Writes writes() {
        return writes;
    }

    Machine newMachine(String name) {
        Machine machine = new Machine(this, name);
        created.add(machine);
        return machine;
    }

    /** Returns a path that does not exist. */
    Path newPath(String name) {
        return directory.resolve(++files + "-" + name);
    }

    Member startNode(String name, NodePorts ports, List<String> arguments, Path log) {
        Member node = nodes.node(name, ports, arguments, log);
        node.process().start();
        return node;
    }

    /** Runs a command on a data directory. It may refuse, but must not fail halfway. */
    void attemptOffline(boolean withCertificates, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(withCertificates && tls ? TestCertificates.NODE.flags() : List.of());
        CommandLineRun run = CommandLineRun.of(all.toArray(String[]::new));
        note("  paxoskv " + String.join(" ", arguments) + ": exit code " + run.exitCode() + " "
                + run.errors().strip());
        assertThat(run.exitCode() == ExitCode.OK
                        || run.errors().contains("Nothing was changed")
                        || run.errors().contains("still excluded"))
                .as(run::errors)
                .isTrue();
    }

    /** Runs a command with these endpoints. */
    CommandLineRun attempt(List<Machine> endpoints, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add(endpoints.stream().map(each -> each.http().url()).collect(Collectors.joining(",", "--endpoints=", "")));
        if (tls) {
            TestCertificates root = TestCertificates.ROOT;
            all.addAll(List.of("--cert=" + root.certificate(), "--key=" + root.key(), "--cacert=" + root.authority()));
        }
        return CommandLineRun.of(all.toArray(String[]::new));
    }

    /** Runs a command that must succeed. Repeats it after exit code 5, as the manual says. */
    void command(List<Machine> endpoints, String... arguments) {
        note("  paxoskv " + String.join(" ", arguments));
        CommandLineRun run = Eventually.get(() -> {
            CommandLineRun next = attempt(endpoints, arguments);
            assertThat(next.exitCode()).as(() -> next.text() + next.errors()).isNotEqualTo(ExitCode.UNAVAILABLE);
            return next;
        });
        assertThat(run.exitCode()).as(run::errors).isZero();
    }

    /** Runs a command that needs no node and must succeed, and returns its result. */
    static JsonNode offline(String... arguments) {
        CommandLineRun run = CommandLineRun.of(
                Stream.concat(Stream.of(arguments), Stream.of("--output=json")).toArray(String[]::new));
        assertThat(run.exitCode()).as(run::errors).isZero();
        return Wire.tree(run.output());
    }

    void note(String text) {
        String line = Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s\t" + text;
        diary.append(line).append('\n');
        System.out.println(line);
    }

    /** The steps so far, and the end of each log. */
    String report() {
        return diary + created.stream().map(Machine::endOfLog).collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        created.forEach(Machine::kill);
    }
}
