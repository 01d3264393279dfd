package dev.paxoskv.node.platform.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceManagerTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"", "@"})
    void reportsToAPathOrAnAbstractName(String prefix) throws IOException {
        assumeTrue(Epoll.isAvailable());
        Path path = directory.resolve("notify");
        Socket systemd = Socket.newSocketDomainDgram();
        try {
            systemd.bind(new DomainSocketAddress(prefix.replace('@', '\0') + path));
            ServiceManager.send(prefix + path, "READY=1");
            ByteBuffer received = ByteBuffer.allocateDirect(64);
            received.limit(systemd.read(received, 0, received.capacity()));
            assertThat(StandardCharsets.US_ASCII.decode(received).toString()).isEqualTo("READY=1");
        } finally {
            systemd.close();
        }
    }

    @Test
    void failsIfNobodyListens() {
        assertThatIOException().isThrownBy(() -> ServiceManager.send(directory + "/missing", "READY=1"));
    }
}
