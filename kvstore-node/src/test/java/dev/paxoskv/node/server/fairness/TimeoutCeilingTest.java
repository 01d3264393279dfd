package dev.paxoskv.node.server.fairness;

import static dev.paxoskv.node.server.fairness.LogModel.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.fairness.LogModel.Client;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimeoutCeilingTest {

    @ParameterizedTest
    @ValueSource(ints = {30, 60})
    void mostWorkOfAStarvedLogIsForWritesThatSucceed(int perSecond) {
        LogModel log = new LogModel(1);
        log.timesOut = true;
        log.costPerSecond = perSecond * Cost.of(1000, 0);
        List<Client> clients = IntStream.range(0, 3)
                .mapToObj(i -> log.client(i, 1000).floods(500))
                .toList();
        log.run(60);

        log.run(120);

        assertThat(clients.stream().mapToInt(Client::done).sum()).isGreaterThan(120 * perSecond / 2);
    }

    @Test
    void onlyTheFirstTimeoutOfARoundLowersItAndFastWritesRaiseIt() {
        TimeoutCeiling ceiling = new TimeoutCeiling(1_000_000, 5 * SECOND, 0);
        ceiling.failed(800_000, 0, 4 * SECOND);
        assertThat(ceiling.limit()).isEqualTo(1_000_000);

        ceiling.failed(800_000, 0, 5 * SECOND);
        ceiling.failed(700_000, SECOND, 6 * SECOND);
        assertThat(ceiling.limit()).isEqualTo(400_000);

        ceiling.succeeded(400_000, SECOND);
        assertThat(ceiling.limit()).isEqualTo(800_000);
    }
}
