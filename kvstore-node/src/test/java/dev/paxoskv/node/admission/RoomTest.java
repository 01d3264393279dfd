package dev.paxoskv.node.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.scope.Scope;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RoomTest {
    private static final int MB = 1 << 20;

    private final Room room = new Room(() -> 8 * MB, Long::sum);
    private final List<EmbeddedChannel> channels =
            Stream.generate(EmbeddedChannel::new).limit(8).toList();
    private final List<Scope> holders = new ArrayList<>();

    @Test
    void oneConnectionLeavesRoomForOthersAndForItsOwnSmallWork() {
        IntStream.range(0, 100).forEach(_ -> reserve(0, MB));
        assertThat(room.used()).isEqualTo(3 * MB);
        assertThat(holders).contains(reserve(1, MB), reserve(0, 10_000));
    }

    @Test
    void aNewcomerWaitsForOneTurnOfEachConnection() {
        IntStream.range(0, 400).forEach(i -> reserve(i % 4, MB));
        Scope newcomer = reserve(5, MB);
        Scope smaller = reserve(6, 100_000);
        assertThat(holders).contains(smaller).doesNotContain(newcomer);
        end(smaller);
        for (int i = 0; i < 5; i++) {
            end(holders.getFirst());
        }
        assertThat(holders).contains(newcomer);
    }

    @Test
    void everyReservationIsGrantedOrCanceledAndTheLimitHolds() {
        for (int seed = 0; seed < 100; seed++) {
            Random dice = new Random(seed);
            List<Scope> all = new ArrayList<>();
            for (int step = 0; step < 300; step++) {
                all.add(reserve(dice.nextInt(channels.size()), 1 << dice.nextInt(12, 25)));
                end(all.get(dice.nextInt(all.size())));
                assertThat(room.used()).as("seed %d", seed).isBetween(0L, 12L * MB);
            }
            while (!holders.isEmpty()) {
                end(holders.getFirst());
            }
            assertThat(all).as("seed %d", seed).allMatch(Scope::hasEnded);
            assertThat(room.used() + room.waiting()).isZero();
            assertThat(channels).noneMatch(channel -> room.isUsedBy(ClientConnection.of(channel)));
        }
    }

    private Scope reserve(int connection, int bytes) {
        Scope holder = new Scope();
        if (room.reserve(ClientConnection.of(channels.get(connection)), holder, bytes, () -> holders.add(holder))) {
            holders.add(holder);
        }
        return holder;
    }

    private void end(Scope holder) {
        holders.remove(holder);
        holder.end();
        channels.forEach(EmbeddedChannel::runPendingTasks);
    }
}
