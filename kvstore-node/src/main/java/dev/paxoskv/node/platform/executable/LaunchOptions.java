package dev.paxoskv.node.platform.executable;

import dev.paxoskv.node.platform.memory.ContainerLimits;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The options of the runtime and the system properties for one command. */
final class LaunchOptions {
    static final String HEAP = "MaxHeapSize";
    static final String YOUNG = "MaxNewSize";
    static final String UNCOLLECTED = "MinHeapSize";

    private static final long MIB = 1 << 20;
    private static final long LEAST_HEAP = 8 * MIB;

    /** The runtime reserves 32 GiB of addresses before the program starts, and the collector needs some for its copies. */
    private static final long MOST_HEAP = 24L << 30;

    /** These commands can build the index of all keys, so they need as much heap as a node. */
    private static final Set<String> LARGE =
            Set.of("recover", "snapshot", "archive", "diff", "revert", "apply", "export", "bench");

    /** The others may share a container with a node. */
    private static final long SMALL_HEAP = 256 * MIB;

    private static final long SMALL_YOUNG = 8 * MIB;
    private static final long LARGE_YOUNG = 24 * MIB;
    private static final long HEAP_OF_ARENA = 128 * MIB;
    private static final int MOST_ARENAS = 4;

    private static final Map<String, String> SIZES = Map.of("-Xmx", HEAP, "-Xmn", YOUNG, "-Xms", UNCOLLECTED);
    private static final Set<String> SWITCHES =
            Set.of("PrintGC", "VerboseGC", "PrintGCTimes", "HeapDumpOnOutOfMemoryError");
    private static final String PERCENTAGE = "-XX:MaxRAMPercentage=";

    final Map<String, Object> runtime = new HashMap<>();
    final Map<String, String> properties = new HashMap<>();

    /**
     * Chooses the options.
     *
     * @param given options for a JVM. Those without a meaning here are ignored, so that both builds can have the same
     * @throws IllegalArgumentException if one of the others has an invalid value
     */
    LaunchOptions(String command, long memory, int processors, String given) {
        Map<String, Long> sizes = new HashMap<>();
        for (String option : given.split("\\s+", -1)) {
            read(option, memory, sizes);
        }
        boolean large = isNode(command) || LARGE.contains(command);
        long usual = large ? memory / 2 : Math.min(memory / 2, SMALL_HEAP);
        long heap = Math.clamp(sizes.getOrDefault(HEAP, usual), LEAST_HEAP, MOST_HEAP);
        long young = sizes.getOrDefault(YOUNG, Math.min(heap / 10, large ? LARGE_YOUNG : SMALL_YOUNG));
        runtime.put(HEAP, heap);
        runtime.put(YOUNG, Math.min(young, heap / 3));
        runtime.put(UNCOLLECTED, Math.min(sizes.getOrDefault(UNCOLLECTED, 0L), heap));
        if (isNode(command)) {
            runtime.put("ExitOnOutOfMemoryError", true);
        }

        suggest("io.netty.availableProcessors", processors);
        suggest("jdk.virtualThreadScheduler.parallelism", processors);
        // By default, virtual threads poll the sockets of other virtual threads. In some native processes, they never
        // wake them.
        suggest("jdk.pollerMode", 1); // platform threads
        suggest("java.util.concurrent.ForkJoinPool.common.parallelism", Math.max(1, processors - 1));
        // each of Netty's pools keeps some MiB
        int arenas = Math.clamp(heap / HEAP_OF_ARENA, 1, Math.min(processors, MOST_ARENAS));
        suggest("io.netty.allocator.numDirectArenas", arenas);
        suggest("io.netty.allocator.numHeapArenas", arenas);
        suggest("io.netty.noUnsafe", false);
        suggest("sun.net.inetaddr.ttl", 3); // a pod comes back with another address
        suggest("org.jline.terminal.provider", "exec"); // needs no foreign functions
    }

    static boolean isNode(String command) {
        return command.equals("node") || command.equals("etcd");
    }

    /** Sets a system property, unless the user has. */
    void suggest(String property, Object value) {
        properties.putIfAbsent(property, value.toString());
    }

    private void read(String option, long memory, Map<String, Long> sizes) {
        String size = option.length() < 4 ? null : SIZES.get(option.substring(0, 4));
        if (size != null) {
            sizes.put(
                    size,
                    ContainerLimits.size(option.substring(0, 4) + " in PAXOSKV_JAVA_OPTS", option.substring(4), MIB));
        } else if (option.startsWith(PERCENTAGE)) {
            String percent = option.substring(PERCENTAGE.length());
            if (!percent.matches("100(\\.0*)?|\\d\\d?(\\.\\d*)?")) {
                throw new IllegalArgumentException(
                        "invalid " + option + " in PAXOSKV_JAVA_OPTS: expected a number up to 100");
            }
            sizes.putIfAbsent(HEAP, (long) (Double.parseDouble(percent) / 100 * (double) memory));
        } else if (option.matches("-D[^=].*")) {
            String[] property = option.substring(2).split("=", 2);
            properties.put(property[0], property.length > 1 ? property[1] : "");
        } else if (option.matches("-XX:[+-].*") && SWITCHES.contains(option.substring(5))) {
            runtime.put(option.substring(5), option.startsWith("-XX:+"));
        }
    }
}
