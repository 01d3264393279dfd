package dev.paxoskv.node.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.architecture.MainCode;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the troubleshooting page quotes messages as the program prints them, so that users find them. */
class QuotedMessagesTest {
    private static final Path PAGE = Path.of("..", "src-docs", "operations", "troubleshooting.md");
    private static final Path BUILD_SCRIPT = Path.of("..", ".mvn", "find-jdk.sh");

    /** What the operating system, curl, etcd's tools and the libraries of clients print. */
    private static final List<String> FOREIGN_MESSAGES = List.of(
            "Address already in use",
            "Too many open files",
            "connection refused",
            "x509: certificate has expired or is not yet valid",
            "x509: certificate signed by unknown authority",
            "DeadlineExceeded",
            "authentication handshake failed",
            "error reading server preface",
            "stream terminated by RST_STREAM",
            "is unhealthy: failed to commit proposal: Active Alarm(s): NOSPACE",
            "expired or revoked",
            "Failed to connect to",
            "Couldn't connect to server",
            "error reading from server: read tcp",
            "connection timed out",
            "Empty reply from server",
            "SSL certificate problem: unable to get local issuer certificate",
            "CERTIFICATE_VERIFY_FAILED",
            "PKIX path building failed:",
            "unable to find valid certification path to requested target",
            "no alternative certificate subject name matches target host name",
            "x509: certificate is valid for",
            "x509: certificate is not valid for any names",
            "tls: first record does not look like a TLS handshake",
            "SSL routines::wrong version number",
            "panic: failed to open database",
            "invalid database",
            "client: etcd cluster is unavailable or misconfigured",
            "[-]etcd failed: reason withheld",
            "Timeout: Too large resource version",
            "demoted self because DCS is not accessible and I was a leader",
            "demoted self because failed to update leader lock in DCS",
            "io.grpc.StatusRuntimeException: UNAVAILABLE: io exception",
            "too_many_pings",
            "trying to send message larger than max");

    /** The bold start of a paragraph, or the first column of a table. */
    private static final Pattern SYMPTOM = Pattern.compile("(?m)^(?:\\*\\*.*?\\*\\*|\\| .*? \\|)");

    private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");

    /** The page has this character in place of values. */
    private static final Pattern VALUE = Pattern.compile("…:?");

    private static final Pattern COMMENT = Pattern.compile("(?m)^ *(\\*|/\\*|//).*$");
    private static final Pattern BETWEEN_LITERALS = Pattern.compile("\"\\s*\\+\\s*\"");

    @Test
    void quotesExistingMessages() throws IOException {
        String messages = sources() + Files.readString(BUILD_SCRIPT) + String.join("\n", FOREIGN_MESSAGES);
        List<String> quoted = quotedParts();
        assertThat(quoted).hasSizeGreaterThan(50);
        assertThat(quoted)
                .filteredOn(part -> !messages.contains(part) && !restCodes().contains(part))
                .isEmpty();
    }

    /** Returns the error codes of REST that are no literals, because they are the names of constants. */
    private static List<String> restCodes() {
        return Stream.<Enum<?>>concat(Stream.of(ErrorCode.values()), Stream.of(ChangeOutcome.Reason.values()))
                .map(code -> code.name().toLowerCase(Locale.ROOT))
                .toList();
    }

    private static List<String> quotedParts() throws IOException {
        return SYMPTOM.matcher(Files.readString(PAGE))
                .results()
                .flatMap(symptom -> QUOTED.matcher(symptom.group()).results())
                .flatMap(quoted -> VALUE.splitAsStream(quoted.group(1)))
                .map(String::strip)
                .toList();
    }

    /** Returns the code without comments, and with joined string literals. */
    private static String sources() throws IOException {
        StringBuilder code = new StringBuilder();
        for (Path file : MainCode.sources()) {
            code.append(COMMENT.matcher(Files.readString(file)).replaceAll(""));
        }
        return BETWEEN_LITERALS.matcher(code).replaceAll("");
    }
}
