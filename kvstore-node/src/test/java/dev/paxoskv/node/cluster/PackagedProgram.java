package dev.paxoskv.node.cluster;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The program in this working copy. The first use creates its AOT caches, unless they exist. With them, a node and a client
 * command need a third of the CPU time to start.
 */
public final class PackagedProgram {
    /** The directory {@code paxoskv.root}, or by default the parent directory. */
    static final Path ROOT =
            Path.of(System.getProperty("paxoskv.root", "..")).toAbsolutePath().normalize();

    public static final Path LAUNCHER = ROOT.resolve("deploy/local/paxoskv");

    /** The switch that each tarball has beside the launcher. */
    public static final Path HAPROXY_SWITCH = ROOT.resolve("deploy/haproxy/paxoskv-switch-haproxy");

    private static final Path HOME = ROOT.resolve("kvstore-node/target/quarkus-app");

    /** Test JVMs that run at the same time wait here until the caches are complete. */
    private static final Path LOCK = ROOT.resolve("kvstore-node/target/aot-cache.lock");

    /** The short tier starts so few nodes that the caches would cost more than they save. */
    private static final boolean SHORT_TIER =
            System.getProperty("test.excludedTags", "").contains("ci");

    static {
        try (FileChannel file = FileChannel.open(LOCK, CREATE, WRITE);
                FileLock _ = file.lock()) {
            if (!SHORT_TIER && !NativeExecutable.isSelected() && !hasCache()) {
                createCache();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private PackagedProgram() {}

    /** The cache of the node is created last. */
    private static boolean hasCache() throws IOException {
        Path cache = HOME.resolve("aot/node.aot");
        Path program = HOME.resolve("quarkus-run.jar");
        return Files.exists(cache)
                && Files.getLastModifiedTime(cache).compareTo(Files.getLastModifiedTime(program)) > 0;
    }

    /** No node runs yet, so none reads a cache that is incomplete. */
    private static void createCache() throws IOException {
        Path sources = ROOT.resolve("kvstore-node/src/main");
        ProcessBuilder builder =
                new ProcessBuilder(sources.resolve("docker/aot-cache").toString(), HOME.toString(), "0");
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment()
                .put(
                        "PAXOSKV_LAUNCHER",
                        sources.resolve("jib/opt/paxoskv/bin/paxoskv").toString());
        try {
            if (builder.inheritIO().start().waitFor() != 0) {
                throw new IOException("no AOT cache was created");
            }
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException("interrupted", interrupted);
        }
    }
}
