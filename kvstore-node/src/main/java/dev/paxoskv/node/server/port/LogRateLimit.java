package dev.paxoskv.node.server.port;

import io.quarkus.logging.LoggingFilter;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.jboss.logging.Logger;

/**
 * Limits the messages of each logger and level, so that clients cannot fill the log. Libraries log some invalid requests,
 * and anyone who can reach a port can send them. Debug messages have no limit. Thread-safe.
 */
@LoggingFilter(name = "rate-limit")
public final class LogRateLimit implements Filter {
    static final int MESSAGES = 20;
    static final Duration PERIOD = Duration.ofSeconds(10);

    private static final Logger LOG = Logger.getLogger(LogRateLimit.class);

    private final LongSupplier nanoTime;
    private final Consumer<String> warn;
    private final Map<Source, Integer> counts = new HashMap<>();
    private long periodStart;

    private record Source(String logger, Level level) {}

    /** Creates the filter for Quarkus. */
    public LogRateLimit() {
        this(System::nanoTime, LOG::warn);
    }

    LogRateLimit(LongSupplier nanoTime, Consumer<String> warn) {
        this.nanoTime = nanoTime;
        this.warn = warn;
        periodStart = nanoTime.getAsLong();
    }

    @Override
    public boolean isLoggable(LogRecord message) {
        if (message.getLevel().intValue() < Level.INFO.intValue()) {
            return true;
        }
        Source source = new Source(String.valueOf(message.getLoggerName()), message.getLevel());
        int count = count(source);
        if (count == MESSAGES + 1) {
            warn.accept("dropping log messages of " + source.logger() + " with level " + source.level() + ": more than "
                    + MESSAGES + " in " + PERIOD.toSeconds() + " s");
        }
        return count <= MESSAGES;
    }

    /** Counts a message, and returns the number of messages from its source in this period. */
    private synchronized int count(Source source) {
        long now = nanoTime.getAsLong();
        if (now - periodStart >= PERIOD.toNanos()) {
            periodStart = now;
            counts.clear();
        }
        return counts.merge(source, 1, Integer::sum);
    }
}
