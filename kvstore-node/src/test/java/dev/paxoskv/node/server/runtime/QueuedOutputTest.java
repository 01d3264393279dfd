package dev.paxoskv.node.server.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class QueuedOutputTest {
    private static final Duration ENDLESS = Duration.ofHours(1);
    private static final Duration BRIEF = Duration.ofMillis(1);

    private final ByteArrayOutputStream read = new ByteArrayOutputStream();
    private final CompletableFuture<Void> reading = new CompletableFuture<>();
    private final CompletableFuture<Long> gap = new CompletableFuture<>();
    private volatile boolean isBroken;

    private final OutputStream pipe = new OutputStream() {
        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            reading.join();
            if (isBroken) {
                throw new IOException("No space left on device");
            }
            read.write(bytes, offset, length);
        }
    };

    private static void write(QueuedOutput output, String... parts) throws IOException {
        for (String part : parts) {
            output.write(part.getBytes(UTF_8));
        }
    }

    @Test
    void aReaderThatKeepsUpHasEachLineWhenTheCallerContinues() throws IOException {
        reading.complete(null);
        QueuedOutput output = QueuedOutput.start(pipe, 8, ENDLESS, gap::complete);
        for (int lines = 1; lines <= 20; lines++) {
            write(output, "li", "ne\n");
            assertThat(read.toString(UTF_8)).isEqualTo("line\n".repeat(lines));
        }
        assertThat(output.dropped()).isZero();
        assertThat(gap).isNotDone();
    }

    @Test
    void aStalledReaderBlocksNobodyAndMissesOnlyWholeLinesBeyondTheQueue() throws IOException {
        QueuedOutput output = QueuedOutput.start(pipe, 10, BRIEF, gap::complete);
        write(output, "one\n", "two\n", "t", "hree\n", "four\nfive\n", "6\n");
        output.drain(BRIEF);
        assertThat(output.dropped()).isEqualTo(3);

        reading.complete(null);
        assertThat(gap.join()).isEqualTo(3);
        write(output, "seven\n");
        output.drain(ENDLESS);
        assertThat(read.toString(UTF_8)).isEqualTo("one\ntwo\n6\nseven\n");
    }

    @Test
    void continuesAfterAFailedWrite() throws IOException {
        reading.complete(null);
        QueuedOutput output = QueuedOutput.start(pipe, 8, ENDLESS, gap::complete);
        isBroken = true;
        write(output, "one\n");
        isBroken = false;
        write(output, "two\n");

        assertThat(read.toString(UTF_8)).isEqualTo("two\n");
        assertThat(output.dropped()).isOne();
    }
}
