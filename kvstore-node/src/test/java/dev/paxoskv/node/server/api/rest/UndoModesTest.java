package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.tools.backup.archive.ArchiveStore;
import dev.paxoskv.node.tools.backup.archive.ArchivedCluster;
import dev.paxoskv.node.tools.backup.archive.Archiving;
import dev.paxoskv.node.tools.backup.location.ArchiveLocation;
import dev.paxoskv.node.undo.Mistakes;
import dev.paxoskv.node.undo.Selection;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Holds each mode of undo against {@link Mistakes}: over REST, and with the command from the cluster, an archive and a snapshot. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
@Tag("ci")
class UndoModesTest extends HttpTestBase {
    @TempDir
    Path directory;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("paxoskv.undo.seeds", 24));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void overRest(int seed) {
        Mistakes model = made(seed);
        Selection keys = model.plan().selection();
        long older = model.plan().older();

        json(request()
                .post("/api/v1/revert?" + (keys.oneKey() ? "key=" : "prefix=") + new String(keys.prefix(), UTF_8)
                        + (keys.isPartial() ? "&undo=" + (older + 1) : "&to=" + older) + "&plan_revision="
                        + model.plan().newer()
                        + "&only_deleted=" + keys.onlyDeleted() + "&include_leased=" + model.includeLeased()));

        assertUndone(model);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void fromTheCluster(int seed) {
        Mistakes model = made(seed);

        revert(model, List.of());

        assertUndone(model);
    }

    /** The archive may lag, and the cluster has only the revisions after its end. */
    @ParameterizedTest
    @MethodSource("seeds")
    void fromAnArchive(int seed) throws IOException {
        Mistakes model = made(seed);
        int archived = (int) Math.max(model.plan().older() + 1, model.plan().newer() - seed % 5);
        Path location = directory.resolve("archive");
        try (ArchiveStore files = new ArchiveLocation.InDirectory(location).open()) {
            Archiving archiving = new Archiving(ArchivedCluster.withId(LocalKeyValueService.CLUSTER.value()), files);
            archiving.step();
            archiving.write(model.operations().subList(0, archived).toArray(Operation[]::new));
        }
        store.write(new Operation.Compact(archived)).join();

        String errors = revert(model, List.of("--archive", location.toString()));

        assertThat(errors).contains("reading the archive").doesNotContain("an older value");
        assertUndone(model);
    }

    /** The point is inside the snapshot, and the cluster has only the revisions after it. */
    @ParameterizedTest
    @MethodSource("seeds")
    void fromASnapshot(int seed) throws IOException {
        Mistakes model = made(seed);
        int saved = (int) Math.max(model.plan().older() + 1, model.plan().newer() - seed % 5);
        ArchivedCluster earlier = ArchivedCluster.withId(LocalKeyValueService.CLUSTER.value());
        earlier.write(model.operations().subList(0, saved).toArray(Operation[]::new));
        earlier.write(new Operation.Compact(model.plan().older() - seed % 2));
        Path file = directory.resolve("snapshot");
        Files.copy(earlier.snapshot(), file);
        store.write(new Operation.Compact(saved)).join();

        String errors = revert(model, List.of("--snapshot", file.toString()));

        assertThat(errors).contains("reading the snapshot").doesNotContain("an older value");
        assertUndone(model);
    }

    private Mistakes made(int seed) {
        Mistakes model = new Mistakes(seed);
        model.operations().forEach(operation -> store.write(operation).join());
        return model;
    }

    private String revert(Mistakes model, List<String> source) {
        Selection keys = model.plan().selection();
        long older = model.plan().older();
        List<String> command =
                new ArrayList<>(List.of("revert", "--yes", "--endpoints=" + serverUrl(), "--work-dir=" + directory));
        command.addAll(source);
        command.add(keys.isPartial() ? "--undo=" + (older + 1) : "--to=" + older);
        if (!keys.oneKey()) {
            command.add("--prefix");
        }
        command.add(new String(keys.prefix(), UTF_8));
        command.add("--all=" + (keys.prefix().length == 0));
        command.add("--only-deleted=" + keys.onlyDeleted());
        command.add("--include-leased=" + model.includeLeased());
        CommandLineRun run = CommandLineRun.of(command.toArray(String[]::new));
        boolean omitsKeys = run.text().lines().anyMatch(line -> line.startsWith("keep\t") || line.startsWith("skip\t"));
        assertThat(run.exitCode()).as(run.errors()).isEqualTo(omitsKeys ? ExitCode.CONFLICT : ExitCode.OK);
        assertThat(run.errors()).doesNotContain("not atomic");
        return run.errors();
    }

    private static void assertUndone(Mistakes model) {
        JsonObject all = json(request().get("/api/v1/kv"));
        Map<String, String> found = new TreeMap<>();
        all.getJsonArray("items").stream()
                .map(JsonObject.class::cast)
                .forEach(item -> found.put(item.getString("key"), item.getString("value")));
        assertThat(found).isEqualTo(model.expected());
        assertThat(all.getString("revision")).isEqualTo(Long.toString(model.expectedRevision()));
    }
}
