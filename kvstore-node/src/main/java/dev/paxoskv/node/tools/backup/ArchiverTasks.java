package dev.paxoskv.node.tools.backup;

import dev.paxoskv.node.platform.scope.RepeatedTasks;
import dev.paxoskv.node.tools.backup.archive.Archiver;
import java.io.PrintStream;
import java.time.Duration;

/** The tasks of an archiver. A damaged file counts as a failure. */
public final class ArchiverTasks extends RepeatedTasks implements Archiver.Events {
    private static final Duration SECOND = Duration.ofSeconds(1);

    public ArchiverTasks(PrintStream log) {
        super(log);
    }

    /** Starts to copy the log at this interval, to take snapshots, and to keep in touch with the members. */
    public void start(Archiver archiver, RestSource source, Duration syncInterval) {
        repeat(
                "archive the log",
                syncInterval,
                SECOND.multipliedBy(2),
                new RejectedLogins(archiver::copyLog, System::nanoTime));
        repeat("take snapshots and tidy up", SECOND.dividedBy(4), Duration.ofMinutes(2), () -> {
            archiver.maintain();
            return false;
        });
        ArchiverProblems problems = new ArchiverProblems(archiver, this);
        repeat("follow the members", SECOND.multipliedBy(3), SECOND, () -> {
            source.remindMembers(this::countAndLog);
            problems.lasting(System.currentTimeMillis()).ifPresent(source::report);
            return false;
        });
    }

    @Override
    public void damage(String message) {
        countAndLog(message);
    }
}
