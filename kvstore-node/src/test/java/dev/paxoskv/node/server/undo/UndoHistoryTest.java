package dev.paxoskv.node.server.undo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.paxoskv.node.data.storage.mvstore.SimulatedDisk;
import dev.paxoskv.node.data.undo.Cut;
import dev.paxoskv.node.data.undo.UnreadableSegmentException;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.statemachine.RevisionTimes;
import dev.paxoskv.node.undo.ChangeList;
import dev.paxoskv.node.undo.Comparison;
import dev.paxoskv.node.undo.HistoryTimes;
import dev.paxoskv.node.undo.KeyVersions;
import dev.paxoskv.node.undo.MissingHistoryException;
import dev.paxoskv.node.undo.Selection;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The limits of the undo history, each from both sides. */
class UndoHistoryTest {
    private static final Selection ALL = Selection.below(new byte[0]);

    private SimulatedCluster cluster = new SimulatedCluster(1, 1);

    private SimulatedMember first() {
        return cluster.members.getFirst();
    }

    private Reach reach(SimulatedMember member) {
        return member.undo.reach().orElseThrow();
    }

    private List<String> planSince(SimulatedMember member, long revision) {
        return SimulatedCluster.plan(member, Comparison.of(revision, cluster.model.revision, ALL), 1000);
    }

    private void assertPlansSince(SimulatedMember member, long revision) {
        assertThat(planSince(member, revision))
                .isNotEmpty()
                .isEqualTo(cluster.model.plan(revision, cluster.model.revision, ALL));
    }

    private void assertEndsAt(SimulatedMember member, long revision, Cut.Cause cause) {
        assertThat(reach(member).revision()).isEqualTo(revision);
        assertThat(reach(member).cause()).isEqualTo(cause);
        assertThatThrownBy(() -> planSince(member, revision - 1)).isInstanceOf(MissingHistoryException.class);
        assertPlansSince(member, revision);
    }

    /** Writes a value that does not compress, into a segment of its own. */
    private void writeSegment() {
        cluster.put("ann", "key", new BigInteger(8000, cluster.random).toString(36));
        cluster.compactAndSettle();
    }

    @Test
    void keepsAChangeForTheRetentionAndNoLonger() {
        writeSegment();
        cluster.pass(Duration.ofDays(1));
        writeSegment();
        cluster.pass(Duration.ofDays(6).minusMinutes(5));
        cluster.settle();
        assertPlansSince(first(), 1);
        cluster.pass(Duration.ofMinutes(5));
        cluster.settle();
        assertEndsAt(first(), 2, Cut.Cause.RETENTION);
        first().losePower();
        first().start();
        cluster.settle();
        assertEndsAt(first(), 2, Cut.Cause.RETENTION);
    }

    @Test
    void hasAStateAtTheTimeThatItNamesAsItsStart() {
        cluster.pass(Duration.ofMillis(300));
        writeSegment();
        writeSegment();

        long start = Objects.requireNonNull(reach(first()).millis());

        assertThat(new HistoryTimes(first().history()).at(start)).contains(new RevisionTimes.Found(2));
        assertThat(new HistoryTimes(first().history()).at(start - 1000)).isEmpty();
    }

    @Test
    void findsATimeInAnIdlePeriodWhoseLastChangeHasExpired() {
        writeSegment();
        long written = cluster.model.writes.getLast().millis();
        cluster.pass(Duration.ofDays(8));
        writeSegment();
        assertThat(new HistoryTimes(first().history()).at(written + 1)).contains(new RevisionTimes.Found(2));
        assertThat(new HistoryTimes(first().history()).at(written)).isEmpty();
    }

    @Test
    void refusesOnlyTheTimesThatAClockHasPassedTwice() {
        writeSegment();
        long before = cluster.millis;
        cluster.pass(Duration.ofHours(2));
        writeSegment();
        cluster.millis -= Duration.ofHours(1).toMillis();
        long twice = cluster.millis + 60_000;
        writeSegment();
        cluster.pass(Duration.ofHours(3));
        long after = cluster.millis;
        writeSegment();
        HistoryTimes times = new HistoryTimes(first().history());
        assertThat(times.at(before)).contains(new RevisionTimes.Found(2));
        assertThat(times.at(twice).orElseThrow())
                .isInstanceOfSatisfying(
                        RevisionTimes.Uncertain.class,
                        doubt -> assertThat(doubt.revision()).isEqualTo(2));
        assertThat(times.at(after + 1)).contains(new RevisionTimes.Found(5));
    }

    @Test
    void takesAQuarterOfTheFreeSpaceAndGivesUpTheOldestChangesFirst() {
        IntStream.range(0, 6).forEach(_ -> writeSegment());
        long bytes = first().undo.bytes();
        first().undo.yieldTo(4 * bytes);
        assertPlansSince(first(), 1);
        first().undo.yieldTo(4 * bytes - 4);
        assertEndsAt(first(), 2, Cut.Cause.SPACE);
        first().undo.yieldTo(-1);
        assertThat(first().disk.list()).noneMatch(name -> name.endsWith(".segment"));
    }

    @Test
    void letsTheStoreFreeItsSpaceIfThereIsNoneForTheHistory() {
        first().undo.yieldTo(0);
        IntStream.range(0, 3).forEach(_ -> writeSegment());
        cluster.settle();
        assertThat(first().storedVersions()).isOne();
        first().undo.yieldTo(1 << 30);
        writeSegment();
        assertEndsAt(first(), 4, Cut.Cause.SPACE);
    }

    @Test
    void theStoreWaitsForADiskThatFailsButNotForLong() {
        writeSegment();
        first().disk.setCapacity(0);
        writeSegment();
        assertThat(first().storedVersions()).isEqualTo(2);
        assertPlansSince(first(), 1);
        IntStream.range(0, 6).forEach(_ -> cluster.settle());
        assertThat(first().storedVersions()).isOne();
        first().disk.setCapacity(Long.MAX_VALUE);
        writeSegment();
        assertEndsAt(first(), 3, Cut.Cause.UNRECORDED);
    }

    @Test
    void aRetentionOfZeroDeletesTheHistoryAndKeepsNoMore() {
        writeSegment();
        first().losePower();
        first().options = UndoOptions.OFF;
        first().start();
        writeSegment();
        cluster.put("ann", "key", "in the store");
        cluster.settle();
        assertEndsAt(first(), 3, Cut.Cause.OFF);
        assertThat(first().disk.list()).noneMatch(name -> name.endsWith(".segment"));
    }

    @Test
    void aReleaseWithoutTheHistoryLeavesAGapThatNoPlanCrosses() {
        writeSegment();
        cluster.put("ann", "other", "not recorded");
        cluster.put("ann", "other", "twice");
        cluster.compact(cluster.model.revision);
        first().apply(Integer.MAX_VALUE);
        first().checkpoint();
        for (boolean isOld : new boolean[] {true, false}) {
            first().losePower();
            first().isOld = isOld;
            first().start();
            cluster.settle();
        }
        writeSegment();
        assertEndsAt(first(), 4, Cut.Cause.UNRECORDED);
        assertThat(new ChangeList(new Selection(new byte[0], false, false, 2, null), 2, 0)
                        .page(first().history(), 9)
                        .items())
                .hasSize(1);
        assertThatThrownBy(() -> new ChangeList(new Selection(new byte[0], false, false, 3, null), 2, 0)
                        .page(first().history(), 9))
                .isInstanceOf(MissingHistoryException.class);
    }

    @Test
    void noDamagedByteOfASegmentGivesAWrongPlan() {
        cluster.put("ann", "key", "old");
        cluster.compactAndSettle();
        Set<String> others = first().disk.list();
        cluster.put("bob", "key", "new");
        cluster.compactAndSettle();
        String name = first().disk.list().stream()
                .filter(each -> !others.contains(each))
                .findFirst()
                .orElseThrow();
        SimulatedDisk intact = first().disk;
        for (int at = 0; at < intact.content(name).length; at++) {
            first().disk = intact.afterKill();
            first().disk.damage(name, at);
            first().start();
            first().step();
            assertThatThrownBy(() -> planSince(first(), 2))
                    .isInstanceOfAny(MissingHistoryException.class, UnreadableSegmentException.class);
        }
    }

    @Test
    void aFileThatCannotBeOpenedForTheMomentStays() {
        writeSegment();
        first().disk.setHook(new SimulatedDisk.Hook() {
            @Override
            public void before(SimulatedDisk.Operation operation, String file) {}

            @Override
            public void beforeRead(String file) throws IOException {
                throw new FileSystemException(file, null, "Too many open files");
            }
        });
        assertThat(first().undo
                        .explain(catchThrowable(() -> planSince(first(), 1)))
                        .join())
                .isInstanceOf(RequestException.class);
        first().disk.setHook((_, _) -> {});
        assertPlansSince(first(), 1);
    }

    @Test
    void sortsOneHugeRevisionOnTheDiskAndMergesSmallSegments() {
        for (int i = 0; i < 3000; i++) {
            cluster.put("ann", "k/" + cluster.random.nextInt(1 << 20), "v" + i);
        }
        long full = cluster.model.revision;
        cluster.deletePrefix("script", "k/");
        cluster.compactAndSettle();
        cluster.settle();
        assertPlansSince(first(), full);
        assertThat(first().disk.list()).hasSizeLessThan(3000 / 8 / 4).noneMatch(name -> name.endsWith(".part"));
    }

    @Test
    void listsMoreVersionsOfAKeyThanOnePassKeeps() {
        cluster = new SimulatedCluster(1, 1, new UndoOptions(Duration.ofDays(7), Long.MAX_VALUE, 4 << 20));
        String key = "long/".repeat(40);
        IntStream.range(0, 7500).forEach(i -> cluster.put("ann", key + i % 3, "v" + i));
        cluster.compactAndSettle();
        List<String> values = new ArrayList<>();
        KeyVersions.read(
                first().history(),
                (key + 1).getBytes(UTF_8),
                Long.MAX_VALUE,
                (_, value) -> values.add(SimulatedCluster.text(value)));
        assertThat(values.reversed())
                .isEqualTo(IntStream.range(0, 2500)
                        .mapToObj(i -> "v" + (3 * i + 1))
                        .toList());
    }

    private SimulatedMember leakWithAMemberDown() {
        cluster = new SimulatedCluster(1, 3);
        cluster.put("ann", "secret", "leaked password");
        cluster.put("ann", "setting", "harmless value");
        cluster.write("ann", Map.of("secret", "new", "setting", "new"));
        cluster.compactAndSettle();
        SimulatedMember down = cluster.members.getLast();
        down.losePower();
        return down;
    }

    @Test
    void anErasureReachesTheFilesOfAMemberThatWasDownAndSparesOtherValues() {
        SimulatedMember down = leakWithAMemberDown();
        assertThat(cluster.erase(first(), "secret")).containsExactly("n3");
        assertThat(down.stores("leaked password")).isTrue();
        first().losePower();
        down.start();
        down.undo.learnErasures().join();
        down.step();
        assertPlansSince(down, 3);
        first().start();
        cluster.put("ann", "secret", "newer");
        cluster.compactAndSettle();
        for (SimulatedMember member : cluster.members) {
            assertThat(member.stores("leaked password")).isFalse();
            assertThat(member.stores("harmless value")).isTrue();
            assertThat(planSince(member, 4)).singleElement().asString().startsWith("secret new>newer");
        }
    }

    @Test
    void aMemberWithDamagedErasuresCountsOnlyAfterAMajorityHasSentThem() {
        SimulatedMember down = leakWithAMemberDown();
        cluster.erase(first(), "secret");
        SimulatedMember other = cluster.members.get(1);
        other.losePower();
        first().losePower();
        first().disk.damage("erasures", 10);
        down.start();
        for (int restart = 0; restart < 2; restart++) {
            first().start();
            first().step();
            assertThatThrownBy(() -> first().undo.learnErasures().join()).hasMessageContaining("is damaged");
            assertThatThrownBy(() -> down.undo.learnErasures().join()).hasMessageContaining("majority");
        }
        other.start();
        first().step();
        other.losePower();
        first().start();
        first().step();
        down.undo.learnErasures().join();
        first().undo.learnErasures().join();
        assertPlansSince(first(), 3);
    }

    @Test
    void aMinorityNeitherErasesNorServesOldValues() {
        leakWithAMemberDown();
        cluster.members.get(1).losePower();
        assertThatThrownBy(() -> first().undo.learnErasures().join()).hasMessageContaining("majority");
        assertThatThrownBy(() -> cluster.erase(first(), "secret"))
                .hasMessageContaining("only some members have erased");
    }

    @Test
    void tooManyErasuresAreRefusedUntilTheOldOnesHaveExpired() {
        String key = "k".repeat(4000);
        for (int i = 0; i < 12; i++) {
            writeSegment();
            cluster.erase(first(), key + (char) ('a' + i));
        }
        assertThatThrownBy(() -> cluster.erase(first(), key + 'z')).hasCauseInstanceOf(TooManyErasuresException.class);
        assertThat(cluster.erase(first(), key)).isEmpty();
        for (int i = 0; i < 11; i++) {
            cluster.erase(first(), i + key);
        }
        cluster.pass(Duration.ofDays(9));
        writeSegment();
        assertThat(cluster.erase(first(), "z" + key)).isEmpty();
        assertThat(planSince(first(), cluster.model.revision - 1))
                .singleElement()
                .asString()
                .doesNotContain("erased");
    }

    @Test
    void theLastMemberWithTheHistoryIsNeededUntilAnotherOneHasCopiedIt() {
        IntStream.range(0, 3).forEach(_ -> writeSegment());
        SimulatedMember old = first();
        SimulatedMember added = cluster.add(old.options);
        assertThat(old.undo.isOnlyAt(old.id).join()).isTrue();
        added.install(old);
        added.apply(0);
        added.step();
        assertThat(old.undo.isOnlyAt(old.id).join()).isTrue();
        assertThat(added.undo.isIncomplete()).isTrue();
        assertThat(added.undo.explain(catchThrowable(() -> planSince(added, 1))).join())
                .hasMessageContaining("which n1 has");
        assertThat(old.undo.isOnlyAt(added.id).join()).isFalse();
        cluster.settle();
        assertThat(added.undo.isOnlyAt(old.id).join()).isFalse();
        assertThat(added.undo.isIncomplete()).isFalse();
        assertPlansSince(added, 1);
    }

    @Test
    void aMemberWithoutSpaceForTheHistoryDoesNotDelayARemoval() {
        IntStream.range(0, 6).forEach(_ -> writeSegment());
        SimulatedMember small = cluster.add(new UndoOptions(Duration.ofDays(7), 5000, 2048));
        small.install(first());
        cluster.settle();
        assertThat(reach(small).revision()).isBetween(2L, 6L);
        assertThat(reach(small).cause()).isEqualTo(Cut.Cause.SPACE);
        assertThat(small.undo.isOnlyAt(first().id).join()).isFalse();
    }
}
