package dev.paxoskv.node.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.architecture.MainCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that the manual quotes each fixed error text that starts with {@code etcdserver:}, so that a search finds it. */
class DocumentedErrorsTest {
    private static final Path MANUAL = Path.of("..", "src-docs");

    /** The first clause of a literal that has the prefix, or that gets it from a method of {@code EtcdErrors}. */
    private static final Pattern ERROR =
            Pattern.compile("(?:\"etcdserver: |(?:EtcdErrors\\.invalid|precondition)\\(\\s*\")([^\";,]+)");

    private static final Pattern SHORTENED = Pattern.compile("`((?:[a-z]+ ){3,})…`");

    /** Mistakes in the arguments of a request, which need no remedy. */
    private static final Set<String> SELF_EXPLANATORY = Set.of(
            "a compare has the unknown",
            "authentication is not enabled",
            "can only demote a voting member",
            "can only promote a learner member",
            "invalid sort option",
            "lease already exists",
            "permission is not granted to the role",
            "permission not given",
            "role is not granted to the user",
            "role name already exists",
            "role name is empty",
            "role name not found",
            "the node chooses the id of a session",
            "user name already exists",
            "user name not found");

    @Test
    void manualQuotesEachError() throws IOException {
        String manual = (Files.readString(MANUAL.resolve("operations/troubleshooting.md"))
                        + Files.readString(MANUAL.resolve("reference/grpc.md")))
                .replace("etcdserver: ", "");
        Set<String> errors = errors();

        assertThat(errors).containsAll(SELF_EXPLANATORY);
        assertThat(errors)
                .filteredOn(error -> !SELF_EXPLANATORY.contains(error) && !quotes(manual, error))
                .as("errors that neither troubleshooting.md nor grpc.md quotes")
                .isEmpty();
    }

    /** A quote of at least three words may leave out the rest of an error. */
    private static boolean quotes(String manual, String error) {
        return manual.contains("`" + error)
                || SHORTENED.matcher(manual).results().anyMatch(start -> error.startsWith(start.group(1)));
    }

    private static Set<String> errors() throws IOException {
        Set<String> errors = new TreeSet<>();
        for (Path file : MainCode.sources()) {
            ERROR.matcher(Files.readString(file))
                    .results()
                    .forEach(match -> errors.add(match.group(1).strip()));
        }
        return errors;
    }
}
