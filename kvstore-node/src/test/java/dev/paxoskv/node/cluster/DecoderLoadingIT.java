package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.kubernetes.Examples;
import dev.paxoskv.node.main.CommandLineRun;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** A node loads the schema of Kubernetes only to show an object. The JVM also logs the classes of its AOT cache. */
@Tag("ci")
@Timeout(900)
class DecoderLoadingIT {
    private static final String SCHEMA = "dev.paxoskv.node.data.kubernetes.Schema ";

    @Test
    @DisabledIfEnvironmentVariable(
            named = NativeExecutable.VARIABLE,
            matches = ".+",
            disabledReason = "only a JVM logs the classes that it loads")
    void storingAndReadingObjectsLoadsNoSchema(@TempDir Path directory) throws Exception {
        Path classes = directory.resolve("classes.log");
        byte[] object = Examples.deployment(3);
        try (TestCluster cluster = new TestCluster(1, directory)) {
            Member node = cluster.member(0);
            node.process().with("PAXOSKV_JAVA_OPTS", "-Xmx300m -XX:TieredStopAtLevel=1 -Xlog:class+load:" + classes);
            cluster.start();
            for (String command : List.of("put k -", "get k --decode", "history k", "diff --from 1")) {
                String[] words = (command + " --endpoints " + node.http().url()).split(" ", -1);
                assertThat(CommandLineRun.withInput(object, words).exitCode())
                        .as(command)
                        .isZero();
            }
            assertThat(classes)
                    .content()
                    .contains("dev.paxoskv.node.server.service.Services ")
                    .doesNotContain(SCHEMA);

            String body =
                    "{\"items\":[{\"value_base64\":\"" + Base64.getEncoder().encodeToString(object) + "\"}]}";
            var request = node.http().request("/api/v1/decode").POST(BodyPublishers.ofString(body));
            assertThat(node.http().send(request).body()).contains("replicas: 3");
            assertThat(classes).content().contains(SCHEMA);
        }
    }
}
