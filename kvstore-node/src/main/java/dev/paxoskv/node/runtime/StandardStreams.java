package dev.paxoskv.node.runtime;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.logging.Handler;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jboss.logging.Logger;
import org.jboss.logmanager.ExtHandler;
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
                lines -> LOG.warnf("dropped %d lines of this log, because it was not read in time", lines));
    }

    /**
     * Connects the console log after Quarkus has configured it. Its handler keeps the streams that it saw when its class was
     * initialized, which for the native executable can be during the build.
     */
    static void attachLog() {
        if (queues.isEmpty()) {
            return;
        }
        boolean usesError = ConfigProvider.getConfig()
                .getOptionalValue("quarkus.log.console.stderr", Boolean.class)
                .orElse(false);
        consoles(java.util.logging.Logger.getLogger("").getHandlers())
                .findFirst()
                .ifPresent(console -> console.setOutputStream(usesError ? queues.getLast() : queues.getFirst()));
    }

    private static Stream<ConsoleHandler> consoles(Handler[] handlers) {
        return Stream.of(handlers).flatMap(handler -> switch (handler) {
            case ConsoleHandler console -> Stream.of(console);
            case ExtHandler parent -> consoles(parent.getHandlers());
            default -> Stream.empty();
        });
    }

    /** Gives a slow reader a moment for the last lines. */
    static void drain() {
        queues.forEach(queue -> queue.drain(EXIT_PATIENCE));
    }

    static long droppedLines() {
        return queues.stream().mapToLong(QueuedOutput::dropped).sum();
    }
}
