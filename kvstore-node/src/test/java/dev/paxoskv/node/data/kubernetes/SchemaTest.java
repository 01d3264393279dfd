package dev.paxoskv.node.data.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.node.cluster.Commands;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.CommandLines;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The schema is that of the Go modules which its generator names. */
@Timeout(900)
class SchemaTest {
    private static final Path GENERATOR = Path.of("src/schema/kubernetes");
    private static final String ADVICE = "update the schema as src/schema/kubernetes/main.go says";

    private static List<String[]> lines(String type) {
        return Schema.text()
                .lines()
                .map(line -> line.split(" ", -1))
                .filter(words -> words[0].equals(type))
                .toList();
    }

    @Test
    void hasTheVersionsOfTheGeneratorAndTheHelp() throws IOException {
        assertThat(lines("module")).hasSize(5).allSatisfy(module -> {
            assertThat(GENERATOR.resolve("go.mod")).as(ADVICE).content().contains(module[1] + " " + module[2]);
            assertThat(CommandLines.helpTopic("decode")
                            .getCommandSpec()
                            .usageMessage()
                            .footer()[0])
                    .contains("kinds of Kubernetes 1." + module[2].split("\\.", -1)[1]);
        });
    }

    @Test
    void theNativeExecutableHasTheResource() {
        assertThat(Path.of("src/native/resources/META-INF/native-image/dev.paxoskv/kvstore-node")
                        .resolve("reachability-metadata.json"))
                .content()
                .contains(Schema.class.getPackageName().replace('.', '/') + "/" + Schema.RESOURCE);
    }

    @Test
    @Tag("full")
    void isWhatTheGeneratorWrites(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("schema.gz");
        go("run", ".", file.toString());

        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            assertThat(new String(in.readAllBytes(), UTF_8)).as(ADVICE).isEqualTo(Schema.text());
        }
    }

    /** The modules have an object of each kind in protobuf and in JSON, in which every field is set. */
    @Test
    @Tag("full")
    void decodesTheExamplesOfKubernetes() throws IOException {
        go("mod", "download", "k8s.io/api");
        Path examples = Path.of(go("list", "-m", "-f", "{{.Dir}}", "k8s.io/api"), "testdata", "HEAD");
        int compared = 0;
        for (String[] kind : lines("kind")) {
            String name = (kind[1].contains("/") ? kind[1].replace('/', '.') : "core." + kind[1]) + "." + kind[2];
            if (Files.exists(examples.resolve(name + ".pb"))) {
                assertThat(KubernetesObject.decode(Files.readAllBytes(examples.resolve(name + ".pb")))
                                .orElseThrow()
                                .tree())
                        .as(name)
                        .isEqualTo(new ObjectMapper()
                                .readTree(examples.resolve(name + ".json").toFile()));
                compared++;
            }
        }
        assertThat(compared).isGreaterThan(150);
    }

    private static String go(String... arguments) {
        assumeTrue(Commands.succeeds("go", "version"), "Go is not installed");
        List<String> command =
                Stream.concat(Stream.of("go"), Stream.of(arguments)).toList();
        CommandLineRun run =
                CommandLineRun.ofProcess(new ProcessBuilder(command).directory(GENERATOR.toFile()), new byte[0]);
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run.text().strip();
    }
}
