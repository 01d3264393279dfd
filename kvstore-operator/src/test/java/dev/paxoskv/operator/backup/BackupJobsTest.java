package dev.paxoskv.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackup;
import dev.paxoskv.operator.job.Access;
import dev.paxoskv.operator.job.Runner;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupJobsTest {
    private static final Runner RUNNER = new Runner(
            "image",
            "Always",
            List.of(),
            new PodSecurityContext(),
            Map.of(),
            null,
            List.of(),
            null,
            Map.of(),
            Map.of());

    @TempDir
    Path directory;

    private static Container initContainer() {
        KubernetesSerialization yaml = new KubernetesSerialization();
        PaxosKVBackup backup = yaml.unmarshal("""
            metadata: {name: monday, namespace: shop, uid: abc, creationTimestamp: "2026-01-01T00:00:00Z"}
            spec: {clusterName: demo, destination: {claimName: backups}}
            """, PaxosKVBackup.class);
        return new BackupJobs(backup)
                .save(RUNNER, true, 60)
                .getSpec()
                .getTemplate()
                .getSpec()
                .getInitContainers()
                .getFirst();
    }

    private void install(String name, String script) throws IOException {
        assertThat(Files.writeString(directory.resolve(name), "#!/bin/sh\n" + script)
                        .toFile()
                        .setExecutable(true))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"0, 5, 1", "2, 5, 3", "100, 5, 5", "100, 2, 1"})
    void waitsForTheNetworkButNotForever(int failures, int exitCode, int attempts)
            throws IOException, InterruptedException {
        install("paxoskv", "echo \"$*\" >>calls; [ $(wc -l <calls) -gt " + failures + " ] || exit " + exitCode);
        install("sleep", "");
        Container wait = initContainer();
        ProcessBuilder process = new ProcessBuilder(Stream.concat(wait.getCommand().stream(), wait.getArgs().stream())
                        .toList())
                .directory(directory.toFile());
        process.environment().put("PATH", directory + ":" + System.getenv("PATH"));

        assertThat(process.start().waitFor()).isZero();
        assertThat(Files.readAllLines(directory.resolve("calls")))
                .hasSize(attempts)
                .containsOnly("health --timeout 2 --endpoints https://demo.$(POD_NAMESPACE).svc:4000 "
                        + String.join(" ", Access.LOGIN_OPTIONS));
    }
}
