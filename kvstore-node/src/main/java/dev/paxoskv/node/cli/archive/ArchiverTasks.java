package dev.paxoskv.node.cli.archive;

import dev.paxoskv.node.archive.Archiver;
import dev.paxoskv.node.scope.RepeatedTasks;
import java.io.PrintStream;

/** The tasks of an archiver. A damaged file counts as a failure. */
final class ArchiverTasks extends RepeatedTasks implements Archiver.Events {
    ArchiverTasks(PrintStream log) {
        super(log);
    }

    @Override
    public void damage(String message) {
        countAndLog(message);
    }
}
