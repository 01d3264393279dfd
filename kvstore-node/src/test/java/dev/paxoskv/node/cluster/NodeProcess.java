package dev.paxoskv.node.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the packaged program with the launcher for users, one process at a time. Its output goes to a file. No process
 * outlives this JVM. Not thread-safe.
 */
public final class NodeProcess implements AutoCloseable {
    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();
    private static final Duration DEATH_LIMIT = Duration.ofSeconds(30);
    private static final int REPORTED_CHARACTERS = 20_000;

    /** Without the second compiler, a short-lived node needs half of the CPU time. */
    private static final String JAVA_OPTIONS = "-Xmx512m -ea:dev.paxoskv... -XX:TieredStopAtLevel=1";

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> RUNNING.forEach(Process::destroyForcibly)));
    }

    private final List<String> command;
    private final Path log;
    private final List<String> wrapper = new ArrayList<>();
    private final Map<String, String> environment = new HashMap<>();
    private @Nullable Process process;

    /**
     * Creates a process without starting it.
     *
     * @param arguments the arguments of {@code paxoskv}
     * @param log the file to which the output is appended
     */
    public NodeProcess(List<String> arguments, Path log) {
        this.command = new ArrayList<>(List.of(PackagedProgram.LAUNCHER.toString()));
        this.command.addAll(arguments);
        this.log = log;
    }

    /** Uses this launcher from the next start on. */
    public NodeProcess launchedBy(Path launcher) {
        command.set(0, launcher.toString());
        return this;
    }

    /** Starts the launcher with this command from the next start on, for example in a network namespace. */
    public NodeProcess wrappedBy(List<String> command) {
        wrapper.clear();
        wrapper.addAll(command);
        return this;
    }

    /** Sets this environment variable from the next start on. */
    public NodeProcess with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /** Sets these environment variables from the next start on. */
    public NodeProcess with(Map<String, String> variables) {
        environment.putAll(variables);
        return this;
    }

    /** Starts the process without waiting until it is ready. */
    public NodeProcess start() {
        List<String> all = new ArrayList<>(wrapper);
        all.addAll(command);
        ProcessBuilder builder = new ProcessBuilder(all);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("PAXOSKV_JAVA_OPTS", JAVA_OPTIONS);
        builder.environment().putAll(environment);
        if (PreviousBuild.isLauncher(Path.of(command.getFirst()))) {
            builder.environment().remove(NativeExecutable.VARIABLE); // or it would start today's executable
        }
        builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        try {
            Process started = builder.start();
            RUNNING.add(started);
            started.getOutputStream().close();
            process = started;
            return this;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    public long pid() {
        return running().pid();
    }

    public boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** Sends SIGKILL and waits until the process has ended. */
    public void kill() {
        if (process != null) {
            process.destroyForcibly();
            awaitEnd(DEATH_LIMIT);
        }
    }

    /** Sends SIGTERM. */
    public void terminate() {
        running().destroy();
    }

    /** Sends SIGSTOP: the process keeps its memory and connections, but does not run. */
    public void pause() {
        signal("STOP");
    }

    /** Sends SIGCONT. */
    public void resume() {
        signal("CONT");
    }

    /** Sends a signal, whose name has no prefix {@code SIG}. */
    public void signal(String name) {
        try {
            int exitCode = new ProcessBuilder(
                            "kill", "-" + name, Long.toString(running().pid()))
                    .inheritIO()
                    .start()
                    .waitFor();
            if (exitCode != 0) {
                throw new IllegalStateException("kill -" + name + " ended with exit code " + exitCode);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            throw stillRuns("SIG" + name, interrupted);
        }
    }

    /** Waits for a condition that needs this process. Fails at once if the process has ended. */
    public void await(String what, BooleanSupplier condition) {
        await(() -> what, condition);
    }

    /** The same, but creates the description only when it is needed. */
    public void await(Supplier<String> what, BooleanSupplier condition) {
        Await.until(() -> what.get() + report(), TestCluster.PATIENCE, () -> {
            if (!isAlive()) {
                throw new IllegalStateException(
                        command + " ended while the test waited until " + what.get() + report());
            }
            return condition.getAsBoolean();
        });
    }

    private String report() {
        String output = output();
        return "; the end of " + log + ":\n" + output.substring(Math.max(0, output.length() - REPORTED_CHARACTERS));
    }

    /** Waits until the process ends. Returns its exit code. */
    public int awaitEnd(Duration limit) {
        Process ending = running();
        try {
            if (!ending.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                throw stillRuns("after " + limit.toSeconds() + " s", null);
            }
        } catch (InterruptedException interrupted) {
            throw stillRuns("when interrupted", interrupted);
        }
        RUNNING.remove(ending);
        return ending.exitValue();
    }

    private IllegalStateException stillRuns(String when, @Nullable Throwable cause) {
        return new IllegalStateException(command + " still runs " + when + "; it printed:\n" + output(), cause);
    }

    /** The output of all runs. */
    public String output() {
        try {
            return Files.exists(log) ? Files.readString(log) : "";
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The lines of the output that match {@link NativeExecutable#MISSING_PART}. */
    public List<String> missingParts() {
        return output().lines()
                .filter(NativeExecutable.MISSING_PART.asPredicate())
                .distinct()
                .toList();
    }

    /** Resident memory in MiB, from Linux' {@code /proc}. */
    public long residentMegabytes() {
        Path status = Path.of("/proc", Long.toString(running().pid()), "status");
        try (Stream<String> lines = Files.lines(status)) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
                    .findFirst()
                    .orElseThrow();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private Process running() {
        if (process == null) {
            throw new IllegalStateException(command + " was never started");
        }
        return process;
    }

    @Override
    public void close() {
        kill();
    }
}
