package dev.paxoskv.node.main.node;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.paxoskv.client.internal.http.ClusterCalls;
import dev.paxoskv.client.internal.http.Http;
import dev.paxoskv.client.internal.http.HttpReply;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.data.storage.PrivateFiles;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.platform.input.TextReader;
import dev.paxoskv.node.server.config.SettingFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The processes of a local cluster and their shared directory. A file records the processes, one per line, so that later
 * commands find them.
 */
final class LocalCluster {
    private static final Duration READY_LIMIT = Duration.ofMinutes(3);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(15);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int LAST_LINES = 8;
    private static final int MAX_FILE_CHARS = 1 << 20;

    /** Has the history to keep. A cluster that was created without this file has the default of nodes. */
    private static final String RETENTION_FILE = "retention";

    private final Path data;
    private final Supplier<Path> launcher;
    private final Path processes;

    /**
     * A cluster with its data in this directory.
     *
     * @param launcher finds the program that starts nodes
     */
    LocalCluster(Path data, Supplier<Path> launcher) {
        this.data = data;
        this.launcher = launcher;
        this.processes = data.resolve("local.processes");
    }

    /**
     * Returns the certificates of a secure cluster, and null for others. A secure cluster stays secure, because its data
     * contains its users.
     *
     * @param secure whether to create certificates if there are none
     */
    @Nullable LocalTls tls(boolean secure) {
        LocalTls tls = new LocalTls(data.resolve("tls"));
        if (tls.exists()) {
            return tls;
        }
        if (!secure) {
            return null;
        }
        requireStopped();
        try {
            tls.create();
            return tls;
        } catch (IOException failure) {
            throw new CommandFailure(
                    ExitCode.ERROR, "cannot create certificates in " + data + ": " + failure.getMessage());
        }
    }

    /** Whether no cluster was started in the directory yet. */
    boolean isNew() {
        return !Files.exists(data.resolve("cluster.json"));
    }

    /** Fails if a node is running. */
    void requireStopped() {
        if (!running().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    "a cluster is already running in " + data + "; stop it with " + LocalHints.stopCommand(data));
        }
    }

    /**
     * Starts the nodes that are not running, with TLS if there are certificates. Returns all nodes. They may not be ready yet.
     */
    List<LocalNode> start(int count, @Nullable LocalTls tls) {
        List<LocalNode> nodes = new ArrayList<>();
        try {
            PrivateFiles.createDirectories(data);
            Path file = clusterFile(count);
            Map<Integer, ProcessHandle> running = running();
            for (int index = 0; index < count; index++) {
                @Nullable ProcessHandle handle = running.get(index);
                nodes.add(handle == null ? start(file, index, tls) : new LocalNode(index, handle, null, log(index)));
            }
            Files.write(processes, nodes.stream().map(LocalCluster::record).toList());
            return nodes;
        } catch (IOException failure) {
            stopStarted(nodes);
            throw new CommandFailure(ExitCode.ERROR, "cannot start the nodes in " + data + ": " + failure);
        }
    }

    /** Returns the cluster file; fails if the existing data has a different number of nodes. */
    private Path clusterFile(int nodes) throws IOException {
        Path file = data.resolve("cluster.json");
        String wanted = clusterJson(nodes);
        if (!Files.exists(file)) {
            Files.writeString(data.resolve(RETENTION_FILE), "1h\n");
            Files.writeString(file, wanted);
        } else if (!TextReader.readString(file, MAX_FILE_CHARS).equals(wanted)) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    data + " contains another cluster: " + file + " does not list " + nodes
                            + " nodes on the usual ports. Start it with the same --nodes as before, or use another"
                            + " --data");
        }
        return file;
    }

    private String clusterJson(int nodes) {
        List<String> lines = new ArrayList<>();
        for (int index = 0; index < nodes; index++) {
            lines.add("  {\"data\": \""
                    + String.valueOf(JsonStringEncoder.getInstance()
                            .quoteAsString(data.resolve("n" + (index + 1)).toString()))
                    + "\", \"rpc\": \"" + LocalNode.peerAddress(index) + "\", \"store\": \""
                    + LocalNode.httpAddress(index) + "\", \"grpc\": \"" + LocalNode.grpcAddress(index) + "\"}");
        }
        return "[\n" + String.join(",\n", lines) + "\n]\n";
    }

    private Path log(int index) {
        return data.resolve("n" + (index + 1) + ".log");
    }

    private LocalNode start(Path file, int index, @Nullable LocalTls tls) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                launcher.get().toString(), "node", "--cluster", file.toString(), "--index", Integer.toString(index)));
        if (tls != null) {
            command.addAll(tls.nodeOptions());
        }
        ProcessBuilder builder = new ProcessBuilder(command);
        Path retention = data.resolve(RETENTION_FILE);
        // a variable would override the user's file
        if (Files.exists(retention) && !SettingFiles.isInProperties("paxoskv.compaction.retention")) {
            builder.environment()
                    .putIfAbsent(
                            "PAXOSKV_COMPACTION_RETENTION",
                            TextReader.readString(retention, MAX_FILE_CHARS).strip());
        }
        Process process = builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log(index).toFile()))
                .start();
        process.getOutputStream().close();
        return new LocalNode(index, process.toHandle(), process, log(index));
    }

    /**
     * Waits until every node is ready, and a secure cluster has its administrator. If a node ends or takes too long, stops
     * the nodes that this command has started.
     */
    void awaitReady(List<LocalNode> nodes, @Nullable LocalTls tls) {
        long end = System.nanoTime() + READY_LIMIT.toNanos();
        String scheme = tls == null ? "http://" : "https://";
        try (Http http = client(tls)) {
            for (LocalNode node : nodes) {
                while (!isReady(http, scheme, node)) {
                    Optional<LocalNode> ended = nodes.stream()
                            .filter(other -> !other.handle().isAlive())
                            .findFirst();
                    if (ended.isPresent() || System.nanoTime() > end) {
                        String reason = whyNotReady(ended.orElse(node)); // before the nodes are stopped
                        stopStarted(nodes);
                        throw new CommandFailure(ExitCode.ERROR, reason);
                    }
                    LockSupport.parkNanos(POLL_NANOS);
                }
            }
            if (tls != null) {
                new LocalAdministrator(http, URI.create(scheme + LocalNode.httpAddress(0))).create();
            }
        }
    }

    private static Http client(@Nullable LocalTls tls) {
        try {
            return new Http(tls == null ? null : tls.clientContext().getSocketFactory(), Duration.ofSeconds(15));
        } catch (IOException unusable) {
            throw new CommandFailure(ExitCode.ERROR, String.valueOf(unusable.getMessage()));
        }
    }

    private static boolean isReady(Http http, String scheme, LocalNode node) {
        URI endpoint = URI.create(scheme + LocalNode.httpAddress(node.index()));
        try {
            HttpReply reply = http.send(endpoint, "GET", ClusterCalls.NODE_READY.target(), new byte[0], Map.of());
            reply.body().transferTo(OutputStream.nullOutputStream()); // keeps the connection
            return node.handle().isAlive() && reply.status() == 200;
        } catch (IOException notYet) {
            return false;
        }
    }

    private static String whyNotReady(LocalNode node) {
        String what = node.handle().isAlive()
                ? "node " + node.name() + " is not ready after " + READY_LIMIT.toSeconds() + " s"
                : node.end();
        return what + "; the last lines of " + node.log() + ":\n" + lastLines(node.log());
    }

    private static String lastLines(Path log) {
        try {
            List<String> lines = Files.readAllLines(log);
            return String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
        } catch (IOException unreadable) {
            return "(" + unreadable + ")";
        }
    }

    /**
     * Waits until all nodes have ended, and reports each end. Stops them on request.
     *
     * @return success only if each node has stopped cleanly after that request
     */
    int awaitEnd(List<LocalNode> nodes, CompletableFuture<Void> stopRequest, Console console) {
        List<CompletableFuture<?>> ends = new ArrayList<>();
        for (LocalNode node : nodes) {
            ends.add(node.handle().onExit().thenAccept(_ -> console.err().println(node.end() + "; see " + node.log())));
        }
        CompletableFuture<Void> allEnded = CompletableFuture.allOf(ends.toArray(CompletableFuture[]::new));
        CompletableFuture.anyOf(allEnded, stopRequest).join();
        stopWith(nodes);
        stopStarted(nodes); // in case the file that lists the processes was deleted
        allEnded.join();
        return stopRequest.isDone() && nodes.stream().allMatch(LocalNode::hasSucceeded) ? ExitCode.OK : ExitCode.ERROR;
    }

    private static void stopStarted(List<LocalNode> nodes) {
        stopAll(nodes.stream()
                .filter(node -> node.child() != null)
                .map(LocalNode::handle)
                .toList());
    }

    /** Stops the whole cluster if one of these nodes runs. Otherwise, the recorded processes may belong to a later command. */
    void stopWith(List<LocalNode> nodes) {
        if (nodes.stream().anyMatch(node -> node.handle().isAlive())) {
            stop();
        }
    }

    /** Stops all nodes. Returns how many were running. */
    int stop() {
        List<ProcessHandle> running = List.copyOf(running().values());
        stopAll(running);
        try {
            Files.deleteIfExists(processes);
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot delete " + processes, failure);
        }
        return running.size();
    }

    /** Asks the processes to stop, and kills those that do not. */
    private static void stopAll(List<ProcessHandle> handles) {
        handles.forEach(ProcessHandle::destroy);
        CompletableFuture<?>[] ends =
                handles.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new);
        try {
            CompletableFuture.allOf(ends).get(STOP_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException late) {
            handles.forEach(ProcessHandle::destroyForcibly);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the recorded nodes that are running, by index, without processes that reuse a recorded id. */
    private Map<Integer, ProcessHandle> running() {
        Map<Integer, ProcessHandle> running = new TreeMap<>();
        if (!Files.notExists(processes)) {
            try {
                List<String> lines = Files.readAllLines(processes);
                for (int index = 0; index < lines.size(); index++) {
                    int node = index;
                    recorded(lines.get(index)).ifPresent(handle -> running.put(node, handle));
                }
            } catch (IOException failure) {
                throw new CommandFailure(ExitCode.ERROR, "cannot read " + processes + ": " + Causes.of(failure));
            }
        }
        return running;
    }

    private static String record(LocalNode node) {
        return node.handle().pid() + " " + startedAt(node.handle());
    }

    private static Optional<ProcessHandle> recorded(String line) {
        String[] parts = line.split(" ", 2);
        if (parts.length != 2 || !parts[0].chars().allMatch(Character::isDigit)) {
            return Optional.empty();
        }
        return ProcessHandle.of(Long.parseLong(parts[0]))
                // a killed process exists until its parent has noticed, but no longer has a command
                .filter(handle -> handle.info().command().isPresent())
                .filter(handle -> startedAt(handle).equals(parts[1]));
    }

    private static String startedAt(ProcessHandle handle) {
        return handle.info().startInstant().map(Object::toString).orElse("?");
    }
}
