package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands for several keys or versions at a time. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class RangeCommandsTest extends CommandTestBase {
    @TempDir
    Path files;

    @Test
    void aTransactionComesFromAFileOrStandardInput() throws Exception {
        Path file = Files.writeString(files.resolve("txn.json"), "{\"success\":[]}");
        String failing = "{\"compare\":[{\"key\":\"a\",\"version\":1}]}";

        CommandLineRun done = run("txn", file.toString());
        assertThat(done.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(done.text()).startsWith("{\"succeeded\":true");
        assertThat(line(failing, "txn -").exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(node.bodies()).containsExactly("{\"success\":[]}", failing);
        assertThat(run("txn", files.resolve("missing").toString()).exitCode()).isEqualTo(ExitCode.ERROR);
    }

    @Test
    void aTransactionIsSentInUtf8WhateverTheFileHas() {
        String transaction = "{\"success\":[{\"put\":{\"key\":\"city\",\"value\":\"Köln\"}}]}";

        assertThat(withInput(("\ufeff" + transaction).getBytes(UTF_16LE), "txn", "-")
                        .exitCode())
                .isEqualTo(ExitCode.OK);
        assertThat(node.bodies()).containsExactly(transaction);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                           | standard input is empty
            {"a":"Köln"}                 | line 1: found a NUL character or a byte that is not valid UTF-8
            {"a":"\\udc00"}              | line 1: a string has \\udc00
            {"success":[],"success":[]}  | Duplicate field 'success'
            {"success":[                 | truncated
            {} {}                        | something else follows
            """)
    void rejectsATransactionThatWouldBeMisread(String text, String cause) {
        assertThat(withInput(text.getBytes(ISO_8859_1), "txn", "-").errors()).contains(cause);
        assertThat(node.requests()).isEmpty();
    }

    @Test
    void compactSendsItsRevision() {
        put("k", "v");
        assertThat(run("compact", "2").text()).startsWith("compacted at revision 2");
        assertThat(node.bodies()).containsExactly("{\"revision\":\"2\"}");
        assertThat(run("compact", "0").exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void theHistoryIsPrintedPageByPage() {
        put("k/1".getBytes(UTF_8), new byte[] {-1});
        for (int i = 0; i < 999; i++) {
            put("k/1", "a\nb");
        }
        direct("del k/1");

        assertThat(run("history", "k/1").text().lines().toList())
                .hasSize(1001)
                .startsWith("1002\t\\deleted", "1001\ta\\nb")
                .endsWith("2\t\\base64:/w==");
        String first = "GET /api/v1/history?key=k%2F1&limit=1000";
        assertThat(node.requests()).containsExactly(first, first + "&cursor=2");
    }

    @Test
    void aPrefixIsPrintedWithItsValues() {
        put("a/1", "x\ty");
        for (int i = 2000; i < 3000; i++) {
            put("a/" + i, "");
        }
        put("a/later", "z");

        assertThat(run("get", "a/", "--prefix", "--revision", "1002")
                        .text()
                        .lines()
                        .toList())
                .hasSize(1001)
                .startsWith("a/1\tx\\ty", "a/2000\t")
                .endsWith("a/2999\t");
        assertThat(node.requests().getFirst()).isEqualTo("GET /api/v1/kv?revision=1002&prefix=a%2F&limit=1000");
    }

    @Test
    void deletesAPrefixWithOneRequest() {
        List.of("a/1", "a/2", "a/3", "b", "c").forEach(key -> put(key, "v"));
        assertThat(run("del", "--prefix", "a/").text()).startsWith("deleted 3 keys at revision 7");
        assertThat(node.requests()).containsExactly("DELETE /api/v1/kv?prefix=a%2F");
        assertThat(run("del", "--prefix", "").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run("del", "--prefix", "a", "--if-revision", "3").exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void aDryRunListsAllPagesAndOnlyReads() {
        put("other", "v");
        for (int i = 1000; i <= 2000; i++) {
            put("app/" + i, "v");
        }

        assertThat(dryRun("app/", "table")).startsWith("app/1000\n").endsWith("app/2000\nwould delete 1001 keys\n");
        assertThat(dryRun("app/2", "json")).matches("\\{\"key\":\"app/2000\".*}\n");
        assertThat(dryRun("none/", "table")).isEqualTo("would delete 0 keys\n");
        assertThat(node.requests()).allMatch(request -> request.startsWith("GET "));
    }

    private String dryRun(String prefix, String format) {
        CommandLineRun run = run("del", "--prefix", prefix, "--dry-run", "-o", format);
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run.text();
    }
}
