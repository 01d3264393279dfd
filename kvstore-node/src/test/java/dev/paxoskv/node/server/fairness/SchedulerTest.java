package dev.paxoskv.node.server.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.command.RequestClass;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchedulerTest {
    private static final long SECOND = 1_000_000_000L;

    private final Scheduler<String> scheduler = new Scheduler<>(2 << 20, 1, SECOND, 0);
    private final Lane<String> lane = scheduler.lane(Work.LISTS);
    private final Lane<String> writes = scheduler.lane(Work.WRITES);
    private final List<String> rejected = new ArrayList<>();
    private long now;

    @Test
    void flowsShareByWeightAndCost() {
        scheduler.follow(List.of(rule("heavy", 30, 0, 0)), now);
        add("heavy", 1000, 1000);
        add("plain", 1000, 1000);
        add("large", 1000, 10_000);

        List<String> served = serve(410);

        assertThat(Collections.frequency(served, "heavy")).isBetween(298, 302);
        assertThat(Collections.frequency(served, "large")).isBetween(9, 11);
    }

    @Test
    void aSmallRequestOvertakesTheLargeOnesOfManyFlows() {
        IntStream.range(0, 100).forEach(i -> add("flood" + i, 3, 100_000));
        for (int i = 0; i < 20; i++) {
            serve(7);
            add("quiet", 1, 1000);
            assertThat(serve(3)).contains("quiet");
        }
    }

    @Test
    void newFlowsDoNotStarveALargeRequest() {
        add("large", 1, 100_000);
        List<String> served = new ArrayList<>();
        for (int i = 0; i < 210; i++) {
            add("new" + i, 1, 1000);
            served.addAll(serve(1));
        }

        assertThat(served).contains("large");
    }

    @Test
    void aFlowThatWasIdleGetsItsShareAndNoMore() {
        add("returning", 1, 1000);
        add("busy", 200, 1000);
        serve(100);

        add("returning", 100, 1000);

        assertThat(Collections.frequency(serve(20), "returning")).isBetween(9, 11);
    }

    @Test
    void aFlowPaysForALargeAnswerAfterwards() {
        add("greedy", 1, 1000);
        Ticket<String> ticket = Objects.requireNonNull(lane.next(now));
        lane.ended(1000, 50_000, now, now);
        lane.correct(ticket, 50_000, 50_000);
        add("other", 200, 1000);
        add("greedy", 1, 1000);

        assertThat(serve(201).indexOf("greedy")).isBetween(48, 53);
    }

    @Test
    void aFullLaneRejectsOnlyTheFlood() {
        add("flood", 5000, 1000);
        add("quiet", 10, 1000);

        assertThat(rejected).hasSize(5010 - 4096).containsOnly("flood");
        assertThat(serve(10_000)).hasSize(4096);
        assertThat(scheduler.isIdle()).isTrue();
    }

    @Test
    void requestsWaitWhileTheLaneAdvancesWhateverHappensToOthers() {
        giveUp("shared", SECOND / 100);
        add("shared", 1000, 1000);
        for (int i = 0; i < 100; i++) {
            serve(1);
            pass(SECOND);
        }
        assertThat(rejected).isEmpty();
        pass(SECOND);
        assertThat(rejected).hasSize(900);
    }

    @Test
    void aClassWithLimitsLeavesHalfOfTheLane() {
        scheduler.follow(List.of(rule("limited", 10, 10, 0)), now);
        add("limited", 5000, 1000);
        add("free", 2048, 1000);
        assertThat(rejected).hasSize(5000 - 2048).containsOnly("limited");
    }

    @Test
    void severalClassesWithLimitsLeaveMoreThanAnEqualPartOfTheLane() {
        List<String> limited = List.of("a", "b", "c");
        scheduler.follow(limited.stream().map(name -> rule(name, 10, 10, 0)).toList(), now);
        limited.forEach(name -> add(name, 5000, 1000));
        add("free", 1500, 1000);
        assertThat(rejected).doesNotContain("free");
    }

    @ParameterizedTest
    @CsvSource({"WRITES, 256", "RESERVED, 32", "READS, 512", "LISTS, 1", "EVENTS, 512"})
    void eachLaneLimitsTheWorkThatHasStarted(Work work, int requests) {
        assertThat(IntStream.range(0, 1000).filter(_ -> scheduler.lane(work).tryStart(Cost.REQUEST, now)))
                .hasSize(requests);
    }

    @ParameterizedTest
    @CsvSource({"20000, 27", "1000000, 8"})
    void fewerReadsRunAfterLargeAnswersButAtLeastEight(long answerBytes, int running) {
        Lane<String> reads = scheduler.lane(Work.READS);
        for (int i = 0; i < 100; i++) {
            reads.tryStart(Cost.REQUEST, now);
            reads.ended(Cost.REQUEST, answerBytes - Cost.REQUEST, now, now);
        }

        assertThat(IntStream.range(0, 1000).filter(_ -> reads.tryStart(Cost.REQUEST, now)))
                .hasSize(running);
    }

    @Test
    void onlyAFewSmallWritesPassAFullWindowInEachRound() {
        writes.tryStart(10 << 20, now);
        assertThat(IntStream.range(0, 100).filter(i -> smallWritePasses("first" + i)))
                .hasSize(32);

        writes.ended(Cost.REQUEST, 0, now, now);

        assertThat(IntStream.range(0, 100).filter(i -> smallWritePasses("second" + i)))
                .hasSize(32);
    }

    @ParameterizedTest
    @CsvSource({"1, true", "2, false"})
    void aSmallWritePassesAFullWindowOnlyIfItsFlowHasNoOtherWaiting(int waiting, boolean passes) {
        writes.tryStart(10 << 20, now);
        IntStream.range(0, 32).forEach(i -> smallWritePasses("other" + i));
        assertThat(IntStream.range(0, waiting)).noneMatch(_ -> smallWritePasses("own"));

        writes.ended(Cost.REQUEST, 0, now, now); // the next round begins

        assertThat(writes.hasNext(now)).isEqualTo(passes);
    }

    private boolean smallWritePasses(String flow) {
        writes.add(new Ticket<>(flow, "", Cost.REQUEST, 0, true), new FlowId(flow, "", ""), now, rejected::add);
        return writes.next(now) != null;
    }

    private void giveUp(String flow, long interval) {
        for (int i = 0; i < 20; i++) {
            Ticket<String> ticket = new Ticket<>(flow, "", 1000, 0, true);
            lane.add(ticket, new FlowId(flow, "", ""), now, rejected::add);
            pass(interval);
            lane.cancel(ticket, now);
        }
    }

    @Test
    void aLimitDelaysItsClassAndThenRejectsIt() {
        scheduler.follow(List.of(rule("limited", 10, 10, 0)), now);
        add("limited", 100, 1000);
        assertThat(serve(100)).hasSize(10);
        add("free", 5, 1000);
        assertThat(serve(100)).hasSize(5).containsOnly("free");

        pass(SECOND / 2);
        assertThat(serve(100)).hasSize(5);
        assertThat(rejected).isEmpty();

        pass(6 * SECOND);
        assertThat(rejected).hasSize(85);
        assertThat(serve(100)).isEmpty();
    }

    @Test
    void onlyAClassWithLimitsIsRejectedAfterTheTimeoutWhileTheLaneAdvances() {
        scheduler.follow(List.of(rule("limited", 10, 10, 0), rule("free", 10, 0, 0)), now);
        add("limited", 100, 1000);
        add("free", 100, 1000);
        pass(SECOND);
        serve(10);
        assertThat(rejected).isEmpty();

        pass(SECOND); // lists wait for twice the timeout

        assertThat(rejected).hasSize(95).containsOnly("limited");
    }

    @Test
    void aStreamWaitsForTheBytesThatItsClassOwesUntilTheClassIsRemoved() {
        scheduler.follow(List.of(rule("limited", 10, 0, 1000)), now);
        FlowId flow = new FlowId("limited", "", "");
        lane.add(new Ticket<>("large", "", 1000, 100_000, true), flow, now, rejected::add);
        lane.add(new Ticket<>("part", "", 1000, 0, false), flow, now, rejected::add);
        assertThat(serve(2)).containsExactly("large");
        pass(60 * SECOND);
        assertThat(serve(1)).isEmpty();

        scheduler.follow(List.of(), now);

        assertThat(serve(1)).containsExactly("part");
    }

    @Test
    void theLanesOfAClassShareItsLimit() {
        scheduler.follow(List.of(rule("limited", 10, 10, 0)), now);
        add("limited", 100, 1000);
        serve(100);
        writes.add(new Ticket<>("write", "", 1000, 0, true), new FlowId("limited", "", ""), now, rejected::add);
        assertThat(writes.next(now)).isNull();
        for (int i = 0; i < 21; i++) {
            pass(SECOND / 100);
            serve(100);
        }

        assertThat(writes.next(now)).isNotNull();
    }

    @Test
    void idleFlowsAreForgotten() {
        IntStream.range(0, 3000).forEach(i -> add("flow" + i, 1, 1000));
        serve(3000);

        assertThat(lane.flows(now)).hasSize(1024);
        assertThat(lane.flows(now + 61 * SECOND)).isEmpty();
    }

    private static RequestClass rule(String name, int weight, long requests, long bytes) {
        return new RequestClass(name, List.of(name), List.of(), List.of(), weight, requests, bytes);
    }

    private void add(String flow, int tickets, long cost) {
        for (int i = 0; i < tickets; i++) {
            lane.add(new Ticket<>(flow, "", cost, 0, true), new FlowId(flow, "", ""), now, rejected::add);
        }
    }

    private void pass(long nanos) {
        now += nanos;
        scheduler.tick(now, rejected::add);
    }

    private List<String> serve(int most) {
        List<String> served = new ArrayList<>();
        while (served.size() < most && lane.hasNext(now)) {
            Ticket<String> ticket = Objects.requireNonNull(lane.next(now));
            served.add(ticket.task());
            lane.ended(ticket.cost, 0, now, now);
            lane.advanced(now);
        }
        return served;
    }
}
