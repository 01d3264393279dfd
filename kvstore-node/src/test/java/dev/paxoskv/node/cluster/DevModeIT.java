package dev.paxoskv.node.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code ./mvnw quarkus:dev -pl kvstore-node -Dquick} in a copy of the sources that was never built. */
@Tag("full")
@DisabledIfEnvironmentVariable(named = NativeExecutable.VARIABLE, matches = ".+")
class DevModeIT {
    private static final List<String> SOURCES = List.of(
            "mvnw",
            ".mvn",
            "pom.xml",
            "kvstore-node/pom.xml",
            "kvstore-node/src/main",
            "kvstore-node/core/pom.xml",
            "kvstore-node/core/src/main",
            "kvstore-node/clients/java/pom.xml",
            "kvstore-node/clients/java/src/main",
            "kvstore-node/api-test/pom.xml",
            "kvstore-operator/pom.xml");

    private final NodePorts ports = NodePorts.free(1).getFirst();
    private final HttpNode node = new HttpNode(ports, TestCluster.PATIENCE);

    @TempDir
    Path copy;

    @Test
    void keepsAKeyAcrossTheReloadOfAChangedSource() throws Exception {
        for (String source : SOURCES) {
            copy(source);
        }
        writeEdition("first");
        Process maven = startDevMode();
        try {
            await(maven, "the node is ready", node::isReady);
            assertThat(get("/edition")).isEqualTo("first");
            assertThat(node.put("greeting", "hello".getBytes(UTF_8)).statusCode())
                    .isBetween(200, 201);

            writeEdition("second");

            await(maven, "the changed source runs", () -> get("/edition").equals("second"));
            await(maven, "the node is ready again", node::isReady);
            assertThat(get("/api/v1/kv/greeting")).isEqualTo("hello");
            assertThat(get("/q/dev-ui/")).contains("Dev UI");
            assertThat(askDevUi("quarkus-grpc_getServices"))
                    .contains("etcdserverpb.KV", "etcdserverpb.Watch", "v3lockpb.Lock");
        } finally {
            List<ProcessHandle> started = maven.descendants().toList();
            maven.destroyForcibly().waitFor();
            started.forEach(ProcessHandle::destroyForcibly);
            started.forEach(process -> process.onExit().join());
        }
    }

    private void copy(String source) throws IOException {
        try (Stream<Path> files = Files.walk(PackagedProgram.ROOT.resolve(source))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = copy.resolve(PackagedProgram.ROOT.relativize(file));
                Files.createDirectories(target.getParent());
                Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    /** Writes a route that exists only in the copy. Its response shows which version of the file the node runs. */
    private void writeEdition(String edition) throws IOException {
        Files.writeString(
                copy.resolve("kvstore-node/src/main/java/dev/paxoskv/node/server/api/rest/EditionResource.java"),
                """
                package dev.paxoskv.node.server.api.rest;

                @jakarta.ws.rs.Path("/edition")
                public class EditionResource {
                    @jakarta.ws.rs.GET
                    public String edition() {
                        return "%s";
                    }
                }
                """.formatted(edition));
    }

    private Process startDevMode() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                "./mvnw",
                "--batch-mode",
                "--no-transfer-progress",
                "quarkus:dev",
                "-pl",
                "kvstore-node",
                "-Dquick",
                "-Ddebug=false");
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().putAll(ports.variables());
        return builder.directory(copy.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log().toFile())
                .start();
    }

    private void await(Process maven, String what, BooleanSupplier condition) {
        Await.until(() -> what + "; Maven printed:\n" + output(), TestCluster.PATIENCE, () -> {
            assertThat(maven.isAlive()).as(this::output).isTrue();
            return condition.getAsBoolean();
        });
    }

    /** Returns the body of the response, or the error. A reload may end a request. */
    private String get(String path) {
        try {
            URLConnection connection = URI.create("http://" + ports.host() + ":" + ports.http() + path)
                    .toURL()
                    .openConnection();
            connection.setRequestProperty("Accept", "*/*");
            connection.setReadTimeout((int) TestCluster.PATIENCE.toMillis());
            try (InputStream body = connection.getInputStream()) {
                return new String(body.readAllBytes(), UTF_8);
            }
        } catch (IOException failure) {
            return failure.toString();
        }
    }

    /** Calls a method as the pages of the Dev UI do. */
    private String askDevUi(String method) throws Exception {
        CompletableFuture<String> answer = new CompletableFuture<>();
        Vertx vertx = Vertx.vertx();
        try {
            var _ = vertx.createWebSocketClient(new WebSocketClientOptions()
                            .setMaxFrameSize(1 << 20)
                            .setMaxMessageSize(1 << 20))
                    .connect(ports.http(), ports.host(), "/q/dev-ui/json-rpc-ws")
                    .compose(socket -> socket.textMessageHandler(text -> {
                                if (new JsonObject(text).getInteger("id", 0) == 7) {
                                    answer.complete(text);
                                }
                            })
                            .writeTextMessage(JsonObject.of(
                                            "jsonrpc", "2.0", "id", 7, "method", method, "params", JsonObject.of())
                                    .encode()))
                    .onFailure(answer::completeExceptionally);
            return answer.get(1, TimeUnit.MINUTES);
        } finally {
            var _ = vertx.close();
        }
    }

    private Path log() {
        return copy.resolve("maven.log");
    }

    private String output() {
        try {
            return Files.readString(log());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
