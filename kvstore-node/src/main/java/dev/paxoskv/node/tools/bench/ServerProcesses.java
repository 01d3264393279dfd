package dev.paxoskv.node.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * CPU time and memory of the server processes, read from {@code /proc} on Linux. {@code stat} has the CPU time of all
 * threads in ticks of 10 ms; {@code status} has the current and peak resident memory.
 */
public final class ServerProcesses {
    private static final double TICKS_PER_SECOND = 100;
    /** Indexes of utime and stime among the fields after the command name (proc(5), fields 14 and 15). */
    private static final int USER_TICKS = 11;

    private static final int SYSTEM_TICKS = 12;

    private final Path proc;
    private final List<Long> pids;

    public ServerProcesses(Path proc, List<Long> pids) {
        this.proc = proc;
        this.pids = pids;
    }

    /** Returns true if there are processes to measure and this is Linux. */
    public boolean isMeasurable() {
        return !pids.isEmpty() && Files.isReadable(proc.resolve("self/stat"));
    }

    /** CPU seconds, user and system, of all processes since their start. */
    double cpuSeconds() throws IOException {
        double seconds = 0;
        for (long pid : pids) {
            seconds += cpuSeconds(proc.resolve(Long.toString(pid)));
        }
        return seconds;
    }

    /** CPU seconds of this process. */
    double ownCpuSeconds() throws IOException {
        return cpuSeconds(proc.resolve("self"));
    }

    List<Memory> memory() throws IOException {
        List<Memory> all = new ArrayList<>();
        for (long pid : pids) {
            Path status = proc.resolve(Long.toString(pid)).resolve("status");
            all.add(new Memory(pid, kibibytes(status, "VmRSS:"), kibibytes(status, "VmHWM:")));
        }
        return all;
    }

    /** The command name is in parentheses and may contain anything, so fields are counted from the last parenthesis. */
    private static double cpuSeconds(Path process) throws IOException {
        String stat = Files.readString(process.resolve("stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[SYSTEM_TICKS])) / TICKS_PER_SECOND;
    }

    private static long kibibytes(Path status, String label) throws IOException {
        try (Stream<String> lines = Files.lines(status)) {
            return lines.filter(line -> line.startsWith(label))
                    .map(line -> line.substring(label.length())
                            .toLowerCase(Locale.ROOT)
                            .replace("kb", "")
                            .strip())
                    .mapToLong(Long::parseLong)
                    .findFirst()
                    .orElse(0);
        }
    }

    /** Resident memory of a process in KiB. */
    public record Memory(long pid, long currentKib, long peakKib) {}
}
