package dev.paxoskv.client;

import static dev.paxoskv.client.ScriptedNode.json;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EnvironmentSettingsTest extends TwoNodes {
    @TempDir
    Path directory;

    /** Reads {@code NAME=VALUE;NAME=VALUE}, with names that lack their prefix, and @ for the file "secret". */
    private ClientBuilder from(String settings) {
        Map<String, String> variables = new HashMap<>();
        for (String setting : settings.split(";", -1)) {
            String[] parts = setting.split("=", 2);
            variables.put(
                    "PAXOSKV_" + parts[0],
                    parts[1].replace("@", directory.resolve("secret").toString()));
        }
        return ClientBuilder.fromEnvironment(variables);
    }

    private PaxosKvClient clientOfNode(String settings) {
        return from("ENDPOINTS=" + first.url() + "\r;TIMEOUT=10m;" + settings).build();
    }

    private String request(PaxosKvClient client) throws InterruptedException {
        first.answers(json("{}"));
        client.put("a", "1");
        return first.nextRequest();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "USER=alice:a:b | alice:a:b",
                "'USER=alice;PASSWORD= b ' | 'alice: b '",
                "USER=alice;PASSWORD_FILE=@ | alice:filed",
                "USER=alice;PASSWORD=b;PASSWORD_FILE=@;TOKEN_FILE=@ | alice:b",
                "USER=alice:b;CACERT=/ignored/for/http | alice:b"
            })
    void logsInWithAPassword(String settings, String login) throws Exception {
        Files.writeString(directory.resolve("secret"), "\uFEFFfiled\r\n\r\n");
        try (PaxosKvClient client = clientOfNode(settings)) {
            assertThat(request(client))
                    .contains("Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)) + "\r");
        }
    }

    @Test
    void prefersATokenAndReadsItsFileForEachRequest() throws Exception {
        Path file = Files.writeString(directory.resolve("secret"), "one\n");
        try (PaxosKvClient fixed = clientOfNode("TOKEN=Bearer t ;USER=alice:b;TOKEN_FILE=@");
                PaxosKvClient renewed = clientOfNode("TOKEN_FILE=@")) {
            assertThat(request(fixed)).contains(": Bearer t\r");
            assertThat(request(renewed)).contains("Bearer one\r");
            Files.writeString(file, "two\n");
            assertThat(request(renewed)).contains("Bearer two\r");
            Files.delete(file);
            assertThat(request(renewed)).contains("Bearer two\r");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ENDPOINTS= | PAXOSKV_ENDPOINTS is empty",
                "ENDPOINT=n1:4000 | did you mean PAXOSKV_ENDPOINTS?",
                "CONTEXT=production | cannot use PAXOSKV_CONTEXT",
                "ENDPOINTS=n1.invalid:4000;CACERT= | PAXOSKV_CACERT is empty",
                "ENDPOINTS=n1.invalid:4000;CA_CERT=ca.pem | did you mean PAXOSKV_CACERT?",
                "CACERT=@.missing | secret.missing",
                "CERT=@ | PAXOSKV_CERT and PAXOSKV_KEY",
                "TIMEOUT=soon | invalid PAXOSKV_TIMEOUT",
                "TIMEOUT=5000 | from 1ms to 10m",
                "USER=alice | needs PAXOSKV_PASSWORD",
                "USER=alice;PASSWORD_FILE=@ | not valid UTF-8",
                "TOKEN=a b | the token has a space",
                "TOKEN_FILE=@.missing | cannot read PAXOSKV_TOKEN_FILE"
            })
    void rejectsVariablesThatCannotHaveTheirEffect(String settings, String message) throws IOException {
        Files.writeString(directory.resolve("secret"), "text", UTF_16);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> from(settings).build())
                .withMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ENDPOINTS=localhost:4000;CACERT=",
                "ENDPOINTS=http://n1.invalid:4000;CACERT=",
                "ENDPOINTS=n1.invalid:4000;CONTEXT=production",
                "SERVICE_HOST=set by Kubernetes;USER=;TOKEN="
            })
    void acceptsHarmlessVariables(String settings) {
        assertThatCode(() -> from(settings).build().close()).doesNotThrowAnyException();
    }

    @Test
    void aProgramCanSupplyTheTlsSettingsThatAVariableLacks() throws NoSuchAlgorithmException {
        ClientBuilder builder = from("ENDPOINTS=n1.invalid:4000;CACERT=").sslContext(SSLContext.getDefault());

        assertThatCode(() -> builder.build().close()).doesNotThrowAnyException();
    }
}
