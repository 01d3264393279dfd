package dev.paxoskv.node.server.runtime;

import java.io.OutputStream;
import java.util.function.Supplier;
import java.util.logging.Filter;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.stream.Stream;
import org.jboss.logmanager.ExtHandler;
import org.jboss.logmanager.ExtLogRecord;
import org.jboss.logmanager.Logger;
import org.jboss.logmanager.handlers.ConsoleHandler;
import org.jspecify.annotations.Nullable;

/**
 * Gives the console log another stream before its first line. Its handler keeps the streams that it saw when its class was
 * initialized, which for the native executable is during the build. Quarkus adds that handler and writes the early records in
 * one step, and only a filter runs in between.
 */
final class ConsoleRedirect implements Filter {
    private final Handler root;
    private final Supplier<OutputStream> target;
    private @Nullable ConsoleHandler redirected;

    private ConsoleRedirect(Handler root, Supplier<OutputStream> target) {
        this.root = root;
        this.target = target;
    }

    /**
     * Redirects the console that is, or will be, nested in a handler of a logger. Quarkus replaces the filters of those
     * handlers, so they move one level down.
     */
    static void install(Logger logger, Supplier<OutputStream> target) {
        ExtHandler outer = new ExtHandler() {
            @Override
            protected void doPublish(ExtLogRecord record) {
                publishToNestedHandlers(record);
            }
        };
        for (Handler handler : logger.getHandlers()) {
            handler.setFilter(new ConsoleRedirect(handler, target));
            outer.addHandler(handler);
        }
        logger.setHandlers(new Handler[] {outer});
    }

    @Override
    public synchronized boolean isLoggable(LogRecord record) {
        consoles(root)
                .findFirst()
                .filter(console -> !console.equals(redirected))
                .ifPresent(console -> {
                    redirected = console;
                    console.setOutputStream(target.get());
                });
        return true;
    }

    private static Stream<ConsoleHandler> consoles(Handler handler) {
        return switch (handler) {
            case ConsoleHandler console -> Stream.of(console);
            case ExtHandler parent -> Stream.of(parent.getHandlers()).flatMap(ConsoleRedirect::consoles);
            default -> Stream.empty();
        };
    }
}
