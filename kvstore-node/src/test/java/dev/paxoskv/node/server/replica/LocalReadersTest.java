package dev.paxoskv.node.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LocalReadersTest {
    private final List<Boolean> reported = new ArrayList<>();
    private long now;
    private final LocalReaders readers = new LocalReaders(input -> reported.add(input.patient()), () -> now);

    @Test
    void memberIsPatientOnlyWithoutWatchersAndRecentStaleReads() {
        readers.check(false);
        readers.read();
        assertThat(reported).containsExactly(true, false);
        now += TimeUnit.SECONDS.toNanos(1);
        readers.check(false);
        now += TimeUnit.SECONDS.toNanos(1);
        readers.check(true);
        assertThat(reported).containsExactly(true, false);
        readers.check(false);
        assertThat(reported).containsExactly(true, false, true);
    }
}
