package dev.paxoskv.node.server.undo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.mvstore.SimulatedDisk;
import dev.paxoskv.node.data.undo.UnreadableSegmentException;
import dev.paxoskv.node.simulation.Tier;
import dev.paxoskv.node.statemachine.RevisionTimes;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.undo.ChangeList;
import dev.paxoskv.node.undo.Comparison;
import dev.paxoskv.node.undo.HistoryTimes;
import dev.paxoskv.node.undo.KeyVersions;
import dev.paxoskv.node.undo.MissingHistoryException;
import dev.paxoskv.node.undo.Selection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random writes, authors, compactions, erasures and faults: each answer of each member equals that of a model with the full history. */
class UndoSimulationTest {
    private static final List<@Nullable String> USERS = Arrays.asList("ann", "bob", "script", "script", null);
    private static final List<String> PREFIXES = List.of("", "a/", "a/1", "b/");

    private SimulatedCluster cluster = new SimulatedCluster(0, 0);
    private Random random = cluster.random;
    private int answersFromSegments;

    /** The one member that may lose changes in this phase. */
    private @Nullable SimulatedMember victim;

    static LongStream seeds() {
        return LongStream.range(0, Tier.size(40, 600));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyAnswerEqualsTheModelAndNoFaultOfOneMemberLosesAChange(long seed) {
        cluster = new SimulatedCluster(seed, seed % 4 == 0 ? 1 : 3);
        random = cluster.random;
        for (int phase = 0; phase < 6; phase++) {
            victim = cluster.members.size() == 1 ? null : harm(pick(cluster.members));
            for (int i = 0; i < 150; i++) {
                act();
            }
            heal();
            for (SimulatedMember member : cluster.members) {
                assertThat(member.history().oldest())
                        .as("the history of %s after phase %d", member.id, phase)
                        .isEqualTo(1);
                check(member);
            }
            if (random.nextInt(4) == 0) {
                cluster.erase(pick(cluster.members), "a/" + random.nextInt(10));
            }
        }
        assertThat(answersFromSegments).isPositive();
    }

    private <T extends @Nullable Object> T pick(List<T> some) {
        return some.get(random.nextInt(some.size()));
    }

    private String someKey() {
        return (random.nextBoolean() ? "a/" : "b/") + random.nextInt(random.nextBoolean() ? 3 : 40);
    }

    private SimulatedMember harm(SimulatedMember member) {
        switch (random.nextInt(4)) {
            case 0 -> {
                cluster.members.remove(member);
                SimulatedMember replacement = cluster.add(member.options);
                replacement.install(cluster.members.getFirst());
                return replacement;
            }
            case 1 -> {
                member.losePower();
                member.isOld = true;
                member.start();
            }
            case 2 ->
                member.disk.list().stream()
                        .filter(name -> name.endsWith(".segment") && random.nextInt(3) == 0)
                        .forEach(name -> member.disk.damage(name, random.nextInt(member.disk.content(name).length)));
            default -> member.disk.setCapacity(0);
        }
        return member;
    }

    private void heal() {
        if (victim != null) {
            victim.losePower();
            victim.disk.setCapacity(Long.MAX_VALUE);
            victim.isOld = false;
        }
        cluster.members.stream().filter(each -> !each.isUp).forEach(SimulatedMember::start);
        cluster.settle();
        for (SimulatedMember member : cluster.members) {
            member.undo.scrub();
            cluster.settle();
        }
        cluster.settle();
    }

    private void act() {
        cluster.pass(Duration.ofMillis(random.nextInt(random.nextInt(20) == 0 ? 4_000 : 100)));
        SimulatedMember member = pick(cluster.members);
        int choice = random.nextInt(100);
        if (choice < 35) {
            Map<String, @Nullable String> changes = new LinkedHashMap<>();
            for (int i = random.nextInt(8) == 0 ? random.nextInt(60) : 0; i >= 0; i--) {
                changes.put(someKey(), random.nextInt(4) == 0 ? null : "v" + random.nextInt(5));
            }
            cluster.write(pick(USERS), changes);
        } else if (choice < 36) {
            cluster.deletePrefix(pick(USERS), pick(PREFIXES.subList(1, PREFIXES.size())));
        } else if (choice < 43) {
            cluster.compact(cluster.model.revision - (random.nextBoolean() ? 0 : random.nextInt(10)));
        } else if (!member.isUp) {
            member.start();
        } else {
            act(member, choice);
        }
    }

    private void act(SimulatedMember member, int choice) {
        if (choice < 63) {
            member.apply(random.nextInt(30));
        } else if (choice < 70) {
            member.checkpoint();
        } else if (choice < 88) {
            stepUntilPowerLoss(member, random.nextInt(5) == 0 ? random.nextInt(12) : Integer.MAX_VALUE);
        } else if (choice < 90) {
            member.losePower();
        } else if (choice < 93) {
            SimulatedMember source = pick(cluster.members);
            // one member applies every entry, as the log is truncated only long after a member has recorded it
            boolean isKeeper =
                    member.equals(cluster.members.get(cluster.members.getFirst().equals(victim) ? 1 : 0));
            if (!isKeeper && source.isUp && source.machine.appliedSlot() > member.machine.appliedSlot()) {
                member.install(source);
            }
        } else if (!member.isOld) {
            checkUnlessRefused(member);
        }
    }

    private void stepUntilPowerLoss(SimulatedMember member, int operations) {
        int[] left = {operations};
        SimulatedDisk[] remains = {null};
        SimulatedDisk disk = member.disk;
        disk.setHook((_, _) -> {
            if (left[0]-- == 0) {
                remains[0] = disk.afterPowerLoss(random);
            }
        });
        member.step();
        disk.setHook((_, _) -> {});
        if (remains[0] != null) {
            member.disk = remains[0];
            member.isUp = false;
        }
    }

    /** A refusal is always right, but a wrong answer never is. */
    private void checkUnlessRefused(SimulatedMember member) {
        member.apply(Integer.MAX_VALUE);
        try {
            member.undo.learnErasures().join();
            checkPlan(member);
            checkChanges(member);
        } catch (MissingHistoryException | UnreadableSegmentException | CompletionException refusal) {
            member.undo.explain(refusal).join();
        }
    }

    private void check(SimulatedMember member) {
        for (int i = 0; i < 12; i++) {
            checkPlan(member);
        }
        checkChanges(member);
        checkVersions(member, someKey());
        checkState(member);
        // a member that got revisions with a snapshot knows their times only to the second
        long exact = pick(cluster.model.writes).millis() + random.nextInt(2);
        long millis = cluster.members.size() == 1 ? exact : exact / 1000 * 1000;
        if (millis > cluster.model.writes.getFirst().millis()) {
            assertThat(new HistoryTimes(member.history()).at(millis))
                    .contains(new RevisionTimes.Found(cluster.model.revisionAt(millis)));
        }
    }

    private long someRevision(long least) {
        return random.nextLong(least, cluster.model.revision + 1);
    }

    private Selection someSelection(long lastUndone, boolean onlyDeleted) {
        boolean oneKey = random.nextInt(6) == 0;
        return new Selection(
                (oneKey ? someKey() : pick(PREFIXES)).getBytes(UTF_8),
                oneKey,
                onlyDeleted,
                lastUndone,
                random.nextBoolean() ? pick(USERS) : null);
    }

    private void checkPlan(SimulatedMember member) {
        long older = someRevision(1);
        long newer = random.nextBoolean() ? cluster.model.revision : someRevision(older);
        Selection selection = someSelection(
                random.nextInt(3) == 0 ? random.nextLong(older, newer + 1) : Selection.ALL, random.nextInt(4) == 0);
        assertThat(SimulatedCluster.plan(member, Comparison.of(older, newer, selection), 1 + random.nextInt(40)))
                .as(
                        "%s from %d to %d, with the store from %d",
                        selection, older, newer, member.history().boundary())
                .isEqualTo(cluster.model.plan(older, newer, selection));
        answersFromSegments += older < member.history().boundary() ? 1 : 0;
    }

    private void checkChanges(SimulatedMember member) {
        long after = someRevision(1);
        ChangeList list = new ChangeList(someSelection(someRevision(after), false), after + 1, 0);
        List<FullHistory.Write> expected = cluster.model.changes(list.selection(), after);
        List<String> listed = new ArrayList<>();
        for (ChangeList rest = list; rest != null; ) {
            ChangeList.Page<ChangeList.Item> page = rest.page(member.history(), 1 + random.nextInt(50));
            page.items()
                    .forEach(each -> listed.add(SimulatedCluster.origin(each.origin()) + " "
                            + new String(each.key(), UTF_8) + " " + each.isDeletion()));
            rest = page.rest();
        }
        assertThat(listed)
                .isEqualTo(expected.stream()
                        .map(each -> FullHistory.origin(each) + " " + each.key() + " " + (each.value() == null))
                        .toList());
        Map<String, Long> counted = new HashMap<>();
        for (ChangeList rest = list; rest != null; ) {
            ChangeList.Page<ChangeList.Tally> page = rest.tally(member.history());
            page.items()
                    .forEach(each -> counted.merge(
                            String.valueOf(each.first().author().user()), each.puts() + each.deletions(), Long::sum));
            rest = page.rest();
        }
        assertThat(counted)
                .isEqualTo(expected.stream()
                        .collect(Collectors.groupingBy(each -> String.valueOf(each.user()), Collectors.counting())));
    }

    private void checkVersions(SimulatedMember member, String key) {
        List<String> listed = new ArrayList<>();
        long[] from = {Long.MAX_VALUE};
        for (boolean isAtStart = false; !isAtStart; ) {
            int end = listed.size() + 1 + random.nextInt(9);
            isAtStart = KeyVersions.read(member.history(), key.getBytes(UTF_8), from[0], (origin, value) -> {
                from[0] = origin.revision();
                return listed.size() < end
                        && listed.add(SimulatedCluster.origin(origin) + " " + SimulatedCluster.text(value));
            });
        }
        assertThat(listed).isEqualTo(cluster.model.versions(key));
    }

    private void checkState(SimulatedMember member) {
        long revision = someRevision(1);
        String prefix = pick(PREFIXES);
        KeyRange keys = Selection.below(prefix.getBytes(UTF_8)).range();
        List<String> listed = new ArrayList<>();
        for (byte[] next = keys.from(); next != null; ) {
            Comparison.State page = Comparison.state(
                    member.history(), new KeyRange(next, keys.to()), revision, true, 1 + random.nextInt(30));
            page.keys()
                    .forEach(
                            old -> listed.add(new String(old.entry().key(), UTF_8) + "=" + SimulatedCluster.text(old)));
            next = page.next();
        }
        assertThat(listed).isEqualTo(cluster.model.state(prefix, revision));
    }
}
