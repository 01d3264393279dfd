package dev.paxoskv.node.cli.common;

import java.util.List;
import java.util.function.Consumer;
import org.jline.utils.Signals;

/**
 * Makes SIGTERM and SIGINT the normal end of a service, until this is closed. By default, Java exits with 128 plus the number
 * of the signal, which supervisors take for a failure. That default is right for a command whose success means that its work is
 * complete. SIGHUP keeps it, and gets a message, because people send that signal to make a service reload its files.
 *
 * <p>A shutdown hook cannot change the exit code without cutting the other hooks short. Java has no standard API for signals,
 * so this uses that of JLine. If Java does not allow a handler, as with {@code -Xrs}, the signal keeps its effect.
 *
 * <p>In the native executable, JLine needs the entries for {@code sun.misc.Signal} in the reachability metadata. {@code
 * ExitCodeIT} fails without them.
 */
public final class StopRequest implements AutoCloseable {
    private static final int AFTER_HANGUP = 129;

    private final List<Runnable> restorers;

    private StopRequest(List<Runnable> restorers) {
        this.restorers = restorers;
    }

    /** Runs the action on a new thread for SIGTERM and SIGINT. It must cause the process to end. */
    public static StopRequest handle(Runnable action) {
        return handle(action, message -> Console.ofProcess().err().println("paxoskv: " + message));
    }

    /** The same for a service with a log. */
    public static StopRequest handle(Runnable action, Consumer<String> log) {
        return new StopRequest(List.of(replace("TERM", action), replace("INT", action), replace("HUP", () -> {
            log.accept("stopping because of SIGHUP: the terminal has closed, or a program has sent this signal."
                    + " It does not reload any file");
            System.exit(AFTER_HANGUP);
        })));
    }

    private static Runnable replace(String signal, Runnable action) {
        Object previous = Signals.register(signal, action);
        return () -> Signals.unregister(signal, previous);
    }

    /** Restores the previous handlers, for the commands that follow in a shell. */
    @Override
    public void close() {
        restorers.forEach(Runnable::run);
    }
}
