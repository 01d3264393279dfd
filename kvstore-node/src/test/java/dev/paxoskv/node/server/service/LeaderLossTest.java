package dev.paxoskv.node.server.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.platform.scope.Scope;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class LeaderLossTest {

    private final Queue<Runnable> timer = new ArrayDeque<>();
    private final List<String> ended = new ArrayList<>();
    private boolean cutOff;
    private boolean stale;
    private final LeaderLoss loss = new LeaderLoss(() -> cutOff, () -> stale, timer::add);

    private void check(boolean... results) {
        for (boolean result : results) {
            cutOff = result;
            timer.remove().run();
        }
    }

    @Test
    void aFailedCheckIsRepeated() {
        LeaderLoss failing = new LeaderLoss(
                () -> {
                    throw new IllegalStateException("planted");
                },
                () -> false,
                timer::add);
        failing.tell(new Scope(), () -> ended.add("open"));
        assertThatThrownBy(timer.remove()::run).hasMessage("planted");
        assertThat(timer).hasSize(1);
    }

    @Test
    void openStreamsOutlastElectionsButNotAnOutage() {
        Scope closed = new Scope();
        loss.tell(new Scope(), () -> ended.add("open"));
        loss.tell(closed, () -> ended.add("closed"));
        closed.end();
        check(true, true, true, true, true, false, true, true, true, true, true);
        assertThat(ended).isEmpty();
        check(true);
        assertThat(ended).containsExactly("open");
        assertThat(timer).isEmpty();

        loss.tell(new Scope(), () -> ended.add("later"));
        check(true, true, true, true, true, true);
        assertThat(ended).containsExactly("open", "later");
    }

    @Test
    void streamsOfAStaleNodeEndAlthoughItHasALeader() {
        loss.tell(new Scope(), () -> ended.add("open"));
        check(false);
        assertThat(ended).isEmpty();

        stale = true;
        check(false);
        assertThat(ended).containsExactly("open");
    }
}
