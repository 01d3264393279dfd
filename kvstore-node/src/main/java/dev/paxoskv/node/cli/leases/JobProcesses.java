package dev.paxoskv.node.cli.leases;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Starts a program, and finds its processes. A process group would take the terminal from the program, so this remembers its
 * descendants. On Linux, an inherited variable also reveals those whose parent has ended unseen. Used by one thread.
 */
final class JobProcesses {
    private static final String VARIABLE = "PAXOSKV_LOCK_JOB";
    // the fields of /proc/PID/stat after the name
    private static final int STATE = 0;
    private static final int SESSION = 3;
    private static final int THREADS = 17;

    private final String mark = UUID.randomUUID().toString();
    private final Set<ProcessHandle> strangers = ProcessHandle.allProcesses().collect(Collectors.toSet());
    private final Set<ProcessHandle> known = new LinkedHashSet<>();
    private final Process program;

    JobProcesses(ProcessBuilder builder) throws IOException {
        builder.environment().merge(VARIABLE, mark, (outer, own) -> outer + "," + own);
        program = builder.start();
        known.add(program.toHandle());
    }

    Process program() {
        return program;
    }

    /** Remembers the current descendants, parents first, so that a script is stopped before it can start its next step. */
    void track() {
        known.removeIf(process -> !process.isAlive());
        for (ProcessHandle process : List.copyOf(known)) {
            if (process.parent().filter(known::contains).isEmpty()) {
                process.descendants().forEach(known::add);
            }
        }
    }

    /** Returns the processes that have not ended. A daemon is one that has left the session. */
    List<ProcessHandle> running(boolean withDaemons) {
        ProcessHandle.allProcesses()
                .filter(process -> !strangers.contains(process) && !known.contains(process))
                .filter(process -> read(process, "environ").contains(mark))
                .forEach(known::add);
        track();
        String session = field(ProcessHandle.current(), SESSION);
        return known.stream()
                .filter(process -> !isZombie(process))
                .filter(process -> withDaemons || field(process, SESSION).equals(session))
                .toList();
    }

    /** Java counts it as alive, and in a container nothing may ever collect it. */
    private static boolean isZombie(ProcessHandle process) {
        return field(process, STATE).equals("Z") && field(process, THREADS).equals("1");
    }

    private static String field(ProcessHandle process, int index) {
        String stat = read(process, "stat");
        String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
        return index < fields.length ? fields[index] : "";
    }

    private static String read(ProcessHandle process, String file) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), file), ISO_8859_1);
        } catch (IOException _) {
            return ""; // it has ended, it belongs to another user, or this is not Linux
        }
    }
}
