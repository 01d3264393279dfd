package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.FakeNode;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import io.restassured.response.Response;
import java.util.Base64;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Runs commands against the real API, through a proxy that records their requests and can make them fail. */
abstract class CommandTestBase extends HttpTestBase {
    FakeNode node;

    @BeforeEach
    void startProxy() {
        node = new FakeNode().inFrontOf(serverUrl());
    }

    @AfterEach
    void stopProxy() {
        node.close();
    }

    CommandLineRun run(String... arguments) {
        return withInput(new byte[0], arguments);
    }

    CommandLineRun withInput(byte[] input, String... arguments) {
        Stream<String> all = Stream.concat(Stream.of("--endpoints", node.url()), Stream.of(arguments));
        return CommandLineRun.withInput(input, all.toArray(String[]::new));
    }

    /** Runs the words of a line. */
    CommandLineRun line(String input, String line) {
        return withInput(input.getBytes(UTF_8), line.split(" ", -1));
    }

    /** Runs a line that must succeed, past the proxy, and returns its output. */
    static String direct(String line) {
        CommandLineRun run = CommandLineRun.of((line + " --endpoints " + serverUrl()).split(" ", -1));
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run.text();
    }

    void put(byte[] key, byte[] value) {
        store.write(Put.of(key, value)).join();
    }

    static byte @Nullable [] value(String key) {
        String encoded = Base64.getUrlEncoder().withoutPadding().encodeToString(key.getBytes(UTF_8));
        Response answer = request().get("/api/v1/kv?key_base64=" + encoded);
        assertThat(answer.statusCode()).isIn(200, 404);
        return answer.statusCode() == 200 ? answer.asByteArray() : null;
    }
}
