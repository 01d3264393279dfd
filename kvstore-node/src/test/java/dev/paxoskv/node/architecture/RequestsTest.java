package dev.paxoskv.node.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Java client, the commands and the operator take their requests from the client's classes {@code *Calls}. */
class RequestsTest {
    private static final List<String> SENDERS = List.of(
            "clients/java/src/main/java",
            "src/main/java/dev/paxoskv/node/cli",
            "src/main/java/dev/paxoskv/node/main",
            "src/main/java/dev/paxoskv/node/tools",
            "../kvstore-operator/src/main/java");

    /** A method, a route or a parameter. Callers add only the size and the cursor of a page. */
    private static final Pattern DEFINITION = Pattern.compile("\\bCall(\\.|::)(get|write)\\b|new Call\\(|\"/api/v1/"
            + "|\\.(with|flag)\\(\\s*\"(?!limit\"|cursor\")|\\.header\\(\"If-");

    /** {@code Endpoints} rejects a route in an address, and {@code DiffOptions} is the only user of its parameters. */
    private static final Pattern DEFINING =
            Pattern.compile("clients/java/.*/(\\w+Calls|Call|Endpoints|DiffOptions)\\.java");

    @Test
    void noOtherClassBuildsARequest() throws IOException {
        List<Path> building = new ArrayList<>();
        for (String directory : SENDERS) {
            try (Stream<Path> files = Files.walk(Path.of(directory))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (DEFINITION.matcher(Files.readString(file)).find()) {
                        building.add(file);
                    }
                }
            }
        }

        assertThat(building.stream().map(Path::toString))
                .isNotEmpty()
                .filteredOn(DEFINING.asMatchPredicate().negate())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Call.get(path)", "Call::write", "send(\"/api/v1/kv\")", "call.with(\"ttl\", 5)"})
    void detectsARequest(String code) {
        assertThat(code).containsPattern(DEFINITION);
    }
}
