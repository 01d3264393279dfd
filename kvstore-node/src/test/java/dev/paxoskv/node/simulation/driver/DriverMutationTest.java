package dev.paxoskv.node.simulation.driver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.simulation.Violation;
import dev.paxoskv.node.simulation.mutation.Patch;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Puts each defect into the driver or the storage of every node. An oracle must find it within a limited number of
 * seeds ({@code simulation.driver.mutation.seeds}). If an assertion is first, the search runs again without assertions.
 */
@Tag("full")
class DriverMutationTest {
    private static final long SEEDS = Long.getLong("simulation.driver.mutation.seeds", 300);

    private static final SimulatedClasses INTACT = new SimulatedClasses(List.of());

    /**
     * A defect in the source.
     *
     * @param name a short description
     * @param patch the change
     * @param firstSeed the first seed to try, near one that finds it
     */
    record Defect(String name, Patch patch, long firstSeed) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Defect> defects() {
        return Stream.of(
                new Defect(
                        "the applier reads the log before it is written",
                        new Patch("server/replica/ApplyLoop.java", "disk.barrier().join();", ""),
                        2),
                new Defect(
                        "a checkpoint does not wait for the log",
                        new Patch("server/replica/Checkpointer.java", "logWait.awaitDurable()", "true"),
                        1),
                new Defect(
                        "votes leave before they are written",
                        new Patch(
                                "server/replica/core/DiskWriter.java",
                                "long micros = records.isEmpty()",
                                "requests.forEach(request -> request.sendAfterSync().forEach(core::release));"
                                        + "long micros = records.isEmpty()"),
                        1),
                new Defect(
                        "two threads run the core at once",
                        new Patch("server/replica/thread/Mailbox.java", "!ownerWaits || lent ||", "!ownerWaits ||"),
                        800),
                new Defect(
                        "the journal is not synced",
                        new Patch(
                                "data/storage/mvstore/journal/Journal.java",
                                "file.force();\n        lastChecksum =",
                                "lastChecksum ="),
                        6),
                new Defect(
                        "a checkpoint drops the journal before it is durable",
                        new Patch(
                                "data/storage/mvstore/Checkpoints.java",
                                "maps.store().commit();",
                                "journal.dropBelow(journal.end()); maps.store().commit();"),
                        1));
    }

    /** Defects that need leases, compaction or new members. */
    static Stream<Defect> churnDefects() {
        return Stream.of(
                new Defect(
                        "an ended lease leaves its keys",
                        new Patch("statemachine/LeaseCommands.java", "revisions::delete", "_ -> {}"),
                        1),
                new Defect(
                        "a lease expires early",
                        new Patch("statemachine/Lease.java", "time + ttl * MILLIS", "time + ttl * MILLIS / 4"),
                        1),
                new Defect(
                        "a start or a snapshot forgets the keys of leases",
                        new Patch("statemachine/SavedState.java", "leases.attachAll(store);", ""),
                        1),
                new Defect(
                        "compaction keeps deleted keys",
                        new Patch("data/storage/versions/Compaction.java", "cleaned.add(each.key());", ""),
                        1),
                new Defect(
                        "a received block replaces an earlier one",
                        new Patch(
                                "data/storage/versions/ReceivedBlock.java",
                                "BlockFormat.renumber(copy, firstChange);",
                                "BlockFormat.renumber(copy, 1);"),
                        1),
                new Defect(
                        "a snapshot does not give the applier its configurations",
                        new Patch(
                                "server/replica/ApplyLoop.java",
                                "entryApplier(machine, genesis, header.configurations());",
                                "entryApplier(machine, genesis, new java.util.TreeMap<>());"),
                        1));
    }

    /** Defects that show only on slow hardware. */
    static Stream<Defect> slowDefects() {
        return Stream.of(
                new Defect(
                        "timeouts ignore that the disk is slow",
                        new Patch("paxos/DiskLatency.java", "3 * ticks", "0"),
                        2),
                new Defect(
                        "the timeout of Phase 1 does not back off",
                        new Patch("paxos/Candidate.java", "MOST_DOUBLINGS = 4", "MOST_DOUBLINGS = 0"),
                        31),
                new Defect(
                        "timeouts ignore that a peer keeps stalling",
                        new Patch("paxos/Stalls.java", "MOST_TIMEOUTS = 16", "MOST_TIMEOUTS = 0"),
                        7),
                new Defect(
                        "a pause counts as one tick",
                        new Patch("server/replica/core/CoreLoop.java", "node.ticksPerPause()", "1"),
                        8),
                new Defect(
                        "pauses extend the request timeout",
                        new Patch("paxos/session/SessionNode.java", "now += pause.ticks();", ""),
                        6),
                new Defect(
                        "a repeated renewal is remembered again",
                        new Patch(
                                "server/replica/lease/RememberedRenewals.java",
                                "repeat(notLogged(view.leases()));",
                                "List<Long> due = notLogged(view.leases()); repeat(due);"
                                        + "timer.after(1000, () -> add(due, view.leases().renewals()));"),
                        1));
    }

    /** Defects that show only with long checkpoints, loads or pauses. */
    static Stream<Defect> housekeepingDefects() {
        return Stream.of(
                new Defect(
                        "the applier waits for the previous checkpoint",
                        new Patch("server/replica/Checkpointer.java", "storage.isCheckpointRunning()", "false"),
                        5),
                new Defect(
                        "a loading member leads", new Patch("paxos/PaxosNode.java", "|| acceptor.isLoading()", ""), 1),
                new Defect(
                        "a member votes only when a snapshot is loaded",
                        new Patch(
                                "server/replica/ApplyLoop.java",
                                "core.report(new Input.Installed(header.slot(), header.configurations()));",
                                ""),
                        2),
                new Defect(
                        "pauses of leaders are forgotten",
                        new Patch("paxos/LeaderPauses.java", "MEMORY_TICKS = 15_000", "MEMORY_TICKS = 0"),
                        4));
    }

    /** Defects that show only if a transfer ends in the middle. */
    static Stream<Defect> transferDefects() {
        return Stream.of(new Defect(
                "the next snapshot continues an abandoned one",
                new Patch("server/replica/ApplyLoop.java", "installer.abandon();\n        snapshot", "snapshot"),
                1));
    }

    @BeforeAll
    static void muteNodeLog() {
        NodeLog.mute();
    }

    @AfterAll
    static void restoreNodeLog() {
        NodeLog.restore();
    }

    @ParameterizedTest
    @MethodSource("defects")
    void findsDefect(Defect defect) {
        requireFound(defect, DriverRun.class);
    }

    @ParameterizedTest
    @MethodSource("churnDefects")
    void findsDefectWithChurn(Defect defect) {
        requireFound(defect, ChurnRun.class);
    }

    @ParameterizedTest
    @MethodSource("slowDefects")
    void findsDefectOnSlowHardware(Defect defect) {
        requireFound(defect, SlowRun.class);
    }

    @ParameterizedTest
    @MethodSource("housekeepingDefects")
    void findsDefectOfHousekeeping(Defect defect) {
        requireFound(defect, HousekeepingRun.class);
    }

    @ParameterizedTest
    @MethodSource("transferDefects")
    void findsDefectOfATransfer(Defect defect) {
        requireFound(defect, TransferRun.class);
    }

    private static void requireFound(Defect defect, Class<? extends BiFunction<Long, Boolean, Outcome>> kind) {
        if (search(defect, kind, new SimulatedClasses(List.of(defect.patch()))).equals(Violation.ASSERTION)) {
            SimulatedClasses classes = new SimulatedClasses(List.of(defect.patch()));
            classes.disableAssertions();
            assertThat(search(defect, kind, classes)).isNotEqualTo(Violation.ASSERTION);
        }
    }

    /** Returns the first oracle that finds the defect. */
    private static String search(
            Defect defect, Class<? extends BiFunction<Long, Boolean, Outcome>> kind, SimulatedClasses classes) {
        BiFunction<Long, Boolean, Outcome> run = classes.runs(kind);
        for (long seed = defect.firstSeed(); seed < defect.firstSeed() + SEEDS; seed++) {
            Outcome outcome = run.apply(seed, false);
            if (!outcome.oracle().isEmpty()
                    && INTACT.runs(kind).apply(seed, false).oracle().isEmpty()) {
                System.out.printf("%-58s found by \"%s\" with seed %d%n", defect, outcome.oracle(), seed);
                return outcome.oracle();
            }
        }
        throw new AssertionError("%s was not found with %d seeds".formatted(defect, SEEDS));
    }
}
