package dev.paxoskv.node.cli.common;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContextsTest {
    @TempDir
    Path directory;

    private Path file;
    private Contexts contexts;

    @BeforeEach
    void open() {
        file = directory.resolve("new/contexts.properties");
        contexts = new Contexts(file);
    }

    @Test
    void theFileFollowsTheVariablesOfTheShell() {
        assertThat(Contexts.fileIn(Map.of("HOME", "/h"))).hasToString("/h/.config/paxoskv/contexts.properties");
        assertThat(Contexts.fileIn(Map.of("HOME", "/h", "XDG_CONFIG_HOME", "/x")))
                .hasToString("/x/paxoskv/contexts.properties");
        assertThat(Contexts.fileIn(Map.of("HOME", ""))).startsWithRaw(Path.of(System.getProperty("user.home")));
    }

    @Test
    void secretsAreNotPrintable() {
        contexts.set("a", Map.of("user", "oidc:alice", "password", "secret", "pasword", "secret", "token", "secret"));
        contexts.set("b", Map.of("user", "bob:secret", "token-file", "/token"));

        assertThat(contexts.printable("a")).isEqualTo(Map.of("user", "oidc:alice"));
        assertThat(contexts.printable("b")).isEqualTo(Map.of("user", "bob", "token-file", "/token"));
    }

    @Test
    void warnsOfIgnoredLinesOfAllContexts(@TempDir Path other) throws IOException {
        Path file = Files.writeString(
                other.resolve("contexts"), "context.a.user=x\ncontext.b.endpoint=x\ncontext.timeout=1\n");
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(errors, true, UTF_8);

        new Contexts(file).check(new Console(InputStream.nullInputStream(), stream, stream));

        assertThat(errors.toString(UTF_8))
                .contains("context.b.endpoint;", "context.timeout;")
                .hasLineCount(2);
    }

    @Test
    void aLinkToTheFileStays() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of("dotfile"));

        new Contexts(link).set("a", Map.of("user", "alice"));

        assertThat(link).isSymbolicLink();
        assertThat(directory.resolve("dotfile")).content().contains("alice");
    }

    @Test
    void aContextKeepsItsSettings() {
        contexts.set("a.b", Map.of("endpoints", "http://x:1,http://y:2", "cacert", "/a=b \\ c"));
        contexts.set("a", Map.of("endpoints", "http://z:3"));
        contexts.set("a.b", Map.of("endpoints", "http://w:4"));

        assertThat(contexts.names()).containsExactly("a", "a.b");
        assertThat(contexts.settings("a.b")).isEqualTo(Map.of("endpoints", "http://w:4", "cacert", "/a=b \\ c"));
        assertThat(contexts.settings("a")).isEqualTo(Map.of("endpoints", "http://z:3"));
        contexts.set("a.b", Map.of("cacert", ""));
        assertThat(contexts.settings("a.b")).containsOnlyKeys("endpoints");
    }

    @Test
    void theFirstContextIsTheCurrentOneUntilAnotherIsUsed() {
        assertThat(contexts.current()).isNull();
        contexts.set("a", Map.of("endpoints", "http://x:1"));
        contexts.set("b", Map.of("endpoints", "http://y:2"));
        assertThat(contexts.current()).isEqualTo("a");

        contexts.use("b");
        assertThat(contexts.current()).isEqualTo("b");
        contexts.delete("b");
        assertThat(contexts.current()).isNull();
        assertThat(contexts.names()).containsExactly("a");
    }

    @Test
    void aContextWithoutSettingsIsNotTheCurrentOne() {
        contexts.set("a", Map.of("endpoints", "http://x:1"));
        contexts.set("a", Map.of("endpoints", ""));
        assertThat(contexts.current()).isNull();

        contexts.set("b", Map.of("endpoints", "http://y:2"));
        assertThat(contexts.current()).isEqualTo("b");
    }

    @Test
    void aMissingContextAndAnInvalidNameAreRejected() {
        contexts.set("a", Map.of("endpoints", "http://x:1"));

        assertThatThrownBy(() -> contexts.use("b")).hasMessageContaining("no context \"b\"");
        assertThatThrownBy(() -> contexts.delete("b")).hasMessageContaining("no context \"b\"");
        assertThatThrownBy(() -> contexts.set("a b", Map.of("endpoints", "http://x:1")))
                .hasMessageContaining("invalid context name \"a b\"");
        assertThat(contexts.current()).isEqualTo("a");
    }

    @Test
    void onlyTheOwnerCanReadTheFile() throws Exception {
        contexts.set("a", Map.of("endpoints", "http://x:1"));

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void readsTheFileOnceButChangesItsLatestContent() throws IOException {
        contexts.set("a", Map.of("user", "ann"));
        assertThat(contexts.names()).containsExactly("a");

        Files.writeString(file, "context.b.user=bob\n");
        assertThat(contexts.current()).isEqualTo("a");
        assertThat(contexts.printable("a")).containsEntry("user", "ann");

        contexts.set("c", Map.of("user", "cem"));
        assertThat(contexts.names()).containsExactly("b", "c");
    }
}
