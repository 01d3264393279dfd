package dev.paxoskv.node.server.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FirstLocksTest {
    private static FirstLocks of(int limit, int nameBytes, String contenders) {
        FirstLocks first = new FirstLocks(limit);
        contenders
                .chars()
                .forEach(name -> first.addContender(
                        Character.toString(name).repeat(nameBytes).getBytes(UTF_8)));
        return first;
    }

    private static List<String> counts(FirstLocks first) {
        return first.locks().stream()
                .map(lock -> Character.toString(lock.name()[0]) + lock.contenders())
                .toList();
    }

    @Test
    void locksWithinBothLimitsAreAllKept() {
        FirstLocks first = of(3, Some.ENOUGH_BYTES / 2 - 1, "cbacbc");

        assertThat(counts(first)).containsExactly("a1", "b2", "c3");
        assertThat(first.omitsSome()).isFalse();
    }

    @Test
    void beyondEitherLimitTheFirstLocksKeepTheirWholeCounts() {
        for (FirstLocks first : List.of(of(2, 1, "cbacbc"), of(3, Some.ENOUGH_BYTES / 2, "cbacbc"))) {
            assertThat(counts(first)).containsExactly("a1", "b2");
            assertThat(first.omitsSome()).isTrue();
        }
    }
}
