package dev.paxoskv.node.platform.host;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * What a node uses if Linux offers it. An old kernel, a sandbox or a hardened unit can refuse each of these. The code that gets
 * the refusal continues without the feature, and calls {@link #reportMissing}, so that the log and {@code diagnose} show it. Thread-safe.
 *
 * <p>{@code /proc} itself is not optional, because the C library reads {@code /proc/self/maps}. These need no entry,
 * because the C library, Java and Netty have replacements: {@code getrandom}, {@code madvise}, {@code rseq}, {@code
 * sched_getaffinity}, {@code statx}, {@code TCP_INFO}, {@code TCP_USER_TIMEOUT}, {@code /proc/sys}, and {@code /sys}
 * except for the limits of the cgroup.
 */
public enum HostFeature {
    EPOLL(
            "Netty's library for epoll, so requests need more CPU, lost packets delay writes longer, and small answers can wait"
                    + " behind large ones",
            "The library needs libdl.so.2 and librt.so.1 of glibc, and a temporary or data directory without noexec."),
    TCP_TIMEOUT_BOUNDS(
            "the socket options TCP_RTO_MIN_US and TCP_RTO_MAX_MS, so a lost packet between members is sent again after 200 ms"
                    + " instead of 50 ms",
            "This matters only on a network that loses packets. Linux has these options since 6.15."),
    TCP_LINEAR_TIMEOUTS(
            "the socket option TCP_THIN_LINEAR_TIMEOUTS, so repeated packet loss can cause an election",
            "Allow this option in the sandbox of the node."),
    TCP_CONGESTION(
            "the socket option TCP_CONGESTION, so repeated packet loss can cause an election if the system uses BBR",
            "Allow this option in the sandbox of the node."),
    TCP_UNSENT_LIMIT(
            "the socket option TCP_NOTSENT_LOWAT, so small answers can wait behind a large one on the same connection",
            "Allow this option in the sandbox of the node."),
    TCP_KEEPALIVE(
            "the socket options TCP_KEEPIDLE and TCP_KEEPINTVL, so a firewall can silently drop the connection of a quiet watch",
            "Set net.ipv4.tcp_keepalive_time to 30, or let the clients send pings."),
    MEMORY_LIMIT(
            "the memory limit of its control group, so it plans with the memory of the whole machine",
            "Set PAXOSKV_MEMORY_LIMIT, or let the node read /sys/fs/cgroup and /proc/self."),
    CPU_LIMIT(
            "the CPU limit of its control group, so it starts threads for all processors",
            "Let the node read /sys/fs/cgroup and /proc/self."),
    OPEN_FILE_LIMIT(
            "its limit for open files, so clients can take the descriptors that its disk and its peers need",
            "Let the node read /proc/self/limits."),
    PROCESS_METRICS(
            "the kernel's statistics, so some metrics of its memory and of the processors are missing or wrong",
            "Let the node read /proc/self/status, /proc/self/stat and /proc/stat."),
    IPV6(
            "the list of IPv6 addresses, so it can use only IPv4",
            "If you need IPv6, let the node read /proc/net/if_inet6, which systemd hides with ProcSubset=pid."),
    FREE_SPACE(
            "the free space of its volume, so it cannot reject new data before the volume is full",
            "On such a volume, only PAXOSKV_STORAGE_QUOTA limits the data.");

    /** Other systems are for development, and lack most of the features. */
    private static final boolean IS_LINUX = System.getProperty("os.name").equals("Linux");

    /** The causes are only for the log, because they can name files of the machine. */
    private static final Map<Missing, String> CAUSES = new LinkedHashMap<>();

    private static BiConsumer<Missing, String> observer = (_, _) -> {};

    private final String effect;
    private final String remedy;

    /**
     * A feature that a node lacks. Members send the texts to each other, since another version may not know the feature.
     *
     * @param effect names the feature and the effect of its loss, after the words "runs without"
     */
    public record Missing(String name, String effect, String remedy) {}

    HostFeature(String effect, String remedy) {
        this.effect = effect;
        this.remedy = remedy;
    }

    /** Records that the system has refused this feature. Only the first call counts. */
    public void reportMissing(Object cause) {
        Missing feature = new Missing(name().toLowerCase(Locale.ROOT), effect, remedy);
        synchronized (CAUSES) {
            if (IS_LINUX && CAUSES.putIfAbsent(feature, cause.toString()) == null) {
                observer.accept(feature, cause.toString());
            }
        }
    }

    /** Returns what this process lacks. */
    public static List<Missing> missing() {
        synchronized (CAUSES) {
            return List.copyOf(CAUSES.keySet());
        }
    }

    /** Passes on each missing feature once with its cause, also those that were found before the log was ready. */
    public static void reportTo(BiConsumer<Missing, String> log) {
        synchronized (CAUSES) {
            observer = log;
            CAUSES.forEach(log);
        }
    }
}
