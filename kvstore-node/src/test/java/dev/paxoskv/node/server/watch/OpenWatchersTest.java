package dev.paxoskv.node.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OpenWatchersTest {
    @Test
    void longKeysCountUntilTheirWatcherEnds() {
        OpenWatchers open = new OpenWatchers();
        WatchRequest large = WatchRequest.ofKey(new byte[40_000], 1);
        assertThat(open.add(large, 100_000)).isTrue();
        assertThat(open.add(large, 100_000)).isFalse();
        open.remove(large);

        assertThat(open.add(WatchRequest.ofKey(new byte[10], 1), 100_000)).isTrue();
        open.remove(large);
        assertThat(open.count()).isOne();
        assertThat(open.bytes()).isEqualTo(621);
    }
}
