package dev.paxoskv.node.platform.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceWatchdogTest {
    @Test
    void theShippedUnitGetsAWatchdogOfAMinute(@TempDir Path directory) throws IOException {
        assumeTrue(Epoll.isAvailable());
        List<String> unit = Files.readAllLines(Path.of("..", "deploy", "systemd", "paxoskv.service"));
        assertThat(unit).contains("NotifyAccess=main").noneMatch(line -> line.startsWith("WatchdogSec="));
        String[] variable = unit.stream()
                .filter(line -> line.startsWith("Environment=WATCHDOG"))
                .findFirst()
                .orElseThrow()
                .split("=", -1);
        String address = directory.resolve("notify").toString();
        ServiceWatchdog watchdog = ServiceWatchdog.of(Map.of("NOTIFY_SOCKET", address, variable[1], variable[2]))
                .orElseThrow();
        watchdog.reportAlive(); // nobody listens yet

        Socket systemd = Socket.newSocketDomainDgram();
        try {
            systemd.bind(new DomainSocketAddress(address));
            watchdog.reportAlive();

            ByteBuffer received = ByteBuffer.allocateDirect(64);
            received.limit(systemd.read(received, 0, received.capacity()));
            assertThat(StandardCharsets.US_ASCII.decode(received).toString())
                    .isEqualTo("WATCHDOG_USEC=60000000\nWATCHDOG=1");
            assertThat(watchdog.interval()).isEqualTo(Duration.ofSeconds(10));
        } finally {
            systemd.close();
        }
    }

    @Test
    void onlyAValidLimitForThisProcessCounts() {
        String self = Long.toString(ProcessHandle.current().pid());

        assertThat(ServiceWatchdog.of(Map.of("NOTIFY_SOCKET", "s", "WATCHDOG_USEC", "5", "WATCHDOG_PID", self)))
                .isPresent();
        assertThat(ServiceWatchdog.of(Map.of("NOTIFY_SOCKET", "s", "WATCHDOG_USEC", "5", "WATCHDOG_PID", self + "0")))
                .isEmpty();
        assertThat(ServiceWatchdog.of(Map.of("WATCHDOG_USEC", "5"))).isEmpty();
        for (String limit : List.of("", "0", "-1", "60s", "9".repeat(19))) {
            assertThat(ServiceWatchdog.of(Map.of("NOTIFY_SOCKET", "s", "WATCHDOG_USEC", limit)))
                    .isEmpty();
        }
    }
}
