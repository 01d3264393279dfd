package dev.paxoskv.node.aging;

import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.NativeExecutable;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.server.admission.UnreadAnswers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What a node holds while no client calls it. */
final class Baseline {
    /** Every series of these gauges must return to its value before the first call. */
    private static final List<String> GAUGES = List.of(
            "paxoskv_budget_used",
            "paxoskv_read_views",
            "paxoskv_watch_backlog_bytes",
            "paxoskv_watch_clients",
            "paxoskv_watchers",
            "paxoskv_watchers_lagging",
            "paxoskv_pending_reads",
            "paxoskv_pending_writes",
            "paxoskv_leases",
            "paxoskv_memory_leases_bytes");

    private static final String DESCRIPTORS = "process_files_open_files";
    private static final String THREADS = "jvm_threads_live_threads";
    private static final int SPARE_DESCRIPTORS = 4;

    /** Pools of a fixed size start their threads when they first need them. */
    private static final int SPARE_THREADS = 4 + 2 * Runtime.getRuntime().availableProcessors();

    /** For caches and samples that fill once. {@link SteadyGrowth} finds smaller leaks. */
    private static final long SPARE_HEAP_BYTES = 4 << 20;

    private static final Pattern HISTOGRAM_LINE = Pattern.compile("(?m)^ *\\d+: +\\d+ +(\\d+) +(\\S+)");

    private final AgedCluster cluster;
    private final Member member;
    private final Map<String, Double> fresh;
    private final List<Map<String, Long>> beforeHalves = new ArrayList<>();
    private Map<String, Double> warm = Map.of();
    private Map<String, Long> warmHeap = Map.of();
    private String summary = "";

    /** Records the gauges. */
    Baseline(AgedCluster cluster, Member member) {
        this.cluster = cluster;
        this.member = member;
        fresh = cluster.metrics(member);
    }

    /** Records descriptors, threads and heap, which grow once with the first calls of each kind. */
    void warmedUp() {
        warm = cluster.metrics(member);
        warmHeap = liveHeap();
    }

    /** Records the heap for {@link SteadyGrowth}, which needs the classes that only a JVM tells. */
    void beforeHalf() {
        if (!NativeExecutable.isSelected()) {
            beforeHalves.add(liveHeap());
        }
    }

    List<String> missingGauges() {
        List<String> names = fresh.keySet().stream().map(Baseline::nameOf).toList();
        return GAUGES.stream()
                .filter(name -> !names.contains(name))
                .map(name -> member.name() + " has no gauge " + name)
                .toList();
    }

    /** The gauges that are above their baseline, or negative because something was released twice. */
    List<String> wrongGauges() {
        List<String> wrong = new ArrayList<>();
        cluster.metrics(member).forEach((series, value) -> {
            double before = fresh.getOrDefault(series, 0.0);
            if (GAUGES.contains(nameOf(series)) && (value > before || value < 0)) {
                wrong.add("%s: %s went from %.0f to %.0f".formatted(member.name(), series, before, value));
            }
        });
        return wrong;
    }

    /** What the process has more of than after the warm-up. */
    List<String> growth(long callsOfHalf) {
        Map<String, Double> now = cluster.metrics(member);
        Map<String, Long> heap = liveHeap();
        summary = "%s: descriptors %d -> %d, threads %d -> %d, live heap %,d -> %,d KiB; %d leader changes"
                .formatted(
                        member.name(),
                        value(warm, DESCRIPTORS),
                        value(now, DESCRIPTORS),
                        value(warm, THREADS),
                        value(now, THREADS),
                        sum(warmHeap) >> 10,
                        sum(heap) >> 10,
                        value(now, "paxoskv_leader_changes_total"));
        List<String> grown = new ArrayList<>();
        if (value(now, DESCRIPTORS) > value(warm, DESCRIPTORS) + SPARE_DESCRIPTORS) {
            grown.add("too many descriptors on " + summary);
        }
        if (value(now, THREADS) > value(warm, THREADS) + SPARE_THREADS) {
            grown.add("too many threads on " + summary + "; see " + threadDump());
        }
        for (Class<?> type :
                UnreadAnswers.class.getDeclaredClasses()) { // also finds them in versions without the gauge
            if (heap.containsKey(type.getName())) {
                grown.add(member.name() + " still has unread answers on its heap");
            }
        }
        if (!beforeHalves.isEmpty()) {
            SteadyGrowth steady = new SteadyGrowth(beforeHalves.getFirst(), beforeHalves.getLast(), heap);
            summary += "; bytes added in each half: " + steady.largest();
            steady.leaks(callsOfHalf).forEach(type -> grown.add(type + " leaks on " + summary));
        }
        if (sum(heap) > sum(warmHeap) + SPARE_HEAP_BYTES) {
            heap.replaceAll((type, bytes) -> bytes - warmHeap.getOrDefault(type, 0L));
            grown.add("too much heap on " + summary + "; added bytes: "
                    + heap.entrySet().stream()
                            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                            .limit(8)
                            .toList());
        }
        return grown;
    }

    /** The figures of the last call of {@link #growth}. */
    String summary() {
        return summary;
    }

    /**
     * The bytes of each class after a full garbage collection, without the collector's own fillers. For the native
     * executable, only the size of its heap dump.
     */
    private Map<String, Long> liveHeap() {
        try {
            if (NativeExecutable.isSelected()) {
                Path dump =
                        cluster.directory().resolve(member.name() + (warmHeap.isEmpty() ? ".warm.hprof" : ".hprof"));
                return new HashMap<>(Map.of("the heap dump", HeapDump.write(member.process(), dump)));
            }
            Map<String, Long> heap = HISTOGRAM_LINE
                    .matcher(Files.readString(jcmd("GC.class_histogram")))
                    .results()
                    .filter(line -> !line.group(2).contains("jdk.internal.vm.Filler"))
                    .collect(Collectors.toMap(
                            line -> line.group(2), line -> Long.valueOf(line.group(1)), Long::sum, HashMap::new));
            if (heap.isEmpty()) {
                throw new IllegalStateException("jcmd printed no histogram of " + member.name());
            }
            return heap;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private Path threadDump() {
        if (!NativeExecutable.isSelected()) {
            return jcmd("Thread.print");
        }
        member.process().signal("QUIT");
        return cluster.directory().resolve(member.name() + ".log");
    }

    private Path jcmd(String command) {
        Path output = cluster.directory().resolve(member.name() + "." + command);
        Tool.run(
                List.of(
                        System.getProperty("java.home") + "/bin/jcmd",
                        Long.toString(member.process().pid()),
                        command),
                output,
                TestCluster.PATIENCE);
        return output;
    }

    private static long sum(Map<String, Long> heap) {
        return heap.values().stream().mapToLong(Long::longValue).sum();
    }

    private static long value(Map<String, Double> metrics, String name) {
        return Objects.requireNonNull(metrics.get(name), name).longValue();
    }

    private static String nameOf(String series) {
        return series.split("\\{", 2)[0];
    }
}
