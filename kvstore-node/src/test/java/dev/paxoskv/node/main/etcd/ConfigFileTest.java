package dev.paxoskv.node.main.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.paxoskv.node.platform.input.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigFileTest {
    @TempDir
    Path directory;

    private String file(String content) throws IOException {
        return "--config-file=" + Files.writeString(directory.resolve("etcd.yaml"), content);
    }

    @Test
    void meansTheSameAsFlags() throws IOException {
        Translated fromFile = Translated.of(file("""
            data-dir:
            proxy: off
            listen-client-urls: https://a:1
            listen-peer-urls: https://a:2
            watch-progress-notify-interval: 5000000000
            client-transport-security: &tls
              cert-file: c
              key-file: k
              trusted-ca-file: ca
              client-cert-auth: yes
            peer-transport-security:
              <<: *tls
              key-file: pk
              allowed-cn: [x, y]
            """));
        assertThat(fromFile).isEqualTo(Translated.of("""
            --listen-client-urls=https://a:1 --listen-peer-urls=https://a:2 --watch-progress-notify-interval=5000000000ns
            --cert-file=c --key-file=k --trusted-ca-file=ca --client-cert-auth
            --peer-cert-file=c --peer-key-file=pk --peer-trusted-ca-file=ca --peer-cert-allowed-cn=x,y
            """));
    }

    @ParameterizedTest
    @ValueSource(strings = {"name: no", "\ufeff---\r\nName:\t'no'\t# x\r\n---\r\n", "{\n\t\"name\":\"no\"\n}"})
    void readsSpellings(String content) throws IOException {
        assertThat(Translated.of(file(content))).isEqualTo(Translated.of("--name=no"));
    }

    @Test
    void replacesFlagsAndVariablesExceptForSecurityAndData() throws IOException {
        String file = file("name: a\ndata-dir: a.etcd\nhearbeat-interval: 200");
        Translated result = Translated.of(file + " --name=b", Map.of("ETCD_NAME", "c", "ETCD_DATA_DIR", "d"));
        assertThat(result.settings()).containsEntry("paxoskv.data", "a.etcd");
        assertThat(result.warnings()).hasSize(3).anyMatch(line -> line.endsWith("did you mean heartbeat-interval?"));
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> Translated.of(file, Map.of("ETCD_CLIENT_CERT_AUTH", "true")))
                .withMessageContaining("move it into the file");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> Translated.of(file("name: a") + " --data-dir=d"))
                .withMessageContaining("also --data-dir; move it into the file");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ETCD_NAME=a                                       | key: value
        ''                                                | has no settings
        name: [a                                          | cannot read
        name: {a: b}                                      | a single value in line 1
        {name: a, name: b}                                | another value
        max-txn-ops: many                                 | invalid max-txn-ops in line 1
        client-transport-security: {trusted-ca: ca}       | unknown key trusted-ca
        client-transport-security: {ca-file: ca}          | write trusted-ca-file
        client-security: {trusted-ca-file: ca}            | unknown key client-security
        data_dir: d                                       | unknown key data_dir
        auto-compaction-retension: 8                      | check its spelling
        peer-transport-security: &p {<<: *p}              | &p in line 1
        &all {name: a, <<: [{<<: *all}]}                  | merges itself
        {name: &n a, <<: *n}                              | expected a mapping to merge
        allowed-cn: a                                     | indentation
        discovery-config: {endpoints: [a]}                | not supported
        """)
    void rejects(String content, String message) throws IOException {
        String file = file(content);
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> Translated.of(file))
                .withMessageContaining(message);
    }

    @Test
    void ignoresTheObsoleteCaIfItIsEmptyOrHasASuccessor() throws IOException {
        Translated result = Translated.of(file("""
            listen-client-urls: https://a:1
            client-transport-security: {ca-file: old, cert-file: c, key-file: k, trusted-ca-file: ca}
            peer-transport-security:
              ca-file:
            """));
        assertThat(result.settings()).containsEntry("paxoskv.tls.client-ca-file", "ca");
        assertThat(result.warnings()).hasSize(2);
    }

    @Test
    void ownKeysAndEarlierMergesWin() throws IOException {
        Translated result = Translated.of(file("""
            base: &base {name: base, data-dir: base, max-txn-ops: 200}
            one: &one {<<: *base, name: one, data-dir: one}
            two: &two {<<: *base, data-dir: two}
            <<: [*one, *two]
            name: own
            """));
        assertThat(result.settings())
                .isEqualTo(Translated.of("--name=own --data-dir=one --max-txn-ops=200")
                        .settings());
    }

    @Test
    void aliasesCannotMultiplyTheText() throws IOException {
        String text = "text: &a " + "a".repeat(100_000) + "\nmany: [" + "*a,".repeat(1000) + "]\n";
        assertThat(Translated.of(file(text + "data-dir: *a")).settings().get("paxoskv.data"))
                .hasSize(100_000);
        String file = file(text.replace("many", "cors"));
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> Translated.of(file))
                .withMessageContaining("aliases repeat too much text");
    }
}
