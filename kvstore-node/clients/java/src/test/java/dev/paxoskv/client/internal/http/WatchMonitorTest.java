package dev.paxoskv.client.internal.http;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The cluster is at revision 9, and a member has 100 nanoseconds of waiting to reach it. No request is sent. */
class WatchMonitorTest {
    private long ofCluster = 9;
    private final WatchMonitor monitor = new WatchMonitor(
            new RestClient(
                    () -> new Http(null, Duration.ofMinutes(1)),
                    List.of(URI.create("http://unused.invalid")),
                    Terms.LIBRARY),
            Duration.ofNanos(100),
            client -> ofCluster);

    @BeforeEach
    void waitAlmostTooLong() throws IOException {
        for (long waited : List.of(0L, 500L, 50L, 49L)) {
            monitor.progressed(4, waited);
        }
    }

    @Test
    void theWaitsForFrequentReportsAddUp() {
        assertThatThrownBy(() -> monitor.progressed(4, 1)).hasMessageContaining("revision 4 of 9");
    }

    @Test
    void aChangeStartsTheWaitAgain() throws IOException {
        monitor.changed(5);
        monitor.progressed(5, 99);

        assertThatThrownBy(() -> monitor.progressed(5, 1)).hasMessageContaining("revision 5 of 9");
    }

    @Test
    void catchingUpStartsTheWaitAgain() throws IOException {
        ofCluster = 12;
        monitor.progressed(9, 500);

        assertThatCode(() -> monitor.progressed(9, 99)).doesNotThrowAnyException();
    }
}
