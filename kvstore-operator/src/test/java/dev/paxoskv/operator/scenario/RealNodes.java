package dev.paxoskv.operator.scenario;

import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.operator.OperatorSettings;
import dev.paxoskv.operator.admin.ClusterTrust;
import dev.paxoskv.operator.admin.HttpNodeAdmin;
import dev.paxoskv.operator.admin.NodeAddress;
import dev.paxoskv.operator.admin.NodeAdmin;
import dev.paxoskv.operator.scenario.NodeRuntime.JobEnd;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the node of each pod as a process. Each pod has its own loopback address, and a restarted pod gets a new one. A hosts
 * file replaces the DNS of the Kubernetes cluster.
 */
final class RealNodes implements NodeRuntime {

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration BETWEEN_PROBES = Duration.ofMillis(300);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration DEATH_LIMIT = Duration.ofSeconds(60);
    private static final int LONGEST_MESSAGE = 2048;
    private static final Duration JOB_LIMIT = Duration.ofMinutes(2);

    /** A running pod. */
    private static final class Running {
        final Pod pod;
        final String volume;
        Process process;
        boolean stopping;
        boolean ready;
        long probedAt = System.nanoTime() - BETWEEN_PROBES.toNanos();

        Running(Pod pod, String volume, Process process) {
            this.pod = pod;
            this.volume = volume;
            this.process = process;
        }
    }

    private final Path directory;
    private final String domain;
    private final NodeAdmin admin;
    private final HttpClient http = AnyCertificate.client(PROBE_TIMEOUT);
    private final Map<String, Running> running = new LinkedHashMap<>();
    private final Map<String, Process> archivers = new HashMap<>();
    private final Map<String, Path> volumes = new HashMap<>();
    private final Map<String, String> names = new TreeMap<>();

    private final LoopbackNetwork network = LoopbackNetwork.reserve();

    /** Containers that ended unexpectedly, with their last output. */
    final List<String> crashes = new ArrayList<>();

    /** The client that reads the Secrets and ConfigMaps that pods mount. */
    @Nullable KubernetesClient kubernetes;

    private int addresses;
    private int disks;

    /**
     * Creates a runtime without nodes.
     *
     * @param domain the part of a DNS name that follows the name of the Service
     */
    RealNodes(Path directory, String domain, OperatorSettings settings) {
        this.directory = directory.toAbsolutePath();
        this.domain = domain;
        this.admin = new HttpNodeAdmin(settings);
        Path _ = RealProgram.launcher();
        publishNames();
    }

    @Override
    public NodeAdmin admin() {
        return admin;
    }

    @Override
    public synchronized String start(Pod pod, String volume) {
        addresses++;
        String host = network.host(addresses / 250, addresses % 250 + 1);
        String name = pod.getMetadata().getName();
        names.put(name + "." + SimulatedKubelet.cluster(pod) + "-peers." + domain, host);
        publishNames();
        running.put(host, new Running(pod, volume, start(pod, disk(volume), host)));
        return host;
    }

    /**
     * Starts the container of an archiver, which listens only on the address of its pod. Returns this address.
     *
     * @param claims the UIDs of the mounted claims, by the names of the volumes in the pod
     */
    synchronized String startArchiver(Pod pod, Map<String, String> claims) {
        addresses++;
        String host = network.host(addresses / 250, addresses % 250 + 1);
        String name = pod.getMetadata().getName();
        Container container = pod.getSpec().getContainers().getFirst().edit().build();
        container.getArgs().replaceAll(argument -> argument.replace("0.0.0.0", host));
        Map<String, Path> mounted = files(name, pod.getMetadata().getNamespace(), pod.getSpec());
        claims.forEach((volume, claim) -> mounted.put(RealProgram.mountPath(container, volume), disk(claim)));
        try {
            archivers.put(host, RealProgram.start(container, pod.getMetadata(), mounted, serviceNames(name), log(pod)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return host;
    }

    private Process start(Pod pod, Path disk, String host) {
        Container container = pod.getSpec().getContainers().getFirst();
        Map<String, Path> mounted =
                files(pod.getMetadata().getName(), pod.getMetadata().getNamespace(), pod.getSpec());
        mounted.put(RealProgram.mountPath(container, "data"), disk);
        return RealProgram.start(
                container,
                pod.getMetadata(),
                mounted,
                Map.of("PAXOSKV_LISTEN", host, "PAXOSKV_JAVA_OPTS", "-Djdk.net.hosts.file=" + hosts()),
                log(pod));
    }

    /**
     * Writes the mounted Secrets and ConfigMaps of a pod to files. Returns the directories by their paths in the container.
     */
    private Map<String, Path> files(String name, String namespace, PodSpec spec) {
        Map<String, Path> mounted = new HashMap<>();
        for (Volume volume : spec.getVolumes()) {
            Map<String, String> data = new HashMap<>();
            if (volume.getSecret() != null) {
                Objects.requireNonNull(kubernetes)
                        .secrets()
                        .inNamespace(namespace)
                        .withName(volume.getSecret().getSecretName())
                        .get()
                        .getData()
                        .forEach((key, value) ->
                                data.put(key, new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8)));
            } else if (volume.getConfigMap() != null) {
                data.putAll(Objects.requireNonNull(kubernetes)
                        .configMaps()
                        .inNamespace(namespace)
                        .withName(volume.getConfigMap().getName())
                        .get()
                        .getData());
            }
            if (!data.isEmpty()) {
                Path files = directory.resolve("files-" + name + "-" + volume.getName());
                write(files, data);
                mounted.put(RealProgram.mountPath(spec.getContainers().getFirst(), volume.getName()), files);
            }
        }
        return mounted;
    }

    private static void write(Path files, Map<String, String> data) {
        try {
            Files.createDirectories(files);
            for (Map.Entry<String, String> file : data.entrySet()) {
                Files.writeString(files.resolve(file.getKey()), file.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The URL of a node for clients, with TLS if the node accepts it. */
    String url(String host) {
        Pod pod;
        synchronized (this) {
            pod = Objects.requireNonNull(running.get(host)).pod;
        }
        return (isPlain(pod) ? "http://" : "https://") + host + ":4000";
    }

    private static boolean isPlain(Pod pod) {
        return !pod.getMetadata().getAnnotations().containsKey("paxoskv.dev/tls");
    }

    /**
     * The Secret for applications of a node's cluster. Empty if the cluster has none, or if the node has stopped.
     *
     * @param url the URL of the node
     */
    Optional<Secret> login(String url) {
        Running node;
        synchronized (this) {
            node = running.get(URI.create(url).getHost());
        }
        return Optional.ofNullable(node).map(running -> secret(running.pod, "-app"));
    }

    /** A Secret of a pod's cluster. Null if it does not exist. */
    private @Nullable Secret secret(Pod pod, String suffix) {
        return Objects.requireNonNull(kubernetes)
                .secrets()
                .inNamespace(pod.getMetadata().getNamespace())
                .withName(SimulatedKubelet.cluster(pod) + suffix)
                .get();
    }

    private Path log(Pod pod) {
        return directory.resolve(pod.getMetadata().getName() + ".log");
    }

    private Path newDisk() {
        try {
            return Files.createDirectories(directory.resolve("disk-" + ++disks));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path hosts() {
        return directory.resolve("hosts");
    }

    /** Replaces the hosts file atomically, because a node may read it at any time. */
    private void publishNames() {
        try {
            Path next = directory.resolve("hosts.next");
            Files.write(next, lines());
            Files.move(next, hosts(), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> lines() {
        List<String> lines = new ArrayList<>(List.of("127.0.0.1 localhost"));
        names.forEach((name, host) -> lines.add(host + " " + name));
        return lines;
    }

    /** Sends SIGTERM, as a kubelet does. */
    @Override
    public synchronized void stop(String host) {
        Optional.ofNullable(archivers.get(host)).ifPresent(Process::destroy);
        Running stopped = running.get(host);
        if (stopped != null) {
            stopped.stopping = true;
            stopped.process.destroy();
        }
    }

    @Override
    public synchronized boolean isMounted(String volume) {
        return running.values().stream().anyMatch(pod -> pod.volume.equals(volume));
    }

    @Override
    public synchronized void tick() {
        running.entrySet().removeIf(entry -> {
            Running pod = entry.getValue();
            boolean ended = !pod.process.isAlive();
            if (ended && !pod.stopping) {
                crashes.add(pod.pod.getMetadata().getName() + " ended with exit code " + pod.process.exitValue());
                pod.process = start(pod.pod, Objects.requireNonNull(volumes.get(pod.volume)), entry.getKey());
            }
            return ended && pod.stopping;
        });
    }

    /** Longer than for simulated nodes: the processes need the processors, above all while they start. */
    @Override
    public Duration pause() {
        return PAUSE;
    }

    @Override
    public boolean isReady(String host) {
        Running pod;
        synchronized (this) {
            pod = running.get(host);
        }
        if (pod == null || pod.stopping) {
            return false;
        }
        if (System.nanoTime() - pod.probedAt >= BETWEEN_PROBES.toNanos()) {
            pod.ready = probe(host, pod.pod.getSpec().getContainers().getFirst());
            pod.probedAt = System.nanoTime();
        }
        return pod.ready;
    }

    private boolean probe(String host, Container container) {
        HTTPGetAction get = container.getReadinessProbe().getHttpGet();
        int port = container.getPorts().stream()
                .filter(candidate -> candidate.getName().equals(get.getPort().getStrVal()))
                .mapToInt(ContainerPort::getContainerPort)
                .findFirst()
                .orElseThrow();
        try {
            return http.send(
                                    HttpRequest.newBuilder(
                                                    URI.create(Objects.requireNonNullElse(get.getScheme(), "http")
                                                                    .toLowerCase(Locale.ROOT)
                                                            + "://" + host + ":" + port + get.getPath()))
                                            .timeout(PROBE_TIMEOUT)
                                            .build(),
                                    BodyHandlers.discarding())
                            .statusCode()
                    == 200;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public @Nullable String trouble(String host) {
        return null;
    }

    /** Simulates a disk failure, which also kills the processes that use the disk. */
    @Override
    public synchronized void wipe(String volume) {
        running.values().stream().filter(pod -> pod.volume.equals(volume)).forEach(pod -> {
            pod.stopping = true;
            kill(pod.process);
        });
        volumes.remove(volume);
    }

    private static void kill(Process process) {
        try {
            if (!process.destroyForcibly().waitFor(DEATH_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                throw new IllegalStateException("a node is still running after SIGKILL");
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public Optional<JobEnd> execute(Job job, Map<String, String> claims) {
        String name = job.getMetadata().getName();
        Container container =
                job.getSpec().getTemplate().getSpec().getContainers().getFirst();
        Path messageFile = directory.resolve(name + ".message");
        Path log = directory.resolve(name + ".log");
        Map<String, Path> mounted = files(
                name,
                job.getMetadata().getNamespace(),
                job.getSpec().getTemplate().getSpec());
        mounted.put(container.getTerminationMessagePath(), messageFile);
        claims.forEach((volume, claim) -> mounted.put(RealProgram.mountPath(container, volume), disk(claim)));
        try {
            boolean succeeded =
                    ended(name, RealProgram.start(container, job.getMetadata(), mounted, serviceNames(name), log)) == 0;
            return Optional.of(new JobEnd(succeeded, message(messageFile, succeeded, log)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The termination message, as a kubelet reads it: the content of the file, or the end of the log of a failed program.
     */
    private static String message(Path messageFile, boolean succeeded, Path log) throws IOException {
        String left = Files.exists(messageFile) ? Files.readString(messageFile) : "";
        if (succeeded || !left.isEmpty()) {
            return left;
        }
        String all = Files.readString(log);
        return all.substring(Math.max(0, all.length() - LONGEST_MESSAGE));
    }

    private static int ended(String job, Process process) {
        try {
            if (!process.waitFor(JOB_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                kill(process);
                throw new IllegalStateException("timed out waiting for the job " + job);
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The directory that replaces the volume of a claim. */
    synchronized Path disk(String claim) {
        return volumes.computeIfAbsent(claim, _ -> newDisk());
    }

    /** Writes a hosts file in which the Service of each cluster resolves to one of its ready nodes. */
    private synchronized Map<String, String> serviceNames(String job) throws IOException {
        List<String> lines = lines();
        for (String cluster : new TreeSet<>(running.values().stream()
                .map(member -> SimulatedKubelet.cluster(member.pod))
                .toList())) {
            ready(cluster).stream().findFirst().ifPresent(host -> lines.add(host + " " + cluster + "." + domain));
        }
        Path file = Files.write(directory.resolve(job + ".hosts"), lines);
        return Map.of("PAXOSKV_JAVA_OPTS", "-Djdk.net.hosts.file=" + file);
    }

    /** The addresses of the ready nodes of a cluster. */
    synchronized List<String> ready(String cluster) {
        return running.entrySet().stream()
                .filter(entry -> SimulatedKubelet.cluster(entry.getValue().pod).equals(cluster))
                .filter(entry -> entry.getValue().ready && !entry.getValue().stopping)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The URL of a ready node of the cluster demo. Null if there is none. */
    synchronized @Nullable String endpoint() {
        List<String> ready = ready("demo");
        return ready.isEmpty()
                ? null
                : url(ready.get(ThreadLocalRandom.current().nextInt(ready.size())));
    }

    /** Whether all running nodes have applied the same log index. */
    boolean areCaughtUp() {
        List<NodeAddress> hosts;
        synchronized (this) {
            hosts = running.entrySet().stream()
                    .map(entry -> new NodeAddress(entry.getKey(), trust(entry.getValue().pod)))
                    .toList();
        }
        Map<NodeAddress, AdminWire.Status> statuses = admin.statuses(hosts);
        return statuses.size() == hosts.size()
                && statuses.values().stream()
                                .map(AdminWire.Status::appliedIndex)
                                .distinct()
                                .count()
                        == 1;
    }

    private @Nullable ClusterTrust trust(Pod pod) {
        if (isPlain(pod)) {
            return null;
        }
        Secret root = Objects.requireNonNull(secret(pod, "-root-tls"));
        return new ClusterTrust(
                NodeCertificate.text(root, "ca.crt"),
                SimulatedKubelet.cluster(pod) + "-peers." + domain,
                NodeCertificate.login(root));
    }

    @Override
    public synchronized void close() {
        running.values().forEach(pod -> kill(pod.process));
        archivers.values().forEach(RealNodes::kill);
        running.clear();
        network.close();
    }
}
