package dev.paxoskv.node.server.insight;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.paxoskv.client.internal.wire.Rates;
import dev.paxoskv.node.server.browse.Grouping;
import dev.paxoskv.node.server.browse.Place;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.Authorization;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.Principal;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Samples of requests, and the reports made of them. */
class UsageTest {
    private static final long SECOND = 1_000_000_000;
    private static final Client ALICE = new Client("alice", "10.0.0.1", "etcd");
    private final Traffic traffic = new Traffic(0, new Random(1)::nextInt);

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static Put put(String key) {
        return Put.of(bytes(key), new byte[10]);
    }

    private void send(Operation operation, boolean write, long now) {
        send(operation, write, 0, now);
    }

    private void send(Operation operation, boolean write, long readBytes, long now) {
        int weight = traffic.weigh(now, readBytes);
        if (weight > 0) {
            traffic.add(operation, write, readBytes, ALICE, weight, now);
        }
    }

    private Usage report(long now, Usage.Watched... watchers) {
        return Usage.of(
                traffic,
                now,
                Stream.of(watchers),
                new Usage.Question(
                        new Grouping(new byte[0], bytes("/")),
                        2,
                        Authorization.of(AuthState.INITIAL, Principal.NODE),
                        ""));
    }

    private static List<String> names(List<Usage.Row<Place>> rows) {
        return rows.stream().map(row -> row.of().toString()).toList();
    }

    @Test
    void aSmallLoadIsCountedExactlyAndForgottenAfterAMinute() {
        Txn update = new Txn(
                List.of(),
                List.of(Range.of(bytes("ignored")), put("/registry/leases/a")),
                List.of(Range.of(bytes("/registry/leases/a"))));
        for (int i = 0; i < 20; i++) {
            send(update, true, i * SECOND / 2);
        }
        send(put("/registry/pods/a"), true, 10 * SECOND);
        send(Range.of(bytes("/registry/nodes/"), bytes("/registry/nodes0")), false, 10 * SECOND);

        Usage usage = report(10 * SECOND);
        assertThat(usage.sampled()).isFalse();
        assertThat(names(usage.groups()))
                .containsExactly("/registry/leases/*", "/registry/pods/*", "/registry/nodes/*");
        assertThat(usage.keys().getFirst().rates().rounded()).isEqualTo(new Rates(0, 2, 56, 0));
        assertThat(Usage.merge(List.of(usage, usage), 1)
                        .clients()
                        .getFirst()
                        .rates()
                        .rounded()
                        .writes())
                .isEqualTo(4.2);
        assertThat(report(71 * SECOND).keys()).isEmpty();
    }

    @Test
    void aHighLoadIsEstimatedInLimitedMemory() {
        Put hot = put("hot");
        Txn cold = new Txn(
                List.of(),
                IntStream.range(0, 10)
                        .<TxnOperation>mapToObj(i -> put("cold/" + i + "x".repeat(300)))
                        .toList(),
                List.of());
        for (long i = 0; i < 2_000_000; i++) {
            send(i % 10 == 0 ? cold : hot, true, i * SECOND / 20_000);
        }

        Usage usage = report(100 * SECOND);
        assertThat(usage.sampled()).isTrue();
        assertThat(usage.total().writes()).isCloseTo(38_000, withinPercentage(10));
        assertThat(usage.keys().getFirst().rates().writes()).isCloseTo(18_000, withinPercentage(5));
        assertThat(usage.keys().getLast().of().bytes()).hasSize(Traffic.MAX_KEY_BYTES);
        assertThat(traffic.recent(100 * SECOND).samples()).hasSizeBetween(4000, Traffic.MAX_SAMPLES);
    }

    @Test
    void aBurstTakesFewSamplesAndTheNextQuietRequestCounts() {
        for (int i = 0; i < 1_000_000; i++) {
            send(put("burst"), true, i);
        }
        assertThat(traffic.recent(SECOND).samples()).hasSizeLessThan(1000);
        send(put("after"), true, SECOND);
        assertThat(traffic.weigh(3 * SECOND, 0)).isEqualTo(1);
    }

    @Test
    void onlyTheLastSlowRequestsAreKept() {
        assertThat(traffic.wantsSlow(SECOND / 20)).isFalse();
        for (long tenth = 0; tenth < 1000; tenth++) {
            send(put("a"), true, tenth * SECOND / 10);
            if (traffic.wantsSlow(SECOND)) {
                traffic.addSlow(put("a"), true, ALICE, new Traffic.Served(tenth, "n1", "put", SECOND, "ok", ""));
            }
        }
        assertThat(traffic.recent(0).slow()).hasSize(Traffic.MAX_SLOW);
        assertThat(report(0).slow()).extracting(Usage.Slow::endMillis).containsExactly(997L, 996L);
    }

    @Test
    void watchersOfTheSameKeysCountTogether() {
        Usage.Watched prefix = Usage.Watched.of(bytes("app/"), bytes("app0"), ALICE);
        assertThat(report(0, Usage.Watched.of(bytes("a"), bytes("a\0"), ALICE), prefix, prefix)
                        .watchers())
                .extracting(each -> each.place() + " " + each.count())
                .containsExactly("app/* 2", "a 1");
    }

    @ParameterizedTest
    @CsvSource({
        "/10.0.0.1:5, 10.0.0.1",
        "10.0.0.1:5, 10.0.0.1",
        "/[0:0:0:0:0:0:0:1]:5, 0:0:0:0:0:0:0:1",
        "0:0:0:0:0:0:0:1:5, 0:0:0:0:0:0:0:1"
    })
    void aClientIsItsHost(String address, String host) {
        assertThat(Client.of("", address, "").address()).isEqualTo(host);
    }

    @Test
    void aKeyOfABurstIsNotHot() {
        for (int i = 0; i < 10; i++) {
            send(put("steady"), true, i * SECOND);
        }
        for (int i = 0; i < 100_000; i++) {
            send(put("once/" + i), true, 10 * SECOND);
        }
        Usage usage = report(11 * SECOND);
        assertThat(names(usage.keys())).startsWith("steady");
        assertThat(names(usage.groups())).startsWith("once/*");
    }

    @Test
    void aFewLargeListsAreFoundAmongManySmallReads() {
        for (long i = 0; i < 50_000; i++) {
            boolean large = i % 10_000 == 9_999;
            send(Range.of(bytes(large ? "list" : "small" + i % 5)), false, large ? 3_000_000 : 4, i * SECOND / 5000);
        }

        assertThat(report(10 * SECOND).keys())
                .filteredOn(row -> row.of().toString().equals("list"))
                .extracting(row -> row.rates().rounded().readBytes())
                .containsExactly(1_500_000.0);
    }
}
