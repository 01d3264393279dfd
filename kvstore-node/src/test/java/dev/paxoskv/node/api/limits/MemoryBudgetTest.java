package dev.paxoskv.node.api.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
    @Test
    void followsALimitThatChanges() {
        AtomicLong limit = new AtomicLong(100);
        MemoryBudget budget = new MemoryBudget(limit::get);
        assertThat(budget.take(60)).isTrue();
        limit.set(50);
        assertThat(budget.take(1)).isFalse();
        budget.giveBack(60);
        assertThat(budget.left()).isEqualTo(50);
        assertThat(budget.take(51)).isFalse();
        assertThat(budget.take(50)).isTrue();
    }
}
