package dev.paxoskv.client;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;

/** A client of two scripted nodes. */
@Timeout(300)
abstract class TwoNodes {
    static final Duration PATIENCE = Duration.ofMinutes(10);

    final ScriptedNode first = new ScriptedNode();
    final ScriptedNode second = new ScriptedNode();
    final PaxosKvClient kv = builder().build();

    final ClientBuilder builder() {
        return PaxosKvClient.builder(first.url(), second.url())
                .timeout(PATIENCE)
                .retryFor(PATIENCE);
    }

    /** Throws a checked exception without declaring it, as Kotlin does. */
    @SuppressWarnings("unchecked")
    static <T extends Throwable> void throwUndeclared(Throwable failure) throws T {
        throw (T) failure;
    }

    @AfterEach
    void stop() throws IOException {
        first.close();
        second.close();
        kv.close();
    }
}
