package dev.paxoskv.node.platform.memory;

import com.sun.management.OperatingSystemMXBean;
import dev.paxoskv.node.platform.host.HostFeature;
import dev.paxoskv.node.platform.host.ProcFiles;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The limits of the control groups of this process, in version 1 or 2. The limit of a group also holds for those below it. */
public final class ContainerLimits {
    private static final String VARIABLE = "PAXOSKV_MEMORY_LIMIT";
    private static final long LEAST_LIMIT = 64 << 20;
    private static final long NONE = Long.MAX_VALUE;
    private static final Pattern SIZE = Pattern.compile("(\\d{1,18})(?:([KMGT])I?)?B?");
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    /** A line of mountinfo: the group that is mounted, the mount point, the version and the options. */
    private static final Pattern MOUNT = Pattern.compile("\\S+ \\S+ \\S+ (\\S+) /(\\S*) .* - cgroup(2?) \\S* (\\S+)");

    private final Path root;
    private final Consumer<Object> hidden;

    /**
     * Reads the files below this root of the file system.
     *
     * @param hidden gets the cause if a limit may exist, but cannot be read
     */
    ContainerLimits(Path root, Consumer<Object> hidden) {
        this.root = root;
        this.hidden = hidden;
    }

    /**
     * Returns the memory of this process: the setting, or else the limit of the container, or else that of the machine.
     *
     * @throws IllegalArgumentException if the setting is invalid
     */
    public static long memoryOfProcess() {
        String setting = System.getenv().getOrDefault(VARIABLE, "").strip();
        if (!setting.isEmpty()) {
            return size(VARIABLE, setting, LEAST_LIMIT);
        }
        long machine = ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getTotalMemorySize();
        return Math.min(machine, new ContainerLimits(Path.of("/"), HostFeature.MEMORY_LIMIT::reportMissing).memory());
    }

    /** Returns the number of processors that this process can keep busy, rounded up. */
    public static int processorsOfProcess() {
        return (int) Math.min(
                Runtime.getRuntime().availableProcessors(),
                new ContainerLimits(Path.of("/"), HostFeature.CPU_LIMIT::reportMissing).processors());
    }

    /**
     * Reads a size of memory, such as {@code 512Mi} or {@code 2g}. As for the JVM, all units are powers of 1024.
     *
     * @throws IllegalArgumentException if it is not a size, or less than {@code least}
     */
    public static long size(String name, String text, long least) {
        Matcher size = SIZE.matcher(text.toUpperCase(Locale.ROOT));
        if (size.matches()) {
            long number = Long.parseLong(size.group(1));
            int shift = size.group(2) == null ? 0 : 10 * ("KMGT".indexOf(size.group(2)) + 1);
            if (shift < Long.numberOfLeadingZeros(number) && (number << shift) >= least) {
                return number << shift;
            }
        }
        throw new IllegalArgumentException("invalid " + name + " \"" + text
                + "\": expected a size such as 512M or 2G, and at least " + (least >> 20) + "M");
    }

    long memory() {
        long lowest = NONE;
        for (Path group : groups("memory")) {
            for (String file : List.of("memory.max", "memory.limit_in_bytes")) {
                lowest = Math.min(lowest, limit(read(group.resolve(file))));
            }
        }
        return lowest;
    }

    long processors() {
        long lowest = NONE;
        for (Path group : groups("cpu")) {
            String both = read(group.resolve("cpu.max"));
            int space = both.indexOf(' ');
            long quota = limit(space < 0 ? read(group.resolve("cpu.cfs_quota_us")) : both.substring(0, space));
            long period = limit(space < 0 ? read(group.resolve("cpu.cfs_period_us")) : both.substring(space + 1));
            if (quota != NONE && period != NONE) {
                lowest = Math.min(lowest, Math.ceilDiv(quota, period));
            }
        }
        return lowest;
    }

    /** Returns the directories of this process's group and of its visible parents. */
    private List<Path> groups(String controller) {
        List<Path> groups = new ArrayList<>();
        for (String line : read(root.resolve("proc/self/mountinfo")).lines().toList()) {
            Matcher mount = MOUNT.matcher(line);
            if (line.contains(" - cgroup")
                    && mount.matches()
                    && (mount.group(3).equals("2") || lists(mount.group(4), controller))) {
                Path own = ownGroup(mount.group(3).equals("2") ? "" : controller);
                Path mounted = Path.of(unescape(mount.group(1)));
                Path top = root.resolve(unescape(mount.group(2)));
                Path group = own.startsWith(mounted) ? top.resolve(mounted.relativize(own)) : top;
                for (; group != null && group.startsWith(top); group = group.getParent()) {
                    groups.add(group);
                }
            }
        }
        if (groups.stream().noneMatch(group -> Files.exists(group.resolve("cgroup.procs")))) {
            hidden.accept("no control group is visible");
        }
        return groups;
    }

    /** The line of version 2 names no controller. */
    private Path ownGroup(String controller) {
        return read(root.resolve("proc/self/cgroup"))
                .lines()
                .map(line -> line.split(":", 3))
                .filter(fields -> fields.length == 3 && lists(fields[1], controller))
                .map(fields -> Path.of(fields[2]))
                .findFirst()
                .orElse(Path.of("/"));
    }

    private static boolean lists(String list, String word) {
        return ("," + list + ",").contains("," + word + ",");
    }

    private static String unescape(String path) {
        return ESCAPE.matcher(path)
                .replaceAll(octal -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(octal.group(1), 8))));
    }

    /** Without a limit, a file has "max", -1 or a number of 19 digits. */
    private static long limit(String text) {
        return text.matches("[1-9]\\d{0,17}") ? Long.parseLong(text) : NONE;
    }

    /** A group has only the files of its version and of its controllers. */
    private String read(Path file) {
        try {
            return ProcFiles.read(file).strip();
        } catch (IOException unreadable) {
            if (!(unreadable instanceof NoSuchFileException) || file.startsWith(root.resolve("proc"))) {
                hidden.accept(unreadable);
            }
            return "";
        }
    }
}
