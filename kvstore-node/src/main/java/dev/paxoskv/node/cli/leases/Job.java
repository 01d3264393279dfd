package dev.paxoskv.node.cli.leases;

import dev.paxoskv.client.internal.http.Daemons;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A program that runs under a lock, with all processes that it starts. One thread supervises them. Thread-safe. */
final class Job {
    private static final Duration RUNNING_LOOK = Duration.ofSeconds(1);
    private static final Duration HEAD_START = Duration.ofSeconds(5);
    private static final Duration ENDING_LOOK = Duration.ofMillis(50);
    private static final Duration SILENT_WAIT = Duration.ofSeconds(5);

    private final JobProcesses processes;
    private final boolean awaitsBackground;
    private final Consumer<String> warnings;
    private final Semaphore wake = new Semaphore(0);
    private final CompletableFuture<Integer> exitCode;
    private volatile boolean stopped;
    private volatile @Nullable Long killAt;

    Job(ProcessBuilder builder, boolean awaitsBackground, Consumer<String> warnings) throws IOException {
        this.awaitsBackground = awaitsBackground;
        this.warnings = warnings;
        processes = new JobProcesses(builder);
        var _ = processes.program().onExit().thenRun(wake::release);
        exitCode = CompletableFuture.supplyAsync(this::supervise, task -> Daemons.start("paxoskv-job", task));
    }

    /** Waits for the end of the job, and returns the exit code of the program. */
    int await() throws InterruptedException {
        processes.program().waitFor();
        return exitCode.join();
    }

    /** Sends SIGTERM to all processes, and waits for them. They may take their time while the lock is held. */
    void stop() {
        stopped = true;
        wake.release();
        exitCode.join();
    }

    /** The same, and sends SIGKILL after this time. */
    void kill(Duration grace) {
        killAt = System.nanoTime() + grace.toNanos();
        stop();
    }

    private int supervise() {
        while (!stopped && processes.program().isAlive()) {
            pause(RUNNING_LOOK);
            processes.track();
        }
        end();
        return processes.program().onExit().join().exitValue();
    }

    /** After a normal exit, a signal could cut off output that another process is still writing. */
    private void end() {
        long start = System.nanoTime();
        Set<ProcessHandle> signaled = new HashSet<>(stopped ? signalProgramFirst() : List.of());
        Set<String> said = new HashSet<>();
        for (List<ProcessHandle> left = remaining(); !left.isEmpty(); left = remaining()) {
            boolean slow = System.nanoTime() - start > SILENT_WAIT.toNanos();
            Long deadline = killAt;
            if (deadline != null && System.nanoTime() - deadline >= 0) {
                left.forEach(ProcessHandle::destroyForcibly);
                warnOnce(said, "the lock is lost; killed the processes", left);
            } else if (stopped
                    && Collections.disjoint(signaled, left)) { // spares what a handler of the signal starts to clean up
                left.forEach(ProcessHandle::destroy);
                signaled.addAll(left);
            } else if (slow && !stopped && !awaitsBackground) { // it may have started a server
                warnOnce(said, "the program has ended; releasing the lock in spite of the running processes", left);
                return;
            } else if (deadline == null && slow) {
                warnOnce(said, "holding the lock until these processes end:", left);
            }
            pause(slow && !stopped ? RUNNING_LOOK : ENDING_LOOK);
        }
    }

    /**
     * Returns the processes to which it has sent SIGTERM. Ctrl-C reaches the program directly, so its children may already be
     * cleaning up. A lost lock leaves no time for that.
     */
    private List<ProcessHandle> signalProgramFirst() {
        List<ProcessHandle> all = remaining();
        ProcessHandle program = processes.program().toHandle();
        program.destroy();
        long start = System.nanoTime();
        while (killAt == null && program.isAlive() && System.nanoTime() - start < HEAD_START.toNanos()) {
            pause(ENDING_LOOK);
            processes.track();
        }
        all.stream().filter(process -> !process.equals(program)).forEach(ProcessHandle::destroy);
        return all;
    }

    /** A program that ends by itself may leave a daemon. Looks twice, because a process can fork and end during a look. */
    private List<ProcessHandle> remaining() {
        List<ProcessHandle> found = processes.running(stopped);
        return found.isEmpty() ? processes.running(stopped) : found;
    }

    private void warnOnce(Set<String> said, String text, List<ProcessHandle> left) {
        if (said.add(text)) { // a full pipe must not delay the next signal
            String line =
                    text + " " + left.stream().limit(10).map(ProcessHandle::pid).toList();
            Daemons.await(List.of(Daemons.start("paxoskv-job-warning", () -> warnings.accept(line))), ENDING_LOOK);
        }
    }

    private void pause(Duration time) {
        try {
            var _ = wake.tryAcquire(time.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            stopped = true;
        }
    }
}
