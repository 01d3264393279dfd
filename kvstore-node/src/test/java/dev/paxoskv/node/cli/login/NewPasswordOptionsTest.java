package dev.paxoskv.node.cli.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.cli.common.Console;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class NewPasswordOptionsTest {
    @Test
    void asksTwiceForANewPassword() {
        Queue<String> typed = new ArrayDeque<>(List.of("word", "word", "word", "wrod"));
        NewPasswordOptions options = new NewPasswordOptions(_ -> typed.remove());

        assertThat(options.read(Console.ofProcess(), "ann")).isEqualTo("word");
        assertThatThrownBy(() -> options.read(Console.ofProcess(), "ann")).hasMessageContaining("the passwords differ");
    }
}
