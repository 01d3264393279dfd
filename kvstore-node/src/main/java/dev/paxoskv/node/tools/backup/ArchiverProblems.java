package dev.paxoskv.node.tools.backup;

import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.tools.backup.archive.Archiver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Says what is wrong with an archiver, for its status, its metrics and the members. */
public final class ArchiverProblems {
    private static final Duration LONGEST_SNAPSHOT = Duration.ofHours(1);
    private static final Duration LONGEST_LAG = Duration.ofMinutes(2);

    /** A leader election or one failed request is not worth an alarm. */
    private static final Duration PASSING = Duration.ofSeconds(10);

    private final Archiver archiver;
    private final ArchiverTasks tasks;
    private long started;
    private long lastHealthy;

    public ArchiverProblems(Archiver archiver, ArchiverTasks tasks) {
        this.archiver = archiver;
        this.tasks = tasks;
    }

    /** Returns what fails at present; empty if nothing does. Thread-safe. */
    public String current() {
        Archiver.Health health = archiver.health();
        List<String> problems = new ArrayList<>(List.of(tasks.error()));
        health.damage().stream().findFirst().ifPresent(problems::add);
        if (health.snapshotOverdue().compareTo(LONGEST_SNAPSHOT) > 0) {
            problems.add("a snapshot has been due for more than an hour");
        }
        problems.removeIf(String::isEmpty);
        return String.join("; ", problems);
    }

    /** Returns a problem that has lasted a while, which includes a lag without an error. One thread calls it regularly. */
    public Optional<String> lasting(long now) {
        if (started == 0) {
            started = now;
            lastHealthy = now;
        }
        String problem = current();
        long end = archiver.status().toMillis();
        if (problem.isEmpty() && now - Math.max(started, end) > LONGEST_LAG.toMillis()) {
            problem = end == 0 ? "no point can be restored yet" : "the archive ends at " + Times.withAge(end);
        }
        if (problem.isEmpty()) {
            lastHealthy = now;
        }
        return Math.abs(now - lastHealthy) >= PASSING.toMillis() ? Optional.of(problem) : Optional.empty();
    }
}
