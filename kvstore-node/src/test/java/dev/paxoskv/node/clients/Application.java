package dev.paxoskv.node.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.Commands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A process that uses one of the three clients. It reads lines {@code TASK running|new VERB KEY}, and performs them side by
 * side, with its running client or a new one. At the end of its input, it closes the running client. Its token is in the file
 * {@code token}. All applications in a directory append lines {@code TASK EVENT [DETAIL]} to one journal.
 *
 * <ul>
 *   <li>{@code get} reports the {@code value}, and {@code put} writes the name of the task.
 *   <li>{@code watch KEY REVISION} reports the revision of each {@code change}. {@code slow} does the same, but after
 *       the first one it waits for the file {@code resume}.
 *   <li>{@code lease} and {@code lock} report {@code held} with the id or the fencing token, and then perhaps {@code lost}.
 *   <li>{@code try} acquires a lock with a short wait, and releases it.
 *   <li>{@code work} takes turns with a lock until the file {@code stop} exists, and reports the {@code begin} and {@code end}
 *       of each with the fencing token. Every ninth turn is longer than the TTL.
 *   <li>A task has {@code ended} as {@code ok}, {@code unavailable}, {@code unknown}, {@code compacted} or {@code failed}.
 * </ul>
 */
final class Application implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(6);
    static final Duration TTL = Duration.ofSeconds(10);
    static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("clients.patience", 60));

    enum Language {
        JAVA,
        PYTHON,
        SHELL
    }

    private final Program program;
    private final Path directory;
    private final Process process;
    private final List<ProcessHandle> children = new CopyOnWriteArrayList<>();

    Application(Language language, Path directory, String endpoints, List<String> wrapper) throws IOException {
        this(Program.of(language), directory, endpoints, wrapper);
    }

    Application(Program program, Path directory, String endpoints, List<String> wrapper) throws IOException {
        this.program = program;
        this.directory = directory;
        List<String> command = new ArrayList<>(wrapper);
        command.addAll(program.command());
        command.addAll(List.of(endpoints, Long.toString(TIMEOUT.toSeconds()), Long.toString(TTL.toSeconds())));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("journal").toFile()))
                .redirectError(directory.resolve(program.name() + ".log").toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        process = builder.start();
    }

    static void assumeTools() {
        assumeTrue(
                Files.exists(Path.of("/proc/net/tcp")) && Commands.succeeds("bash", "-c", "python3 -V"),
                "skipped: needs Linux, bash and python3");
    }

    Program program() {
        return program;
    }

    /** Returns the name of a task in the journal. */
    String nameOf(String task) {
        return program.name() + "-" + task;
    }

    synchronized void start(String task, String words) {
        try {
            process.getOutputStream().write((nameOf(task) + " " + words + "\n").getBytes(UTF_8));
            process.getOutputStream().flush();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Returns the details of all such events of a task. */
    List<String> events(String task, String event) {
        String start = nameOf(task) + " " + event;
        return journal().stream()
                .filter(line -> line.startsWith(start))
                .map(line -> line.substring(start.length()).strip())
                .toList();
    }

    /** Waits for an event, and returns its detail. */
    String await(String task, String event) {
        Await.until(
                () -> task + " reports '" + event + "' after " + events(task, ""),
                PATIENCE,
                () -> !events(task, event).isEmpty());
        return events(task, event).getFirst();
    }

    /** Returns the complete lines of all applications. */
    List<String> journal() {
        try {
            String text = Files.readString(directory.resolve("journal"));
            return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Lets it close its client, and checks that it exits. */
    void finish(Duration limit) throws IOException, InterruptedException {
        children.addAll(process.descendants().toList());
        process.getOutputStream().close();
        assertThat(process.waitFor(limit)).as("exits within %s", limit).isTrue();
        assertThat(process.exitValue()).as("exit code").isZero();
    }

    @Override
    public void close() {
        children.addAll(process.descendants().toList());
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
    }
}
