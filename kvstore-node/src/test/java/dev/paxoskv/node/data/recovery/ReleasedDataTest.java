package dev.paxoskv.node.data.recovery;

import static dev.paxoskv.node.server.service.auth.Applicant.NODE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.released.Release;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.service.auth.Authenticator;
import dev.paxoskv.node.server.service.auth.TokenOptions;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.Author;
import dev.paxoskv.node.statemachine.CutoverState;
import dev.paxoskv.node.statemachine.FollowState;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.FollowOperation.Phase;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Survey;
import dev.paxoskv.node.statemachine.store.Version;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The data directories and snapshots that releases have written open whole. The expected content is what the release itself
 * reported: all keys at each revision, and the leases, users, roles, quotas, classes and authors.
 */
@Tag("ci")
class ReleasedDataTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final byte[] COLOR = "color".getBytes(UTF_8);

    @TempDir
    private Path directory;

    static Stream<Release> releases() {
        return Release.all();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void dataDirectoryOfKilledNodeOpensWhole(Release release) throws Exception {
        release.unpackData(directory);
        JsonNode expected = recorded("data.json");
        try (SingleNode node = new SingleNode(directory.resolve("data"))) {
            assertThat(node.storage().member())
                    .hasToString(expected.get("member_id").asText());
            assertThat(node.storage().genesis().orElseThrow().cluster())
                    .hasToString(expected.get("cluster_id").asText());
            assertContent(node, expected);
        }
        assertWritableAfterRestart(directory.resolve("data"), expected);
    }

    /** Otherwise the test above would not show that the journal is replayed. */
    @ParameterizedTest
    @MethodSource("releases")
    void dataDirectoryHasWritesAfterItsCheckpoint(Release release) throws IOException {
        release.unpackData(directory);
        try (NodeStorage storage = Cluster.ENGINE.open(directory.resolve("data"), StorageOptions.defaults())) {
            Version color = Objects.requireNonNull(storage.state().get(COLOR));
            assertThat(color.value()).asString(UTF_8).isEqualTo("white");
        }
        assertThat(recorded("data.json").get("revisions").findValuesAsText("value"))
                .contains("black");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void snapshotRestoresWhole(Release release) throws Exception {
        release.unpackData(directory);
        Path restored = directory.resolve("restored");
        JsonNode report = snapshotCommand(
                "restore",
                "--data-dir=" + restored,
                "--bump-revision=0",
                "--name=n",
                "--peer=h:3000",
                "--http=h:4000",
                "--grpc=h:5000");
        assertThat(report.path("log_index").asLong()).isPositive();
        JsonNode expected = recorded("snapshot.json");
        try (SingleNode node = new SingleNode(restored)) {
            assertContent(node, expected);
        }
        assertWritableAfterRestart(restored, expected);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void snapshotStatusPrintsWhatTheReleasePrinted(Release release) throws IOException {
        release.unpackData(directory);
        JsonNode status = snapshotCommand("status");
        ObjectNode printed = recorded("snapshot-status.json").deepCopy();
        if (printed.has("slot")) {
            printed.set("log_index", printed.remove("slot"));
        }
        assertThat(printed.properties())
                .isNotEmpty()
                .allSatisfy(field -> assertThat(status.get(field.getKey()))
                        .as(field.getKey())
                        .isEqualTo(field.getValue()));
    }

    @ParameterizedTest
    @CsvSource({
        "2a2e3c3f, snapshot, saved-snapshot, snapshot.json",
        "2a2e3c3f, archive, archive, data.json",
        "04b18252, snapshot, saved-snapshot, snapshot.json",
        "04b18252, archive, archive, data.json",
        "039cfb60, snapshot, saved-snapshot, snapshot.json",
        "039cfb60, archive, archive, data.json",
        "039cfb60, snapshot, from-etcd/snapshot, from-etcd/data.json",
        "039cfb60, archive, from-etcd/archive, from-etcd/data.json",
        "daab74b1, snapshot, saved-snapshot, snapshot.json",
        "daab74b1, archive, archive, data.json",
        "daab74b1, snapshot, from-etcd/snapshot, from-etcd/data.json",
        "daab74b1, archive, from-etcd/archive, from-etcd/data.json",
        "daab74b1, snapshot, from-etcd/live-snapshot, from-etcd/data.json",
        "2d8d786d, snapshot, saved-snapshot, snapshot.json",
        "2d8d786d, archive, archive, data.json",
        "2d8d786d, snapshot, from-etcd/snapshot, from-etcd/data.json",
        "2d8d786d, archive, from-etcd/archive, from-etcd/data.json",
        "2d8d786d, snapshot, from-etcd/live-snapshot, from-etcd/data.json"
    })
    void newerFormatsRestoreWhole(String commit, String command, String source, String content) throws Exception {
        new Release(commit).unpackData(directory);
        assertWritableAfterRestart(restore(command, source), recorded(content));
    }

    @ParameterizedTest
    @CsvSource({
        "04b18252, snapshot",
        "04b18252, archive",
        "039cfb60, snapshot",
        "039cfb60, archive",
        "daab74b1, snapshot",
        "daab74b1, archive",
        "2d8d786d, snapshot",
        "2d8d786d, archive"
    })
    void encryptedBackupsWithAllFeaturesRestoreWhole(String commit, String kind) throws Exception {
        new Release(commit).unpackData(directory);
        Path restored =
                restore(kind, "features/" + kind, "--encryption-key-file=" + directory.resolve("features/keys"));
        assertWritableAfterRestart(restored, recorded("features/data.json"));
    }

    @ParameterizedTest
    @CsvSource({"04b18252", "039cfb60", "daab74b1", "2d8d786d"})
    void dataDirectoryWithAllFeaturesOpensWhole(String commit) throws Exception {
        new Release(commit).unpackData(directory);
        JsonNode expected = recorded("features/configuration.json");
        try (SingleNode node = new SingleNode(directory.resolve("features/data"))) {
            assertContent(node, recorded("features/data.json"));
            Configuration configuration = node.configuration();
            assertThat(configuration.featureLevel())
                    .isEqualTo(FeatureLevel.newest().number());
            assertThat(configuration.members())
                    .map(member -> member.id().toString())
                    .containsExactlyInAnyOrderElementsOf(expected.findValuesAsText("member_id"));
            assertThat(configuration.members())
                    .filteredOn(member -> member.reservation() != null)
                    .hasSize(1);
        }
        assertWritableAfterRestart(directory.resolve("features/data"), recorded("features/data.json"));
    }

    @ParameterizedTest
    @CsvSource({
        "039cfb60, following, FOLLOWING",
        "039cfb60, live, LIVE",
        "daab74b1, following, FOLLOWING",
        "daab74b1, live, LIVE",
        "daab74b1, complete, LIVE",
        "2d8d786d, following, FOLLOWING",
        "2d8d786d, live, LIVE",
        "2d8d786d, complete, LIVE"
    })
    void copyOfAnEtcdOpensWholeAndInItsPhase(String commit, String data, Phase phase) throws Exception {
        new Release(commit).unpackData(directory);
        try (SingleNode node = new SingleNode(directory.resolve("from-etcd/" + data))) {
            assertContent(node, recorded("from-etcd/data.json"));
            assertThat(node.configuration().featureLevel())
                    .isEqualTo(FeatureLevel.newest().number());
            FollowState state = node.read().follow();
            assertThat(state.phase()).isEqualTo(phase);
            assertThat(state.hasFailed()).isFalse();
            assertThat(Long.toUnsignedString(state.source()))
                    .isEqualTo(recorded("from-etcd/source.json").asText());
        }
    }

    @ParameterizedTest
    @CsvSource({"daab74b1, live, true", "daab74b1, complete, false", "2d8d786d, live, true", "2d8d786d, complete, false"
    })
    void copyOfAnEtcdRemembersItsCutover(String commit, String data, boolean holdsLeases) throws Exception {
        new Release(commit).unpackData(directory);
        try (SingleNode node = new SingleNode(directory.resolve("from-etcd/" + data))) {
            CutoverState cutover = node.read().follow().cutover();
            assertThat(cutover.holdsLeases()).isEqualTo(holdsLeases);
            assertThat(cutover.disarmed()).isFalse();
            assertThat(cutover.mostPuts()).isOne();
            assertThat(cutover.survey().members())
                    .flatMap(Survey.Member::clientUrls)
                    .containsExactly(recorded("from-etcd/source-url.json").asText());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "daab74b1, stopped, 1, in-checkpoint",
        "daab74b1, data, 2, in-checkpoint",
        "daab74b1, data, 2, in-journal",
        "2d8d786d, stopped, 1, in-checkpoint",
        "2d8d786d, data, 2, in-checkpoint",
        "2d8d786d, data, 2, in-journal"
    })
    void fenceHoldsAndRetriesGetTheirFirstResults(String commit, String data, long fence, String session)
            throws Exception {
        new Release(commit).unpackData(directory);
        try (SingleNode node = new SingleNode(directory.resolve("sessions/" + data))) {
            assertThat(node.configuration().featureLevel()).isEqualTo(17);
            assertThat(node.read().fence()).isEqualTo(fence);
            assertThat(node.write(asRoot(Operation.Put.of(COLOR, COLOR))))
                    .isEqualTo(new Reply.Failure(ErrorCode.FENCED, node.read().revision()));
            node.write(asRoot(new Operation.SetFence(fence, false)));
            session(node, session).assertContinues();
        }
    }

    @ParameterizedTest
    @CsvSource({"daab74b1", "2d8d786d"})
    void dataDirectoryWithSessionsOpensWholeWithItsAuthors(String commit) throws Exception {
        new Release(commit).unpackData(directory);
        try (SingleNode node = new SingleNode(directory.resolve("sessions/data"))) {
            assertContent(node, recorded("sessions/data.json"));
            assertAuthors(node.read());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "daab74b1, snapshot, snapshot",
        "daab74b1, snapshot, saved-snapshot",
        "daab74b1, archive, archive",
        "2d8d786d, snapshot, snapshot",
        "2d8d786d, snapshot, saved-snapshot",
        "2d8d786d, archive, archive"
    })
    void restoreKeepsTheAuthorsAndEndsTheSessionsAndTheFence(String commit, String command, String source)
            throws Exception {
        new Release(commit).unpackData(directory);
        Path restored = restore(command, "sessions/" + source);
        try (SingleNode node = new SingleNode(restored)) {
            assertAuthors(node.read());
            session(node, "in-checkpoint").assertEnded();
            session(node, "in-journal").assertEnded();
        }
        assertWritableAfterRestart(restored, recorded("sessions/data.json"));
    }

    @ParameterizedTest
    @CsvSource({"2d8d786d, recovered, SURVIVOR", "2d8d786d, restored, RESTORED"})
    void newClusterOpensWholeAndRemembersTheOneThatItReplaces(String commit, String name, KeptData.Role role)
            throws Exception {
        new Release(commit).unpackData(directory);
        Path data = directory.resolve("recovery/" + name);
        JsonNode expected = recorded("features/data.json");
        String old = expected.get("cluster_id").asText();

        assertThat(KeptData.in(data))
                .extracting(KeptData::cluster, KeptData::role)
                .containsExactly(tuple(old, role));
        try (SingleNode node = new SingleNode(data)) {
            assertContent(node, expected);
            assertThat(node.storage().genesis().orElseThrow().cluster().toString())
                    .isNotEqualTo(old);
            assertThat(SavedStanding.replaced(data, node.storage().member()).orElseThrow())
                    .hasToString(old);
        }
        assertWritableAfterRestart(data, expected);
    }

    private RecordedSession session(SingleNode node, String name) throws IOException {
        return new RecordedSession(node, name, recorded("sessions/" + name + ".json"));
    }

    private void assertAuthors(ReadView view) throws IOException {
        JsonNode revisions = recorded("sessions/authors.json");
        assertThat(revisions.findValuesAsText("user")).contains("root", "app");
        assertThat(revisions.findValuesAsText("lease_expired")).contains("true");
        for (JsonNode each : revisions) {
            assertThat(view.authorOf(each.get("revision").asLong()))
                    .as("%s", each)
                    .isEqualTo(new Author(
                            each.path("user").textValue(),
                            each.path("lease_expired").asBoolean()));
        }
    }

    private static Operation asRoot(Operation operation) {
        return new Operation.OnBehalf(Principal.ofCertificate(AuthState.ROOT), operation);
    }

    private Path restore(String command, String source, String... options) {
        Path restored = directory.resolve("restored");
        Stream<String> arguments = Stream.of(
                command,
                "restore",
                directory.resolve(source).toString(),
                "--data-dir=" + restored,
                "--bump-revision=0",
                "--name=n",
                "--peer=h:3000",
                "--http=h:4000",
                "--grpc=h:5000");
        CommandLineRun run =
                CommandLineRun.of(Stream.concat(arguments, Stream.of(options)).toArray(String[]::new));
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return restored;
    }

    private JsonNode recorded(String file) throws IOException {
        return JSON.readTree(directory.resolve(file).toFile());
    }

    private JsonNode snapshotCommand(String command, String... options) throws IOException {
        CommandLineRun run = CommandLineRun.of(Stream.concat(
                        Stream.of(
                                "snapshot",
                                command,
                                directory.resolve("snapshot").toString(),
                                "-o",
                                "json"),
                        Stream.of(options))
                .toArray(String[]::new));
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return JSON.readTree(run.text());
    }

    private static void assertContent(SingleNode node, JsonNode recorded) throws Exception {
        ObjectNode expected = recorded.deepCopy();
        expected.remove(List.of("cluster_id", "member_id"));
        JsonNode actual = ReportedContent.of(node.read());
        assertThat(actual.fieldNames()).toIterable().containsExactlyInAnyOrderElementsOf(expected::fieldNames);
        expected.properties()
                .forEach(part ->
                        assertThat(actual.get(part.getKey())).as(part.getKey()).isEqualTo(part.getValue()));
        assertThat(node.failures()).isEmpty();
    }

    private static void assertWritableAfterRestart(Path data, JsonNode expected) throws Exception {
        try (SingleNode node = new SingleNode(data)) {
            assertContent(node, expected);
            assertPasswordWorks(node.read());
            assertThat(node.write(asRoot(Operation.Put.of(COLOR, COLOR))).revision())
                    .isEqualTo(expected.get("revision").asLong() + 1);
        }
    }

    private static void assertPasswordWorks(ReadView view) throws Exception {
        if (!view.auth().isEnabled()) {
            return;
        }
        try (Authenticator authenticator = new Authenticator(new ViewOnly(view), List.of(), TokenOptions.DEFAULT)) {
            assertThat(authenticator
                            .authenticate(NODE, "app:password of app")
                            .get(1, TimeUnit.MINUTES)
                            .credential())
                    .isEqualTo(Objects.requireNonNull(view.auth().user("app")).credential());
        }
    }

    /** A store that only has this state. */
    private record ViewOnly(ReadView view) implements ReplicatedStore {
        @Override
        public CompletableFuture<ReadView> read(Consistency consistency, Principal reader) {
            return CompletableFuture.completedFuture(view.as(reader));
        }

        @Override
        public AuthState auth() {
            return view.auth();
        }

        @Override
        public CompletableFuture<Reply> write(Operation operation) {
            throw new AssertionError("unexpected write");
        }

        @Override
        public NodeStatus status() {
            throw new AssertionError("unexpected request for the status");
        }
    }
}
