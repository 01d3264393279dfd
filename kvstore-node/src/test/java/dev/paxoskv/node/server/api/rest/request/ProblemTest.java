package dev.paxoskv.node.server.api.rest.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.server.api.rest.openapi.Document;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.service.TimeException;
import dev.paxoskv.node.server.service.members.AdminException;
import dev.paxoskv.node.server.undo.TooManyErasuresException;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/** Tests the codes of the REST API: programs depend on them. */
class ProblemTest {

    /** A row such as {@code | 409 | `change_in_progress`, `not_caught_up` | yes | …}. */
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| (\\d{3}) \\| ((?:`[a-z_]+`(?:, )?)+) \\| (yes|no|unsafe) \\|");

    private static final Pattern CODE = Pattern.compile("[a-z_]+");

    @Test
    void referenceListsExactlyTheCodesWithTheirOnlyStatus() {
        assertThat(documentedCodes()).isEqualTo(codes());
    }

    @Test
    void referenceCallsARetryUnsafeExactlyIfTheOutcomeIsUnknown() {
        assertThat(ROW.matcher(table())
                        .results()
                        .filter(row -> row.group(3).equals("unsafe"))
                        .flatMap(row -> CODE.matcher(row.group(2)).results())
                        .map(MatchResult::group))
                .hasSameElementsAs(problems()
                        .filter(problem -> problem.effect() == Problem.Effect.UNKNOWN)
                        .map(Problem::code)
                        .toList());
    }

    @Test
    void afterAnEffectOnlyTheEndsOfAWaitForALockKeepTheirOutcome() {
        assertThat(problems()
                        .map(Problem::afterEffect)
                        .filter(problem -> problem.effect() == Problem.Effect.NONE)
                        .map(Problem::code))
                .containsOnly("locked", "lease_not_found", "login_required", "invalid_token", "permission_denied");
    }

    /** The table of codes in the OpenAPI document, from which the reference is generated. */
    private static String table() {
        return new Document().schema("Problem").path("description").asText();
    }

    private static Map<String, Set<Integer>> documentedCodes() {
        Map<String, Set<Integer>> codes = new TreeMap<>();
        Matcher row = ROW.matcher(table());
        while (row.find()) {
            int status = Integer.parseInt(row.group(1));
            CODE.matcher(row.group(2))
                    .results()
                    .forEach(code -> codes.merge(code.group(), Set.of(status), (_, _) -> {
                        throw new AssertionError("two rows for " + code.group());
                    }));
        }
        return codes;
    }

    private static Map<String, Set<Integer>> codes() {
        Map<String, Set<Integer>> codes = new TreeMap<>();
        problems()
                .forEach(problem -> codes.computeIfAbsent(problem.code(), _ -> new TreeSet<>())
                        .add(problem.status()));
        return codes;
    }

    private static Stream<Problem> problems() {
        return Stream.of(
                        each(ErrorCode.values(), code -> Problem.of(new Reply.Failure(code, 1)))
                                // only the token routes return it, as text
                                .filter(problem -> !problem.code().equals("token_conflict")),
                        each(
                                ChangeOutcome.Reason.values(),
                                reason -> Problem.of(new ChangeOutcome.Rejected(reason, ""))),
                        each(RequestException.Kind.values(), kind -> Problem.of(new RequestException(kind, ""))),
                        each(TimeException.Kind.values(), kind -> Problem.of(new TimeException(kind, ""))),
                        each(AdminException.Kind.values(), kind -> Problem.of(new AdminException(kind, ""))),
                        Stream.of(
                                Problem.ofRead(new RequestException(RequestException.Kind.UNKNOWN, "")),
                                Problem.certificateRejected(""),
                                Problem.of(new IllegalStateException()),
                                Problem.of(ReflectionSupport.newInstance(TooManyErasuresException.class)),
                                Problem.ofUnknownChange(),
                                Problem.bootstrapRejected(""),
                                Problem.noKey(),
                                Problem.noLease(),
                                Problem.noResource("/"),
                                Problem.locked(),
                                Problem.notLocked(),
                                Problem.preconditionFailed(""),
                                Problem.crossSite(),
                                Problem.wrongCluster(),
                                Problem.unknownHost("", ""),
                                Problem.methodNotAllowed("", ""),
                                Problem.uriTooLong(""),
                                Problem.bodyTooLarge(1),
                                Problem.bodyTooSlow(1),
                                Problem.ofStatus(406, ""),
                                Problem.ofStatus(415, "")))
                .flatMap(Function.identity());
    }

    private static <T> Stream<Problem> each(T[] values, Function<T, Problem> problem) {
        return Arrays.stream(values).map(problem);
    }
}
