package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.paxoskv.node.main.etcd.Translated;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.server.port.grpc.ClientLimits;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows {@code --grpc-keepalive-min-time} to the port. */
class PingIntervalTest {
    private static final int PINGS = 10;
    private static final int PING = 6;
    private static final int GO_AWAY = 7;

    @ParameterizedTest
    @CsvSource({"500ms,500", "500000000,500", "5s,5000", "1m,60000", "0,5000", "0s,5000"})
    void theFlagSetsTheInterval(String value, long millis) {
        Translated flags = Translated.of("--grpc-keepalive-min-time=" + value);
        assertThat(flags.config().pingInterval()).hasMillis(millis);
        assertThat(flags.warnings()).isEmpty();
    }

    @Test
    void anInvalidIntervalStopsTheNode() {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> Translated.of("--grpc-keepalive-min-time=soon"))
                .withMessageContainingAll("invalid --grpc-keepalive-min-time", "soon");
    }

    @ParameterizedTest
    @CsvSource({"PT0S,true", "PT1H,false"})
    void thePortPermitsOnlyPingsThatKeepTheInterval(Duration interval, boolean isPermitted) throws IOException {
        try (LocalEtcd etcd = new LocalEtcd(ClientLimits.ofNode().withPingInterval(interval));
                Socket client = new Socket(InetAddress.getLoopbackAddress(), etcd.port)) {
            client.setSoTimeout(60_000);
            client.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(UTF_8));
            client.getOutputStream().write(HexFormat.of().parseHex("000000040000000000")); // empty settings
            int answered = 0;
            while (answered < PINGS && ping(client)) {
                answered++;
            }
            assertThat(answered == PINGS).isEqualTo(isPermitted);
        }
    }

    private static boolean ping(Socket client) throws IOException {
        try {
            client.getOutputStream().write(HexFormat.of().parseHex("000008060000000000" + "00".repeat(8)));
            DataInputStream in = new DataInputStream(client.getInputStream());
            while (true) {
                int lengthAndType = in.readInt();
                in.skipNBytes(5L + (lengthAndType >>> 8));
                int type = lengthAndType & 0xff;
                if (type == PING || type == GO_AWAY) {
                    return type == PING;
                }
            }
        } catch (SocketException | EOFException disconnected) {
            return false;
        }
    }
}
