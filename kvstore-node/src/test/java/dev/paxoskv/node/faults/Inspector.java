package dev.paxoskv.node.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Answer;
import dev.paxoskv.node.faults.NodeLoad.OpenWatch;
import dev.paxoskv.node.faults.Situation.Said;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks what must hold whenever all nodes run and can reach each other, whatever was done to them. */
final class Inspector {
    /** Nodes hear of each other one by one, so an administrator acts only on a verdict that lasts. */
    private static final Duration STEADY = Duration.ofSeconds(2);

    /** A recovery loses data, so it deserves a longer look. */
    private static final Duration STEADY_WITHOUT_QUORUM = Duration.ofSeconds(8);

    private final Site site;
    private String lastSeen = "";
    private long lastChange;

    Inspector(Site site) {
        this.site = site;
    }

    /** Waits until each node is out, or belongs to the only history that is served, and checks all of them. */
    Situation inspect() {
        lastSeen = "";
        Situation now = Eventually.get(this::settled);
        site.note("  " + now);
        now.out().forEach(this::checkOut);
        if (now.hasQuorum()) {
            checkService(now.endpoints());
        }
        site.writes().check();
        return now;
    }

    private Situation settled() {
        Situation now = Situation.of(site.machines());
        if (!now.toString().equals(lastSeen)) {
            lastSeen = now.toString();
            lastChange = System.nanoTime();
        }
        assertThat(now.in().stream().map(Said::cluster).distinct())
                .as("the clusters that serve: %s", now)
                .hasSizeLessThan(2);
        assertThat(now.in().stream().map(Said::members).distinct())
                .as("their members: %s", now)
                .hasSizeLessThan(2);
        assertThat(now.in())
                .as("nodes that are not out are ready if they are a quorum: %s", now)
                .allMatch(node -> node.ready() == now.hasQuorum());
        if (!now.out().isEmpty()) {
            assertThat(Duration.ofNanos(System.nanoTime() - lastChange))
                    .as("the verdicts last: %s", now)
                    .isGreaterThan(now.hasQuorum() ? STEADY : STEADY_WITHOUT_QUORUM);
        }
        if (now.hasQuorum()) {
            assertThat(now.in()).as("members at their addresses").allMatch(Said::isAtListedAddress);
        } else {
            checkAgreement(now.endpoints().stream()
                    .map(each -> Content.of(each, "stale"))
                    .toList());
        }
        return now;
    }

    private void checkOut(Said said) {
        NodeLoad load = said.machine().load();
        for (StoreClient store : List.of(new RestStore(), new GrpcStore())) {
            assertThat(store.get(load.node(), "any", true))
                    .as("a stale read over %s at %s", store, said)
                    .isNotInstanceOf(Answer.Done.class);
        }
        assertThat(new RestStore().put(load.node(), "never", "1"))
                .as("a write at %s", said)
                .isInstanceOf(Answer.Rejected.class);
        assertThat(said.detail())
                .as("the advice of %s", said)
                .isNotEmpty()
                .doesNotContainPattern("(?i)\\b(delete|empty (its|the))\\b");
        Eventually.holds(
                () -> assertThat(load.watches()).as("open watches at %s", said).isEmpty());
    }

    private void checkService(List<Machine> serving) {
        String key = Eventually.get(() -> {
            serving.forEach(each ->
                    assertThat(each.load().watches()).as("watches at %s", each).hasSize(2));
            return serving.getFirst()
                    .load()
                    .write()
                    .orElseThrow(() -> new AssertionError(serving.getFirst() + " takes no write"));
        });
        List<Content> contents = serving.stream().map(Inspector::read).toList();
        checkAgreement(contents);
        assertThat(contents.stream().map(content -> content.keys().containsKey(key)))
                .as("%s have %s", serving, key)
                .containsOnly(true);
        serving.forEach(each -> checkWatches(each, contents.getFirst()));
    }

    private static Content read(Machine machine) {
        return Eventually.get(() -> Content.of(machine, "linearizable"));
    }

    private void checkAgreement(List<Content> contents) {
        for (Content content : contents) {
            site.writes().saw(content.keys().keySet());
            contents.forEach(other -> assertThat(content.conflictsWith(other, 0))
                    .as("writes on which serving nodes disagree")
                    .isEmpty());
        }
    }

    /** Each watch must deliver exactly the history of the store, or end. */
    private static void checkWatches(Machine machine, Content store) {
        for (OpenWatch watch : machine.load().watches()) {
            Eventually.holds(() -> assertThat(watch.log().revision() >= store.revision()
                            || !machine.load().watches().contains(watch))
                    .as("%s at %s reaches revision %s, or ends", watch.stream(), machine, store.revision())
                    .isTrue());
            Content watched = new Content(
                    watch.log().revision(),
                    watch.log().changes().stream()
                            .collect(Collectors.toMap(WatchLog.Change::key, WatchLog.Change::revision)));
            assertThat(watched.conflictsWith(store, watch.after()))
                    .as("writes on which %s at %s and the store disagree", watch.stream(), machine)
                    .isEmpty();
        }
    }

    /** Checks that a repaired cluster has all its voters and all writes, and that the commands call it healthy. */
    void checkHealthy(Situation now, int size) {
        assertThat(now.in())
                .hasSize(size)
                .allSatisfy(node -> assertThat(node.members()).hasSize(size).allMatch(Situation.Listed::votes));
        Set<String> owed = site.writes().owed();
        List<Content> contents = site.machines().stream().map(Inspector::read).toList();
        contents.forEach(content -> assertThat(
                        owed.stream().filter(key -> !content.keys().containsKey(key)))
                .as("lost writes")
                .isEmpty());
        site.writes().secure(contents.getFirst().keys().keySet());
        List.of("status", "health", "diagnose").forEach(command -> site.command(site.machines(), command));
    }
}
