package dev.paxoskv.node.cli.shell;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScriptTest {
    private static Script script(String text) {
        return new Script(new BufferedReader(new StringReader(text))::readLine);
    }

    private static List<String> first(String text) throws IOException {
        return ShellWords.split(requireNonNull(script(text).next()));
    }

    @Test
    void aFinalBackslashJoinsLines() throws IOException {
        assertThat(first("put a \\\n  1 \\\n--ttl 5\nget a")).containsExactly("put", "a", "1", "--ttl", "5");
        assertThat(first("put a \"it's \\\n#1\\\n\"")).containsExactly("put", "a", "it's #1");
    }

    @Test
    void otherBackslashesJoinNothing() throws IOException {
        assertThat(first("put a C:\\\\\nget a")).containsExactly("put", "a", "C:\\");
        assertThat(first("put a 'C:\\'\nget a")).containsExactly("put", "a", "C:\\");
        assertThat(first("put a b\\ \nget a")).containsExactly("put", "a", "b ");
        assertThat(first("put a\"it's\" \\'")).containsExactly("put", "ait's", "'");

        Script commented = script("# it's C:\\\nget a");
        assertThat(commented.next()).isEmpty();
        assertThat(commented.next()).isEqualTo("get a");
        assertThat(commented.next()).isNull();
    }

    @Test
    void anIncompleteCommandIsRejected() {
        assertThatThrownBy(() -> first("put a \\\n")).hasMessageContaining("no line follows");
        assertThatThrownBy(() -> first("put a \\ \n1")).hasMessageContaining("white space follows");
        assertThatThrownBy(() -> first("put a 'b\\\nc'")).hasMessageContaining("a quote is not closed");

        String endless = "x".repeat(1 << 20) + "\\";
        assertThatThrownBy(new Script(() -> endless)::next).hasMessageContaining("is longer than");
    }
}
