package dev.paxoskv.node.cli.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.CommandLineRun;
import dev.paxoskv.node.cli.FakeNode;
import dev.paxoskv.node.cli.common.ExitCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TxnCommandTest {
    private final FakeNode node = new FakeNode().answeringTo("POST /api/v1/txn", 200, "{\"succeeded\":true}");

    @AfterEach
    void stop() {
        node.close();
    }

    private CommandLineRun run(byte[] input) {
        return CommandLineRun.withInput(input, "txn", "-", "--endpoints", node.url());
    }

    @Test
    void sendsUtf8WhateverTheFileHas() {
        String transaction = "{\"success\":[{\"put\":{\"key\":\"city\",\"value\":\"Köln\"}}]}";

        assertThat(run(("\ufeff" + transaction).getBytes(UTF_16LE)).exitCode()).isEqualTo(ExitCode.OK);
        assertThat(node.bodies()).containsExactly(transaction);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                           | standard input is empty
            {"a":"Köln"}                 | line 1: byte 0xF6 is not valid UTF-8
            {"a":"\\udc00"}              | line 1: a string has \\udc00
            {"success":[],"success":[]}  | Duplicate field 'success'
            {"success":[                 | truncated
            {} {}                        | something else follows
            """)
    void rejectsWhatWouldBeMisread(String text, String cause) {
        assertThat(run(text.getBytes(ISO_8859_1)).errors()).contains(cause);
        assertThat(node.requests()).isEmpty();
    }
}
