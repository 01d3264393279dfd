package dev.paxoskv.node.platform.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizesTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
        0,                   0
        4096,                4096
        12B,                 12
        8GB,                 8000000000
        8g,                  8000000000
        16MiB,               16777216
        16Mi,                16777216
        ' 1.5 kib ',         1536
        0.1KiB,              102
        9223372036854775807, 9223372036854775807
        """)
    void reads(String text, long bytes) {
        assertThat(Sizes.parse(text)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                  | is not a size
        GB                  | is not a size
        1,000               | is not a size
        8 gigs              | is not a size
        -1                  | must not be negative
        1.5                 | is not a whole number of bytes
        0.0001kB            | is not a whole number of bytes
        8192PiB             | is too large
        9223372036854775808 | is too large
        """)
    void rejects(String text, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Sizes.parse(text))
                .withMessageStartingWith('"' + text + "\" " + reason);
    }

    @Test
    void theCallerChoosesTheUnitOfAPlainNumber() {
        assertThat(Sizes.parse("64", Sizes.MIB)).isEqualTo(64L << 20);
        assertThat(Sizes.parse("64B", Sizes.MIB)).isEqualTo(64);
    }
}
