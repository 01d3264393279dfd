package dev.paxoskv.node.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NewNamesTest {
    private static final URI OLD = URI.create("http://demo-0:4000");
    private static final URI NEW = URI.create("http://demo-2:4000");

    private final List<String> progress = new ArrayList<>();
    private int pauses;

    private void await(Duration limit, List<List<URI>> nodes) {
        new NewNames(url -> url.equals(OLD) || pauses >= 3, limit, () -> pauses++).await(nodes, progress::add);
    }

    @Test
    void waitsUntilANameAppears() {
        await(Duration.ofHours(1), List.of(List.of(OLD), List.of(NEW)));

        assertThat(pauses).isEqualTo(3);
        assertThat(progress).singleElement().asString().contains("demo-2");
    }

    @Test
    void oneKnownNameOfANodeIsEnough() {
        await(Duration.ofHours(1), List.of(List.of(NEW, OLD), List.of()));

        assertThat(pauses).isZero();
        assertThat(progress).isEmpty();
    }

    @Test
    void givesUpAtTheLimit() {
        await(Duration.ZERO, List.of(List.of(NEW)));

        assertThat(pauses).isZero();
        assertThat(progress).hasSize(1);
    }
}
