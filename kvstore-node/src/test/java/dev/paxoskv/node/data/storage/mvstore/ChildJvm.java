package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.client.internal.input.Durations;
import dev.paxoskv.node.paxos.PaxosNode;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import java.io.File;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.h2.mvstore.MVStore;
import org.jspecify.annotations.Nullable;

/** Builds the command that runs a class in a separate JVM. */
public final class ChildJvm {
    private ChildJvm() {}

    /** Returns the command line for this main class, which uses the storage and the reference store. */
    static List<String> command(List<String> options, Class<?> main, String... arguments) {
        return command(List.of(MvStoreEngine.class, MVStore.class, MemoryStateStore.class), options, main, arguments);
    }

    /** Returns the command line for this main class, with the core, the client and the modules of the given classes. */
    public static List<String> command(
            List<Class<?>> modules, List<String> options, Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xshare:auto"));
        command.addAll(options);
        String classPath = classPath(
                Stream.concat(Stream.of(main, PaxosNode.class, Durations.class, Nullable.class), modules.stream()));
        command.addAll(List.of("-cp", classPath, main.getName()));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Returns only the required entries: with the full class path of the tests, the JVM would start half as fast. */
    private static String classPath(Stream<Class<?>> classes) {
        return classes.map(type -> Path.of(URI.create(type.getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toString()))
                        .toString())
                .collect(Collectors.joining(File.pathSeparator));
    }
}
