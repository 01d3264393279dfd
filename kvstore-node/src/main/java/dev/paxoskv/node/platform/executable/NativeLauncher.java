package dev.paxoskv.node.platform.executable;

import dev.paxoskv.node.platform.memory.ContainerLimits;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.graalvm.nativeimage.ProcessProperties;
import org.graalvm.nativeimage.RuntimeOptions;
import org.graalvm.nativeimage.VMRuntime;

/** Does for the native executable what the script {@code bin/paxoskv} does for the JVM. Must not be loaded on a JVM. */
public final class NativeLauncher {
    private static final int MALLOC_ARENAS = 2;

    private NativeLauncher() {}

    /** Returns the name or path by which this program was called. */
    public static String calledAs() {
        return ProcessProperties.getArgumentVectorProgramName();
    }

    /** Returns the arguments with the command that the name of the program implies. */
    public static String[] withImpliedCommand(String[] args) {
        return ("/" + calledAs()).endsWith("/etcd")
                ? Stream.concat(Stream.of("etcd"), Stream.of(args)).toArray(String[]::new)
                : args;
    }

    /**
     * Prepares the process for a command, before anything has read the size of the heap.
     *
     * @throws IllegalArgumentException if a variable has an invalid value
     */
    public static void prepare(String command) {
        keepClosedOutputClosed();
        Map<String, String> environment = System.getenv();
        int processors = ContainerLimits.processorsOfProcess();
        LaunchOptions options = new LaunchOptions(
                command,
                ContainerLimits.memoryOfProcess(),
                processors,
                environment.getOrDefault("PAXOSKV_JAVA_OPTS", ""));
        if (!environment.containsKey("MALLOC_ARENA_MAX")) {
            CLibrary.mallopt(CLibrary.M_ARENA_MAX, MALLOC_ARENAS);
        }
        options.runtime.forEach(RuntimeOptions::set);
        // Installs the handlers of signals, and fixes the size of the heap. A runtime that reads no arguments waits for
        // this call.
        VMRuntime.initialize();

        options.suggest("cli.terminal", CLibrary.isatty(CLibrary.STDERR) == 1);
        options.suggest("cli.terminal.out", CLibrary.isatty(CLibrary.STDOUT) == 1);
        if (processors < Runtime.getRuntime().availableProcessors()
                && !environment.containsKey("QUARKUS_VERTX_EVENT_LOOPS_POOL_SIZE")) {
            options.suggest("quarkus.vertx.event-loops-pool-size", Math.max(2, processors));
        }
        if (LaunchOptions.isNode(command)) {
            emptyReadyFile(environment.getOrDefault("PAXOSKV_READY_FILE", ""));
        }
        File temporary = new File(environment.getOrDefault("TMPDIR", ""));
        if (temporary.isAbsolute() && temporary.isDirectory() && temporary.canWrite()) {
            options.suggest("java.io.tmpdir", temporary);
        }
        options.properties.forEach(System::setProperty);
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        SystemAuthorities.trust(environment);
        Logger.getLogger("").setLevel(Level.INFO); // or gRPC creates a log record for each frame
    }

    /** The first file that Java closes would turn a closed descriptor into /dev/null, which takes a backup without an error. */
    private static void keepClosedOutputClosed() {
        if (CLibrary.dup2(CLibrary.STDOUT, CLibrary.STDOUT) < 0) {
            System.out.close();
        }
    }

    /** The file may be left from an earlier container of the pod. */
    private static void emptyReadyFile(String path) {
        try {
            if (!path.isEmpty()) {
                Files.writeString(Path.of(path), "");
            }
        } catch (IOException failure) {
            throw new IllegalArgumentException("cannot write " + path + " of PAXOSKV_READY_FILE: " + failure, failure);
        }
    }
}
