package dev.paxoskv.node.cli.undo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.Output;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RevertReportTest {

    @ParameterizedTest
    @CsvSource({"false, ''", "true, reverted 3 keys"})
    void theResultGoesToTheErrorsOnlyIfTheOutputFails(boolean isClosed, String expected) {
        PrintStream out = new PrintStream(new ByteArrayOutputStream(), false, UTF_8);
        if (isClosed) {
            out.close();
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        Console console = new Console(InputStream.nullInputStream(), out, new PrintStream(errors, true, UTF_8));

        new RevertReport(console, new Output(), false).result(3, 0);

        assertThat(errors.toString(UTF_8).strip()).isEqualTo(expected);
    }
}
