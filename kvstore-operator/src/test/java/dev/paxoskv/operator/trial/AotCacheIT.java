package dev.paxoskv.operator.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the script that creates the AOT cache in the build of the image, with the packaged operator. */
@Tag("full")
class AotCacheIT {

    private static final Path PROGRAM = Path.of("target", "quarkus-app").toAbsolutePath();
    private static final Path LAUNCHER =
            Path.of("src/main/jib/opt/paxoskv-operator/bin/paxoskv-operator").toAbsolutePath();

    @TempDir
    Path home;

    @Test
    void createsCacheWithoutKubernetes() throws IOException, InterruptedException {
        for (String part : List.of("app", "lib", "quarkus", "quarkus-run.jar")) {
            Path _ = Files.createSymbolicLink(home.resolve(part), PROGRAM.resolve(part));
        }
        ProcessBuilder builder = new ProcessBuilder("sh", "src/main/docker/aot-cache", home.toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("PAXOSKV_LAUNCHER", LAUNCHER.toString());
        Process script = builder.redirectErrorStream(true).start();
        String output = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(script.waitFor()).as(output).isZero();
        assertThat(home.resolve("aot").resolve("operator.aot")).isNotEmptyFile();
    }
}
