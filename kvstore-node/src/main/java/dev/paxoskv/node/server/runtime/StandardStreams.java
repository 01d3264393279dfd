package dev.paxoskv.node.server.runtime;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jboss.logging.Logger;
import org.jboss.logmanager.LogContext;
import org.jboss.logmanager.handlers.ConsoleHandler;

/** Puts a {@link QueuedOutput} before the standard output and the standard error of a node's process. */
public final class StandardStreams {
    private static final Logger LOG = Logger.getLogger(StandardStreams.class);
    private static final int QUEUE_BYTES = 1 << 20;

    /** Less than a tick of the protocol, whose thread logs during elections. */
    private static final Duration LINE_PATIENCE = Duration.ofMillis(10);

    private static final Duration EXIT_PATIENCE = Duration.ofSeconds(1);

    /** The output and then the error; empty before {@link #install}. */
    private static volatile List<QueuedOutput> queues = List.of();

    private StandardStreams() {}

    /** Replaces both streams. Call it once, before the node starts. */
    public static void install() {
        // Binds the console to the original streams, as in the native executable, so that both builds test one path.
        var _ = new ConsoleHandler(ConsoleHandler.Target.SYSTEM_OUT);
        queues = List.of(queue(FileDescriptor.out), queue(FileDescriptor.err));
        System.setOut(new PrintStream(queues.getFirst(), false, System.out.charset()));
        System.setErr(new PrintStream(queues.getLast(), false, System.err.charset()));
        Runtime.getRuntime().addShutdownHook(new Thread(StandardStreams::drain));
    }

    /** Bypasses the original stream, whose lock a blocked write would hold. */
    private static QueuedOutput queue(FileDescriptor stream) {
        return QueuedOutput.start(
                new FileOutputStream(stream),
                QUEUE_BYTES,
                LINE_PATIENCE,
                lines -> LOG.warnf(
                        "dropped %d lines of this log, because it was not read in time; check the program that reads"
                                + " it, such as journald or the container runtime",
                        lines));
    }

    /** Returns the queue for the console log. Quarkus must have read its configuration. */
    private static QueuedOutput logQueue() {
        boolean usesError = ConfigProvider.getConfig()
                .getOptionalValue("quarkus.log.console.stderr", Boolean.class)
                .orElse(false);
        return usesError ? queues.getLast() : queues.getFirst();
    }

    /** Connects the console log as soon as Quarkus has configured it. Call it before Quarkus starts. */
    static void attachLog() {
        if (!queues.isEmpty()) {
            ConsoleRedirect.install(LogContext.getLogContext().getLogger(""), StandardStreams::logQueue);
        }
    }

    /** Gives a slow reader a moment for the last lines. */
    static void drain() {
        queues.forEach(queue -> queue.drain(EXIT_PATIENCE));
    }

    static long droppedLines() {
        return queues.stream().mapToLong(QueuedOutput::dropped).sum();
    }
}
