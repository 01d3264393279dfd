package dev.paxoskv.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.archive.ArchiveState;
import dev.paxoskv.operator.archive.Verification;
import dev.paxoskv.operator.observe.SpecReading.Rejection;
import dev.paxoskv.operator.takeover.TakeoverState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the documentation contains exactly the reasons that conditions and events can have.
 */
class ReasonsAreDocumentedTest {

    private static final Path SOURCES = Path.of("src", "main", "java", "dev", "paxoskv", "operator");
    private static final Path PAGE = Path.of("..", "src-docs", "operations", "kubernetes-troubleshooting.md");

    private static final Pattern WORD = Pattern.compile("\"([A-Z][a-z]+[A-Za-z]*)\"");
    private static final Pattern REJECTION = Pattern.compile("new Rejection\\(\\s*\"([A-Za-z]+)\"");

    /** The first column of a table, or a heading. */
    private static final Pattern DOCUMENTED =
            Pattern.compile("(?m)^(?:\\||###) (`[A-Za-z]+`(?:, `[A-Za-z]+`)*)(?: \\||$)");

    private static final Pattern QUOTED = Pattern.compile("`([A-Za-z]+)`");

    /** Strings in the same format that are not reasons of the operator: types and values of conditions, and others. */
    private static final Set<String> OTHERS = Set.of(
            "Available",
            "Ready",
            "Progressing",
            "Degraded",
            "Paused",
            "SpecAccepted",
            "Monitored",
            "UsersApplied",
            "ClassesApplied",
            "FaultTolerant",
            "LeaderZonesApplied",
            "Unknown",
            "Encrypted",
            "Complete",
            "Failed",
            "Deleting",
            "Reconciling",
            "Stalled",
            "Healthy",
            "DeadlineExceeded",
            "True",
            "False");

    @Test
    void documentsEveryReason() throws IOException {
        String page = Files.readString(PAGE);
        assertThat(reasons()).isNotEmpty().allSatisfy(reason -> assertThat(page).contains("`" + reason + "`"));
    }

    @Test
    void documentsOnlyExistingReasons() throws IOException {
        Set<String> documented = new TreeSet<>();
        DOCUMENTED
                .matcher(Files.readString(PAGE))
                .results()
                .flatMap(row -> QUOTED.matcher(row.group(1)).results())
                .forEach(quoted -> documented.add(quoted.group(1)));
        documented.removeAll(OTHERS);
        assertThat(reasons()).isNotEmpty().containsAll(documented);
    }

    private static Set<String> reasons() throws IOException {
        Set<String> reasons = new TreeSet<>(words(WORD, "status/Conditions.java"));
        reasons.add(IgnoredFields.REASON);
        reasons.add(Unreadable.REASON);
        reasons.add(HeldDeletion.REASON);
        reasons.add(Rejection.UNSUPPORTED);
        Stream.of(Reason.values()).forEach(reason -> reasons.add(reason.name()));
        reasons.addAll(words(WORD, "status/Sentences.java"));
        reasons.addAll(words(WORD, "status/PlacementConditions.java"));
        Stream.of(Verification.Reason.values()).forEach(reason -> reasons.add(reason.name()));
        Stream.of(TakeoverState.Reason.values()).forEach(reason -> reasons.add(reason.name()));
        Stream.of(ArchiveState.Reason.values()).forEach(reason -> reasons.add(reason.name()));
        reasons.addAll(words(REJECTION, "observe/SpecReading.java"));
        reasons.addAll(words(REJECTION, "observe/VersionSkew.java"));
        try (Stream<Path> files = Files.list(SOURCES.resolve("backup"))) {
            for (Path file : files.toList()) {
                reasons.addAll(words(WORD, "backup/" + file.getFileName()));
            }
        }
        assertThat(reasons).contains("InvalidSchedule", "DiskFull", "Skipped");
        reasons.removeAll(OTHERS);
        return reasons;
    }

    private static Set<String> words(Pattern pattern, String file) throws IOException {
        Set<String> words = new TreeSet<>();
        pattern.matcher(Files.readString(SOURCES.resolve(file)))
                .results()
                .map((MatchResult match) -> match.group(1))
                .forEach(words::add);
        return words;
    }
}
