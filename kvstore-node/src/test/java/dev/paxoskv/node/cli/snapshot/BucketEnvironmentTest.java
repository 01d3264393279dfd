package dev.paxoskv.node.cli.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cluster.NativeExecutable;
import dev.paxoskv.node.main.CommandLineProcess;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.PaxosKv;
import dev.paxoskv.node.platform.proxy.TunnelProxy;
import dev.paxoskv.node.platform.tls.TestCertificates;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the variables for proxies and credentials, in a process that can resolve only {@code localhost}. */
@Tag("ci")
class BucketEnvironmentTest {
    private final FakeBucket bucket = new FakeBucket();
    private final int port = URI.create(bucket.url()).getPort();
    private final TunnelProxy proxy = new TunnelProxy(port);
    private final Map<String, String> variables = new HashMap<>();

    @TempDir
    private Path directory;

    BucketEnvironmentTest() throws IOException {}

    @BeforeEach
    void useAWebIdentity() throws IOException {
        bucket.objects.put("/backups/daily/one", BucketCommands.snapshot(0));
        variables.put("AWS_EC2_METADATA_DISABLED", "true");
        variables.put("AWS_CONFIG_FILE", file("config", ""));
        variables.put("AWS_SHARED_CREDENTIALS_FILE", file("credentials", ""));
        variables.put("AWS_ENDPOINT_URL", "https://localhost:" + port);
        variables.put("AWS_CA_BUNDLE", TestCertificates.NODE.authority().toString());
        variables.put("AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/backups");
        variables.put("AWS_WEB_IDENTITY_TOKEN_FILE", file("token", "token-of-pod"));
    }

    @AfterEach
    void stop() throws IOException {
        proxy.close();
        bucket.close();
    }

    private String file(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content).toString();
    }

    private CommandLineRun status() throws IOException {
        String hosts = "-Djdk.net.hosts.file=" + file("hosts", "127.0.0.1 localhost\n");
        String[] words = {"snapshot", "status", BucketCommands.URL};
        ProcessBuilder process = NativeExecutable.isSelected()
                ? NativeExecutable.command(words)
                : CommandLineProcess.withAllLibraries(List.of(hosts), PaxosKv.class, words);
        process.environment().clear();
        process.environment().putAll(variables);
        process.environment().put("PAXOSKV_JAVA_OPTS", hosts);
        return CommandLineRun.ofProcess(process, new byte[0]);
    }

    private void assertSucceeds() throws IOException {
        CommandLineRun run = status();
        assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.OK);
        assertThat(bucket.keys).containsExactly(FakeBucket.TEMPORARY_KEY);
    }

    @Test
    void theTokenAndTheDataPassTheProxyWithItsLogin() throws IOException {
        variables.put("AWS_DEFAULT_REGION", "eu-west-3");
        variables.put("HTTPS_PROXY", "http://" + TunnelProxy.LOGIN + "@" + proxy.address());
        variables.put("http_proxy", "http://wrong:login@" + proxy.address());

        assertSucceeds();
        assertThat(proxy.tunnels).containsOnly("CONNECT localhost:" + port + " HTTP/1.1");
        assertThat(proxy.forwarded)
                .anyMatch(head -> head.startsWith("POST / "))
                .anyMatch(head -> head.startsWith("GET /backups/"))
                .allSatisfy(head -> assertThat(head).doesNotContainIgnoringCase("Proxy-Authorization"));
    }

    @Test
    void aPlainEndpointHasItsOwnProxyAndNeedsNoRegion() throws IOException {
        variables.put("AWS_ENDPOINT_URL", bucket.url());
        variables.put("http_proxy", TunnelProxy.LOGIN + "@" + proxy.address());

        assertSucceeds();
        assertThat(proxy.forwarded).anyMatch(head -> head.startsWith("POST " + bucket.url()));
    }

    @Test
    void aWrongLoginNamesTheProxyAndIsNotRepeatedForLong() throws IOException {
        variables.putAll(Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "key"));
        variables.put("HTTPS_PROXY", "http://backup:hunter2@" + proxy.address());

        CommandLineRun run = status();

        assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(run.errors())
                .contains("the proxy " + proxy.address() + " of HTTPS_PROXY", "407")
                .doesNotContain("hunter2");
        assertThat(proxy.wrongLogins).as("one for each attempt of the SDK").hasSizeBetween(1, 4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void profilesMayHaveAByteOrderMark(String encoding) throws IOException {
        variables.keySet().removeAll(List.of("AWS_ENDPOINT_URL", "AWS_ROLE_ARN", "AWS_WEB_IDENTITY_TOKEN_FILE"));
        saveWithMark("config", encoding, "endpoint_url = " + bucket.url());
        saveWithMark("credentials", encoding, "aws_access_key_id = marked\r\naws_secret_access_key = key");

        CommandLineRun run = status();

        assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.OK);
        assertThat(bucket.keys).containsExactly("marked");
    }

    @Test
    void aRoleThatTheSdkCannotAssumeIsNotReplacedByAnotherIdentity() throws IOException {
        saveWithMark("config", "UTF-8", "region = eu-west-3");

        assertThat(status().errors()).contains("cannot log in with a role", "without a byte order mark");
        assertThat(bucket.keys).isEmpty();
    }

    private void saveWithMark(String name, String encoding, String settings) throws IOException {
        String text = "\ufeff[default]\r\n" + settings + "\r\n";
        Files.writeString(directory.resolve(name), text, Charset.forName(encoding));
    }

    @Test
    void aProfileOfAwsLoginGetsAdvice() throws IOException {
        variables.remove("AWS_WEB_IDENTITY_TOKEN_FILE");
        file("config", "[default]\nlogin_session = arn:aws:iam::123456789012:user/admin\n");

        assertThat(status().errors())
                .contains("'aws login'", "credential_process")
                .doesNotContain("class path");
    }
}
