package dev.paxoskv.node.api.limits;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.scope.Budget;
import dev.paxoskv.node.scope.Scope;
import java.util.List;
import org.junit.jupiter.api.Test;

class ArrivingBodyTest {
    private final Scope call = new Scope();
    private final Budget budget = new Budget(1 << 20);
    private final ArrivingBody body = new ArrivingBody(call, budget, 10);

    private boolean add(String part) {
        return body.add(
                part.length(), (bytes, at) -> System.arraycopy(part.getBytes(UTF_8), 0, bytes, at, part.length()));
    }

    @Test
    void joinsPartsAndCountsThemUntilTheyAreTaken() {
        List.of("abcdef", "", "g", "hi").forEach(this::add);
        assertThat(budget.used()).isEqualTo(9);
        assertThat(body.take()).asString(UTF_8).isEqualTo("abcdefghi");
        assertThat(budget.used()).isZero();
    }

    @Test
    void discardsALargeBodyButNotAnEndlessOne() {
        add("0123456789");
        assertThat(body.state()).isEqualTo(ArrivingBody.State.ACCEPTED);
        assertThat(add("a")).isTrue();
        assertThat(body.state()).isEqualTo(ArrivingBody.State.TOO_LARGE);
        assertThat(budget.used()).isZero();
        assertThat(body.add((int) ArrivingBody.LONGEST_DISCARDED, (_, _) -> {})).isFalse();
    }

    @Test
    void aBodyThatLostAPartStaysRejected() {
        Scope other = new Scope();
        assertThat(other.take(budget, budget.limit())).isTrue();
        add("a");
        other.end();
        add("b");
        assertThat(body.state()).isEqualTo(ArrivingBody.State.NO_MEMORY);
        assertThat(budget.used()).isZero();
    }
}
