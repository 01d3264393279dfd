package dev.paxoskv.node.models;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the model checker Spin, which writes its verifier to a directory. */
record Spin(Path directory) {
    private static final Path MODELS = Path.of("src/test/resources/models").toAbsolutePath();

    static boolean isInstalled() {
        List<String> path = List.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1));
        return Stream.of("spin", "gcc")
                .allMatch(tool -> path.stream().anyMatch(each -> Files.isExecutable(Path.of(each, tool))));
    }

    /**
     * Searches until the first error, and returns the report. A path beyond the depth is an error too.
     *
     * @param definitions macros of the model, such as {@code SLOTS=3 ALPHA=2}
     */
    String search(String model, String definitions, int depth) throws IOException, InterruptedException {
        List<String> generate = new ArrayList<>(List.of("spin"));
        Stream.of(definitions.split(" +", -1)).forEach(each -> generate.add("-D" + each));
        generate.addAll(List.of("-a", MODELS.resolve(model + ".pml").toString()));
        run(generate);
        run(List.of("gcc", "-w", "-DSAFETY", "-DNOREDUCE", "-DMEMLIM=2048", "-o", "pan", "pan.c"));
        return run(List.of(directory.resolve("pan").toString(), "-b", "-n", "-w22", "-m" + depth));
    }

    private String run(List<String> command) throws IOException, InterruptedException {
        Path log = directory.resolve("output");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(process.waitFor(8, TimeUnit.MINUTES))
                    .as("%s ends", command)
                    .isTrue();
            String output = Files.readString(log);
            assertThat(process.exitValue()).as("%s: %s", command, output).isZero();
            return output;
        } finally {
            process.destroyForcibly();
        }
    }
}
