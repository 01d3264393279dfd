package dev.paxoskv.node.server.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.FakeNode;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Checks when a command tries the next endpoint: a read after any failure, a write only if it had no effect. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class EndpointsTest extends CommandTestBase {
    private static final String NOTHING_DONE = "{\"detail\":\"no leader\",\"outcome\":\"none\"}";
    private static final String UNKNOWN =
            "{\"code\":\"unknown_outcome\",\"detail\":\"no leader\",\"outcome\":\"unknown\"}";

    private FakeNode second;

    @TempDir
    Path files;

    @BeforeEach
    void startSecond() {
        second = new FakeNode().inFrontOf(serverUrl());
    }

    @AfterEach
    void stopSecond() {
        second.close();
    }

    @Override
    CommandLineRun run(String... arguments) {
        // a slow machine must not start a hedged request
        Stream<String> options = Stream.of("--endpoints", node.url() + "," + second.url() + "/", "--timeout=10m");
        return CommandLineRun.of(Stream.concat(Stream.of(arguments), options).toArray(String[]::new));
    }

    @Test
    void usesTheFirstEndpointThatServes() {
        assertThat(run("put", "k", "v").exitCode()).isEqualTo(ExitCode.OK);

        assertThat(node.requests()).hasSize(1);
        assertThat(second.requests()).isEmpty();
    }

    @Test
    void skipsNodeThatIsDown() {
        node.close();

        assertThat(run("put", "k", "v").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run("get", "k").text()).isEqualTo("v");
    }

    @Test
    void retriesReadsAfterAnyFailure() {
        put("k", "v");
        node.answeringProblem(503, UNKNOWN).answering(503, "text/plain", "");

        assertThat(run("get", "k").text()).isEqualTo("v");
        assertThat(run("get", "k").text()).isEqualTo("v");
    }

    @Test
    void retriesReadsAfterALostAnswer() {
        put("k", "v");
        for (int i = 0; i < 10; i++) { // the JDK's client retries reads a few times
            node.answering(0, "text/plain", "");
        }

        assertThat(run("get", "k").text()).isEqualTo("v");
    }

    @Test
    void retriesWritesThatHadNoEffect() {
        node.answeringProblem(503, NOTHING_DONE);

        assertThat(run("put", "k", "v").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(second.requests()).containsExactly("PUT /api/v1/kv/k");
    }

    @ParameterizedTest
    @CsvSource({"500, true", "503, true", "504, true", "503, false", "504, false"})
    void doesNotRetryWritesWithUnknownOutcome(int status, boolean hasOutcome) {
        for (String command : new String[] {"put", "del"}) {
            node.answeringProblem(status, hasOutcome ? UNKNOWN : "");

            CommandLineRun run = command.equals("put") ? run("put", "k", "v") : run("del", "k");

            assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        }
        assertThat(second.requests()).isEmpty();
    }

    @Test
    void doesNotRetryWritesAfterALostAnswer() {
        node.answering(0, "text/plain", "");

        CommandLineRun run = run("put", "k", "v");

        assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.errors()).contains("outcome of a write is unknown");
        assertThat(node.requests()).hasSize(1);
        assertThat(second.requests()).isEmpty();
    }

    @Test
    void retriesRenewalsAfterALostAnswer() {
        node.answering(0, "text/plain", "");
        store.write(new GrantLease(1, 30)).join();

        assertThat(run("lease", "keep-alive", "1", "--once").text()).contains("for 30 s");
    }

    /** The kernel accepts connections for a process that hangs. The request never arrives completely. */
    @Tag("full") // the healthy node has only a second too
    @ParameterizedTest
    @CsvSource({"http, 33554432", "https, 1"})
    void writesGoElsewhereIfANodeDoesNotReadThem(String scheme, int bytes) throws Exception {
        Path value = Files.write(files.resolve("value"), new byte[bytes]);
        second.answering(200, "text/plain", ""); // the real API would reject a value that fills the socket
        try (ServerSocket hung = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String endpoints = scheme + "://localhost:" + hung.getLocalPort() + "," + second.url();

            CommandLineRun run = CommandLineRun.of(
                    "put", "k", "--file", value.toString(), "--timeout", "1", "--endpoints", endpoints);

            assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.OK);
        }
        assertThat(second.bodies()).singleElement().asString().hasSize(bytes);
    }

    @Test
    void doesNotRetryIfTheKeyDoesNotExist() {
        assertThat(run("get", "k").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(second.requests()).isEmpty();
    }

    @Test
    void aWrongPathIsNotAMissingKey() {
        CommandLineRun run = CommandLineRun.of("get", "k", "--endpoints", serverUrl() + "/console/");

        assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(run.errors()).contains("remove the path /console");
    }

    @ParameterizedTest
    @CsvSource({"404, 404 page not found", "405, Method Not Allowed"})
    void namesThePortIfAnotherServiceAnswers(int status, String text) {
        node.answering(status, "text/plain", text);

        CommandLineRun run = run("get", "k");

        assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(run.errors()).contains(node.url() + " does not serve the REST API", "not its gRPC port");
    }

    @Test
    void certificatesMakeHttpsTheDefaultScheme() {
        EndpointOptions options = CommandLine.populateCommand(
                new EndpointOptions(), "--cacert", "ca.pem", "--endpoints", "a:1,http://b:2", "--endpoints", "c:3");

        assertThat(options.addresses()).map(URI::toString).containsExactly("https://a:1", "http://b:2", "https://c:3");
        assertThat(options.address("d:4")).hasToString("https://d:4");
    }

    @Test
    void reportsTheErrorOfEachEndpoint() {
        node.close();
        second.answeringProblem(503, NOTHING_DONE);

        CommandLineRun run = run("put", "k", "v");

        assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.errors())
                .contains(node.url() + ": cannot connect")
                .contains(second.url() + ": no leader (HTTP 503)");
    }

    @ParameterizedTest
    @CsvSource({"400, 1", "401, 1", "409, 4", "412, 4", "413, 1", "429, 5", "500, 1", "502, 1", "504, 5", "507, 1"})
    void httpStatusDeterminesTheExitCode(int status, int exitCode) {
        node.answeringProblem(status, "{\"detail\":\"because\"}");

        CommandLineRun run = run("put", "k", "v");

        assertThat(run.exitCode()).isEqualTo(exitCode);
        assertThat(run.errors()).contains("because (HTTP " + status + ")");
    }
}
