package dev.paxoskv.node.cli.common;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

class ProgressBarTest {
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private final Console console =
            new Console(InputStream.nullInputStream(), System.out, new PrintStream(errors, true, UTF_8));

    @Test
    void showsAndErasesTheBar() {
        try (ProgressBar bar = new ProgressBar(console, "keys", 4000, true)) {
            bar.show(2000);
        }

        assertThat(errors.toString(UTF_8))
                .isEqualTo("\r[" + "#".repeat(15) + " ".repeat(15) + "]  50 %  2,000 of 4,000 keys\r\u001b[K");
    }

    @Test
    void printsNothingWithoutATerminalOrATotal() {
        try (ProgressBar none = new ProgressBar(console, "keys", 4, false);
                ProgressBar unknown = new ProgressBar(console, "keys", 0, true)) {
            none.show(2);
            unknown.show(2);
        }

        assertThat(errors.size()).isZero();
    }
}
