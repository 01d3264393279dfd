package dev.paxoskv.node.server.replica.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.LeaseTable;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.KeepLeases;
import dev.paxoskv.node.statemachine.command.Operation.LeaseTime;
import dev.paxoskv.node.statemachine.command.Operation.OpenSession;
import dev.paxoskv.node.statemachine.command.Operation.SetFence;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests leases with a simulated clock, slow commands and leader changes. No lease expires before its TTL, and a leader
 * change extends it by at most 5 s. A fence stops the expiry, and its removal starts each TTL again.
 * The system property {@code lease.seeds} sets the number of seeds.
 */
@Tag("ci")
class LeaseClockTest {
    private static final long HOUR = 3_600_000;

    /** The maximum delay of an expiry: the intervals of the clock and of its observation, and two slow commands. */
    private static final long USUAL_DELAY = 2_500;

    private static final long DELAY_OF_LEADER_CHANGE = 5_000;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("lease.seeds", 700));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void leasesExpireInTime(long seed) {
        new Run(seed).run();
    }

    @Test
    void timeStandsStillWhileTheLogIsStuck() {
        LeaseClock clock = new LeaseClock(0);
        clock.observe(1_000, true, 0);
        assertThat(clock.time(nanos(2_000))).isEqualTo(3_000);
        assertThat(clock.time(nanos(HOUR))).isEqualTo(1_000 + LeaseClock.MAX_STEP_MILLIS);
    }

    @Test
    void timeWithoutLeaderDoesNotCount() {
        LeaseClock clock = new LeaseClock(0);
        clock.observe(1_000, false, 0);
        clock.observe(1_000, true, nanos(2_000));
        assertThat(clock.time(nanos(2_000))).isEqualTo(1_000);
    }

    private static long nanos(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private static final class Run {
        private static final int MEMBERS = 3;
        private static final int NO_LEADER = -1;

        private final Random random;
        private final StateMachine log = new StateMachine(new MemoryStateStore(), Limits.DEFAULT);
        private final LeaseTable table = log.view().leases();
        private final List<LeaseClock> clocks = new ArrayList<>();
        private final List<Sent> pending = new ArrayList<>();
        private final Map<Long, Expected> leases = new TreeMap<>();
        private final int stepsPerRenewal;
        private final boolean hasFences;
        private boolean fenced;
        private long sequence;
        private long now;
        private int leader;
        private long electionEnds;
        private int leaderChanges;

        /** A command that a leader sent to the log; not done if it gets lost. */
        private record Sent(int member, LeaseTime command, long measured, long arrives, boolean done) {}

        /** The end of a lease, and the number of leader changes before its last renewal. */
        private record Expected(long end, int leaderChanges) {}

        Run(long seed) {
            random = new Random(seed);
            stepsPerRenewal = random.nextBoolean() ? 4 : 40;
            hasFences = seed % 3 == 0;
            log.featureLevel(FeatureLevel.MIGRATION.number());
            apply(new OpenSession(1, 1));
            for (int i = 0; i < MEMBERS; i++) {
                clocks.add(new LeaseClock(0));
            }
        }

        void run() {
            while (now < 200_000) {
                now += 50 + random.nextInt(100);
                arrive();
                elect();
                for (int member = 0; member < MEMBERS; member++) {
                    observe(member);
                }
                if (hasFences && leader != NO_LEADER && now > 100_000 && random.nextInt(150) == 0) {
                    check();
                    switchFence();
                }
                if (!fenced && leader != NO_LEADER && random.nextInt(stepsPerRenewal) == 0) {
                    renew(random.nextLong(20) + 1);
                }
                check();
            }
            assertThat(table.expired()).isPositive();
        }

        private void arrive() {
            for (Sent sent : List.copyOf(pending)) {
                if (sent.arrives <= now) {
                    pending.remove(sent);
                    if (sent.done) {
                        apply(sent.command);
                        clocks.get(sent.member).logged(sent.command, sent.measured, table.time());
                    }
                }
            }
        }

        private void elect() {
            if (leader == NO_LEADER && now >= electionEnds) {
                leader = random.nextInt(MEMBERS);
                delay(leader, 400);
            } else if (leader != NO_LEADER && random.nextInt(100) == 0) {
                delay(leader, 5_000); // it sends its command again until the next leader has it
                leader = NO_LEADER;
                leaderChanges++;
                electionEnds = now + random.nextInt(2_000);
            }
        }

        /** Sets the time until the pending command of a member arrives. */
        private void delay(int member, int atMost) {
            pending.replaceAll(sent -> sent.member == member
                    ? new Sent(member, sent.command, sent.measured, now + random.nextInt(atMost), sent.done)
                    : sent);
        }

        private void observe(int member) {
            LeaseClock clock = clocks.get(member);
            clock.observe(table.time(), member == leader, nanos(now));
            boolean waits = pending.stream().anyMatch(sent -> sent.member == member);
            @Nullable LeaseTime due = waits ? null : clock.due(table, table.renewals(), nanos(now));
            if (due != null) {
                long arrives = now + random.nextInt(400);
                pending.add(new Sent(member, due, nanos(now), arrives, random.nextInt(20) > 0));
            }
        }

        private void renew(long id) {
            long ttl = 2 + id;
            apply(table.find(id) == null ? new GrantLease(id, ttl) : new KeepLeases(List.of(id)));
            leases.put(id, new Expected(now + 1000 * ttl, leaderChanges));
        }

        private void switchFence() {
            fenced = !fenced;
            apply(new SetFence(1, fenced));
            leases.replaceAll((id, _) -> new Expected(now + (fenced ? HOUR : 1000 * (2 + id)), leaderChanges));
        }

        private void check() {
            Iterator<Map.Entry<Long, Expected>> each = leases.entrySet().iterator();
            while (each.hasNext()) {
                Map.Entry<Long, Expected> lease = each.next();
                Expected expected = lease.getValue();
                int changes = leaderChanges - expected.leaderChanges;
                long latest = expected.end + USUAL_DELAY + changes * DELAY_OF_LEADER_CHANGE;
                boolean exists = table.find(lease.getKey()) != null;
                // Millions of checks: AssertJ would need most of the time.
                if (now > latest || (!exists && now < expected.end)) {
                    throw new AssertionError("lease %d must end from %d to %d; at %d, it exists: %b"
                            .formatted(lease.getKey(), expected.end, latest, now, exists));
                }
                if (!exists) {
                    each.remove();
                }
            }
        }

        private void apply(Operation operation) {
            log.apply(1, sequence, sequence, operation);
            sequence++;
        }
    }
}
