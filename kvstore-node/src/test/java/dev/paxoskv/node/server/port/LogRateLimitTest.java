package dev.paxoskv.node.server.port;

import static dev.paxoskv.node.server.port.LogRateLimit.MESSAGES;
import static dev.paxoskv.node.server.port.LogRateLimit.PERIOD;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LogRateLimitTest {
    private static final int FLOOD = 1000;

    private final AtomicLong nanoTime = new AtomicLong();
    private final List<String> warnings = new ArrayList<>();
    private final LogRateLimit limit = new LogRateLimit(nanoTime::get, warnings::add);

    @Test
    void dropsAFloodAndWarnsOnceInEachPeriod() {
        assertThat(flood("io.vertx", Level.SEVERE)).isEqualTo(MESSAGES);
        nanoTime.set(PERIOD.toNanos() - 1);
        assertThat(flood("io.vertx", Level.SEVERE)).isZero();
        assertThat(warnings).singleElement().asString().contains("io.vertx", "SEVERE");

        nanoTime.set(PERIOD.toNanos());

        assertThat(flood("io.vertx", Level.SEVERE)).isEqualTo(MESSAGES);
        assertThat(warnings).hasSize(2);
    }

    @Test
    void aFloodDoesNotHideOtherLoggersOrLevels() {
        assertThat(flood("io.vertx", Level.INFO)).isEqualTo(MESSAGES);
        assertThat(flood("io.vertx", Level.SEVERE)).isEqualTo(MESSAGES);
        assertThat(flood("dev.paxoskv", Level.INFO)).isEqualTo(MESSAGES);
    }

    @Test
    void debugMessagesHaveNoLimit() {
        assertThat(flood("io.vertx", Level.FINE)).isEqualTo(FLOOD);
    }

    /** Returns the number of messages that pass. */
    private long flood(String logger, Level level) {
        LogRecord message = new LogRecord(level, "invalid request");
        message.setLoggerName(logger);
        return IntStream.range(0, FLOOD).filter(_ -> limit.isLoggable(message)).count();
    }
}
