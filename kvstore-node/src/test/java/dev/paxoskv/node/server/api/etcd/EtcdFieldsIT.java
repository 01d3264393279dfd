package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@link FieldScript} on etcd and on PaxosKV, and looks for what only etcd sets. Clients cannot tell an unset field from a
 * zero, and a zero often has a meaning. Other tests compare values, but must leave out those that depend on the server.
 */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EtcdFieldsIT {
    private static final Path REFERENCE = Path.of("../src-docs/reference/etcd-differences.md");
    private static final String SECTION = "## Fields that stay empty";

    /** etcd's metrics have a line for each method, also before its first call. */
    private static final Pattern SERVED_METHOD =
            Pattern.compile("grpc_server_started_total\\{grpc_method=\"(\\w+)\",grpc_service=\"[\\w.]+\\.(\\w+)\"");

    /**
     * Something that only etcd sets.
     *
     * @param pattern matches the step, a colon, and the path
     * @param documentedAs its name in the reference, which tells the consequence
     */
    private record Gap(String pattern, String documentedAs) {}

    private static final List<Gap> GAPS = List.of(
            new Gap("Maintenance.Downgrade (VALIDATE|ENABLE): (header.*|version)", "`Downgrade`"),
            new Gap(
                    "Maintenance.Status during a downgrade: downgradeInfo.(enabled|targetVersion)",
                    "`Status.downgradeInfo`"),
            new Gap("method: Health.List", "`Health.List`"));

    /** etcd declares these fields, but has no state in which it sets them. */
    private static final List<String> NEVER_SET = List.of(
            "etcdserverpb.DefragmentResponse.header",
            "etcdserverpb.LeaseGrantResponse.error",
            "etcdserverpb.MoveLeaderResponse.header",
            "etcdserverpb.SnapshotResponse.header");

    private final List<String> onlyInEtcd = new ArrayList<>();
    private FieldRecorder etcd;

    @BeforeAll
    void callBothStores(@TempDir Path etcdDirectory, @TempDir Path directory) throws IOException {
        assumeTrue(EtcdProcess.binary().isPresent(), "etcd is not installed");
        Path binary = EtcdProcess.binary().orElseThrow();
        try (FieldScript script = new FieldScript(etcdDirectory, List.of(), node -> node.launchedBy(binary))) {
            script.run();
            etcd = script.recorder;
            List<String> declared =
                    FieldRecorder.METHODS.stream().map(FieldRecorder::name).toList();
            servedMethods(script.ports.getFirst().grpc()).stream()
                    .filter(method -> !declared.contains(method))
                    .forEach(method -> onlyInEtcd.add("method: " + method));
        }
        try (FieldScript script = new FieldScript(directory, List.of("etcd"), UnaryOperator.identity())) {
            script.run();
            etcd.steps.forEach((step, paths) -> paths.stream()
                    .filter(path ->
                            !script.recorder.steps.getOrDefault(step, Set.of()).contains(path))
                    .forEach(path -> onlyInEtcd.add(step + ": " + path)));
        }
    }

    private static List<String> servedMethods(int port) throws IOException {
        try (InputStream metrics =
                URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
            List<String> methods = SERVED_METHOD
                    .matcher(new String(metrics.readAllBytes(), UTF_8))
                    .results()
                    .map(line -> line.group(2) + "." + line.group(1))
                    .toList();
            assertThat(methods).contains("KV.Put");
            return methods;
        }
    }

    @Test
    void allThatEtcdSetsIsSetOrAKnownGap() {
        assertThat(onlyInEtcd)
                .filteredOn(found -> GAPS.stream().noneMatch(gap -> found.matches(gap.pattern())))
                .isEmpty();
    }

    @Test
    void eachGapStillExists() {
        assertThat(GAPS).allSatisfy(gap -> assertThat(onlyInEtcd).anyMatch(found -> found.matches(gap.pattern())));
    }

    @Test
    void theReferenceHasARowForEachGapAndNoOther() throws IOException {
        assertThat(Files.readAllLines(REFERENCE).stream()
                        .dropWhile(line -> !line.equals(SECTION))
                        .skip(1)
                        .takeWhile(line -> !line.startsWith("#"))
                        .filter(line -> line.startsWith("| `"))
                        .map(row -> row.substring(2, row.indexOf(" | "))))
                .containsExactlyInAnyOrderElementsOf(
                        GAPS.stream().map(Gap::documentedAs).toList());
    }

    @Test
    void theScriptCallsEachMethod() {
        assertThat(etcd.answered).containsAll(FieldRecorder.METHODS);
    }

    @Test
    void theScriptMakesEtcdSetEachField() {
        Set<FieldDescriptor> declared = new HashSet<>();
        FieldRecorder.METHODS.forEach(method -> addFields(method.getOutputType(), declared));
        declared.removeAll(etcd.fields);
        assertThat(declared).map(FieldDescriptor::getFullName).containsExactlyInAnyOrderElementsOf(NEVER_SET);
    }

    private static void addFields(Descriptor message, Set<FieldDescriptor> found) {
        for (FieldDescriptor field : message.getFields()) {
            if (found.add(field) && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                addFields(field.getMessageType(), found);
            }
        }
    }
}
