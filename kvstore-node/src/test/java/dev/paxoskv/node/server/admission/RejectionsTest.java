package dev.paxoskv.node.server.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.replica.request.Failures;
import dev.paxoskv.node.server.replica.request.Limit;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RejectionsTest {
    private final AtomicLong nanos = new AtomicLong(-5);
    private final Rejections rejections = new Rejections(nanos::get);

    @Test
    void countsEachLimitAndNamesItForAMinute() {
        rejections.count(new CompletionException(Limit.LOGINS.rejection()));
        rejections.count(Limit.CLASS);
        rejections.count(Failures.noLeader());
        assertThat(rejections.total(Limit.CLASS)).isOne();
        assertThat(rejections.recent()).containsExactly(Limit.LOGINS);

        nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
        assertThat(rejections.recent()).isEmpty();
        assertThat(rejections.overloaded()).isOne();
    }
}
