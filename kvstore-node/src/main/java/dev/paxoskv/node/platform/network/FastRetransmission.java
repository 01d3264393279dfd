package dev.paxoskv.node.platform.network;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.paxoskv.node.platform.host.HostFeature;
import io.netty.channel.ChannelOption;
import io.netty.channel.unix.IntegerUnixChannelOption;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.Map;

/**
 * Socket options with which TCP retransmits lost packets early. By default, Linux waits at least 200 ms, and twice as long
 * after each further loss. So a packet that is lost twice would silence a member for longer than an election timeout.
 */
public final class FastRetransmission {
    private static final int IPPROTO_TCP = 6;

    /** The timeout does not double while only a few packets are in flight. */
    static final ChannelOption<Integer> LINEAR_TIMEOUTS =
            new IntegerUnixChannelOption("TCP_THIN_LINEAR_TIMEOUTS", IPPROTO_TCP, 16);

    /** The lowest timeout in microseconds, since Linux 6.15. The kernel adds the round-trip time. */
    private static final ChannelOption<Integer> MIN_TIMEOUT =
            new IntegerUnixChannelOption("TCP_RTO_MIN_US", IPPROTO_TCP, 45);

    /** More than the 40 ms by which a peer without this option delays its acknowledgments. */
    private static final int MIN_TIMEOUT_MICROS = 50_000;

    /** The highest timeout in milliseconds, since Linux 6.15. Lost acknowledgments inflate the estimated round-trip time. */
    private static final ChannelOption<Integer> MAX_TIMEOUT =
            new IntegerUnixChannelOption("TCP_RTO_MAX_MS", IPPROTO_TCP, 44);

    /** The lowest value that Linux accepts. */
    private static final int MAX_TIMEOUT_MILLIS = 1000;

    /** The name of the congestion control. Netty's options for bytes consume their buffer, so connections cannot share them. */
    private static final ChannelOption<Integer> CONGESTION_CONTROL =
            new IntegerUnixChannelOption("TCP_CONGESTION", IPPROTO_TCP, 13);

    /** Each kernel has Reno, and each user may select it. The four letters of its name fit an integer. */
    private static final int RENO = ByteBuffer.wrap("reno".getBytes(US_ASCII))
            .order(ByteOrder.nativeOrder())
            .getInt();

    private static final Map<ChannelOption<Integer>, Integer> TIMEOUTS =
            Map.of(LINEAR_TIMEOUTS, 1, MIN_TIMEOUT, MIN_TIMEOUT_MICROS, MAX_TIMEOUT, MAX_TIMEOUT_MILLIS);

    private static final Map<ChannelOption<Integer>, Integer> OUTGOING = supported(wanted(defaultCongestionControl()));
    private static final Map<ChannelOption<Integer>, Integer> ACCEPTED = supported(TIMEOUTS);

    private FastRetransmission() {}

    /** Returns the supported options for the connections that a member opens, which carry its messages. None without epoll. */
    public static Map<ChannelOption<Integer>, Integer> forOutgoing() {
        return OUTGOING;
    }

    /**
     * Returns the supported options for the connections that a member accepts. They keep the system's congestion control,
     * because they carry the member's snapshots. While packets are lost, BBR sends these many times faster than Reno.
     */
    public static Map<ChannelOption<Integer>, Integer> forAccepted() {
        return ACCEPTED;
    }

    /**
     * Linux ignores {@link #LINEAR_TIMEOUTS} during slow start. With BBR, a connection that never fills the link stays in slow
     * start, so Reno replaces BBR.
     */
    static Map<ChannelOption<Integer>, Integer> wanted(String defaultCongestionControl) {
        Map<ChannelOption<Integer>, Integer> wanted = new HashMap<>(TIMEOUTS);
        if (defaultCongestionControl.startsWith("bbr")) {
            wanted.put(CONGESTION_CONTROL, RENO);
        }
        return wanted;
    }

    /** Returns the first letters of the name, or nothing if the kernel does not tell. */
    private static String defaultCongestionControl() {
        ByteBuffer name = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.nativeOrder());
        var _ = TcpOptions.work(HostFeature.TCP_CONGESTION, socket -> {
            name.putInt(0, socket.getOption(CONGESTION_CONTROL));
            return true;
        });
        return new String(name.array(), US_ASCII).trim();
    }

    /** Netty would close each connection with an option that the kernel rejects. */
    static Map<ChannelOption<Integer>, Integer> supported(Map<ChannelOption<Integer>, Integer> wanted) {
        Map<ChannelOption<Integer>, Integer> supported = new HashMap<>(wanted);
        supported
                .entrySet()
                .removeIf(option -> !TcpOptions.work(
                        featureOf(option.getKey()), socket -> socket.setOption(option.getKey(), option.getValue())));
        return Map.copyOf(supported);
    }

    private static HostFeature featureOf(ChannelOption<Integer> option) {
        if (option.equals(LINEAR_TIMEOUTS)) {
            return HostFeature.TCP_LINEAR_TIMEOUTS;
        }
        return option.equals(CONGESTION_CONTROL) ? HostFeature.TCP_CONGESTION : HostFeature.TCP_TIMEOUT_BOUNDS;
    }
}
