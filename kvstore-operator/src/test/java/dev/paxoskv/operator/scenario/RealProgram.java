package dev.paxoskv.operator.scenario;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the packaged node as a container runtime would: with the arguments, the environment and the mounts of the container.
 * All processes end with this JVM.
 */
final class RealProgram {

    private static final Pattern REFERENCE = Pattern.compile("\\$\\(([A-Za-z_][A-Za-z0-9_]*)\\)");
    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> RUNNING.forEach(Process::destroyForcibly)));
    }

    private RealProgram() {}

    /** The launcher in this working copy. Fails if the node is not built. */
    static Path launcher() {
        Path root = Path.of(System.getProperty("paxoskv.root", ".."))
                .toAbsolutePath()
                .normalize();
        Path jar = root.resolve(Path.of("kvstore-node", "target", "quarkus-app", "quarkus-run.jar"));
        if (!Files.isReadable(jar)) {
            throw new IllegalStateException("the node is not built yet: " + jar
                    + " is missing; run ./mvnw package -Dquick -DskipTests -pl kvstore-node");
        }
        return root.resolve(Path.of("deploy", "local", "paxoskv"));
    }

    /**
     * Starts the program of a container.
     *
     * @param pod the metadata of the pod or its job, for references in the environment
     * @param mounted the directories and files that replace the mounts, by their paths in the container
     * @param more additional variables that replace the address and the DNS of a pod
     */
    static Process start(
            Container container, ObjectMeta pod, Map<String, Path> mounted, Map<String, String> more, Path log) {
        Map<String, String> environment = environment(container, pod);
        environment.replaceAll((_, value) -> toHostPath(value, mounted));
        environment.remove("PAXOSKV_READY_FILE"); // all processes of this machine would share it
        more.forEach((name, value) -> environment.merge(name, value, (given, added) -> given + " " + added));
        List<String> command = new ArrayList<>(List.of(launcher().toString()));
        container.getArgs().forEach(argument -> command.add(toHostPath(expand(argument, environment), mounted)));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().keySet().retainAll(Set.of("PATH", "HOME", "TMPDIR", "NATIVE_PAXOSKV"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().putAll(environment);
        try {
            Process process = builder.start();
            RUNNING.add(process);
            process.getOutputStream().close();
            return process;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The path at which the container mounts a volume. */
    static String mountPath(Container container, String volume) {
        return container.getVolumeMounts().stream()
                .filter(candidate -> candidate.getName().equals(volume))
                .map(VolumeMount::getMountPath)
                .findFirst()
                .orElseThrow();
    }

    /** Converts a mounted path in the container to a path on this machine. Returns other values unchanged. */
    private static String toHostPath(String value, Map<String, Path> mounted) {
        return mounted.entrySet().stream()
                .filter(mount -> value.equals(mount.getKey()) || value.startsWith(mount.getKey() + "/"))
                .map(mount -> mount.getValue() + value.substring(mount.getKey().length()))
                .findFirst()
                .orElse(value);
    }

    /** The environment of a container. As in Kubernetes, variables can refer only to earlier ones. */
    private static Map<String, String> environment(Container container, ObjectMeta pod) {
        Map<String, String> environment = new HashMap<>();
        for (EnvVar variable : container.getEnv()) {
            String value = variable.getValueFrom() == null
                    ? Objects.requireNonNullElse(variable.getValue(), "")
                    : field(variable, pod);
            environment.put(variable.getName(), expand(value, environment));
        }
        return environment;
    }

    private static String expand(String text, Map<String, String> environment) {
        return REFERENCE
                .matcher(text)
                .replaceAll(reference ->
                        Matcher.quoteReplacement(environment.getOrDefault(reference.group(1), reference.group())));
    }

    private static String field(EnvVar variable, ObjectMeta pod) {
        String path = variable.getValueFrom().getFieldRef().getFieldPath();
        return switch (path) {
            case "metadata.name" -> pod.getName();
            case "metadata.namespace" -> pod.getNamespace();
            default -> throw new IllegalArgumentException("unknown field " + path);
        };
    }
}
