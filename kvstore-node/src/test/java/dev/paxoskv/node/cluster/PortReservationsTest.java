package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.mvstore.ChildJvm;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Test;

class PortReservationsTest {
    /** Not a port, so that this test does not need one. */
    private final int number = ThreadLocalRandom.current().nextInt(1 << 20, 1 << 30);

    @Test
    void reservesEachPortForOneTest() {
        assertThat(PortReservations.reserve(number)).isTrue();
        assertThat(PortReservations.reserve(number)).isFalse();
    }

    @Test
    void otherTestJvmsCannotReserveThePort() throws IOException, InterruptedException {
        assertThat(PortReservations.reserve(number)).isTrue();
        Process other = new ProcessBuilder(
                        ChildJvm.command(List.of(), List.of(), OtherJvm.class, Integer.toString(number)))
                .start();
        try (var output = other.inputReader()) {
            assertThat(output.readLine()).isEqualTo("false");
        }
        assertThat(other.waitFor()).isZero();
    }

    /** Tries to reserve the port. */
    static final class OtherJvm {
        private OtherJvm() {}

        public static void main(String[] arguments) {
            System.out.println(PortReservations.reserve(Integer.parseInt(arguments[0])));
        }
    }
}
