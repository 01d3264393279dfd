package dev.paxoskv.node.server.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.bootstrap.logging.QuarkusDelayedHandler;
import java.io.ByteArrayOutputStream;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.jboss.logmanager.LogContext;
import org.jboss.logmanager.Logger;
import org.jboss.logmanager.formatters.PatternFormatter;
import org.jboss.logmanager.handlers.ConsoleHandler;
import org.junit.jupiter.api.Test;

class ConsoleRedirectTest {
    @Test
    void noEarlyRecordReachesTheOriginalStream() {
        ByteArrayOutputStream original = new ByteArrayOutputStream();
        ByteArrayOutputStream queue = new ByteArrayOutputStream();
        ConsoleHandler console = new ConsoleHandler(new PatternFormatter("%s;"));
        console.setOutputStream(original);
        QuarkusDelayedHandler root = new QuarkusDelayedHandler();

        Logger logger = LogContext.create().getLogger("");
        logger.addHandler(root);
        logger.log(record("early"));
        ConsoleRedirect.install(logger, () -> queue);
        logger.log(record("starting"));
        // as Quarkus does
        for (Handler handler : logger.getHandlers()) {
            handler.setFilter(_ -> true);
        }
        root.setHandlers(new Handler[] {console});
        logger.log(record("late"));
        root.close();

        assertThat(original.size()).isZero();
        assertThat(queue.toString(UTF_8)).isEqualTo("early;starting;late;");
    }

    private static LogRecord record(String text) {
        LogRecord record = new LogRecord(Level.SEVERE, text);
        record.setLoggerName("test");
        return record;
    }
}
