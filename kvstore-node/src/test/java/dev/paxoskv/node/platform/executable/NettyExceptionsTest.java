package dev.paxoskv.node.platform.executable;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.netty.channel.epoll.Epoll;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Netty's C code creates an exception from a message when the kernel rejects a call. The native executable allows that only for
 * constructors that its build has registered, and Netty's own list lacks them.
 */
class NettyExceptionsTest {
    private static final String OF_NETTY =
            "/META-INF/native-image/io.netty/netty-transport-classes-epoll/jni-config.json";
    private static final File OWN =
            new File("src/native/resources/META-INF/native-image/dev.paxoskv/kvstore-node/reachability-metadata.json");
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void theExecutableCanCreateEachExceptionOfTheLibraryForEpoll() throws IOException, ClassNotFoundException {
        List<String> withoutConstructor = new ArrayList<>();
        try (InputStream in = Epoll.class.getResourceAsStream(OF_NETTY)) {
            for (JsonNode entry : JSON.readTree(in)) {
                Class<?> type = Class.forName(entry.get("name").asText(), false, Epoll.class.getClassLoader());
                if (Throwable.class.isAssignableFrom(type) && !entry.has("methods")) {
                    withoutConstructor.add(type.getName());
                }
            }
        }
        JsonNode fromMessage = JSON.readTree("[{\"name\": \"<init>\", \"parameterTypes\": [\"java.lang.String\"]}]");

        List<String> registered = JSON.readTree(OWN)
                .get("reflection")
                .valueStream()
                .filter(entry -> entry.path("jniAccessible").asBoolean()
                        && entry.path("methods").equals(fromMessage))
                .map(entry -> entry.get("type").asText())
                .toList();

        assertThat(registered).isNotEmpty().containsExactlyInAnyOrderElementsOf(withoutConstructor);
    }
}
