package dev.paxoskv.operator.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A copy of {@code deploy} and other files, and a directory for the PATH. It contains stubs that record their calls, and a few basic system
 * tools. So the scripts cannot use other tools of this machine.
 */
final class StubbedCopy {
    private static final Path ROOT = Path.of("..");
    private static final List<String> SYSTEM = List.of(
            "basename",
            "cat",
            "chmod",
            "cmp",
            "cp",
            "date",
            "dirname",
            "env",
            "find",
            "grep",
            "gzip",
            "ln",
            "ls",
            "mkdir",
            "mktemp",
            "mv",
            "rm",
            "sed",
            "sh",
            "sha256sum",
            "sleep",
            "sort",
            "tar",
            "touch",
            "tr",
            "uname");

    private final Path directory;
    private final Path bin;
    private final Path calls;
    private final Path applied;

    StubbedCopy(Path directory) throws IOException {
        this.directory = directory;
        this.bin = directory.resolve("bin");
        this.calls = directory.resolve("calls");
        this.applied = directory.resolve("applied");
        Files.createDirectories(bin);
        copy(ROOT.resolve("deploy"), directory.resolve("deploy"));
        for (String tool : SYSTEM) {
            executable(bin.resolve(tool), "#!/bin/sh\nexec " + installed(tool) + " \"$@\"\n");
        }
        stub(directory.resolve("mvnw"), "mvnw");
        answering("kubectl get-ready", "True 1");
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path target = to.resolve(from.relativize(file));
                Files.createDirectories(Files.isDirectory(file) ? target : target.getParent());
                if (!Files.isDirectory(file)) {
                    Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
    }

    private static Path installed(String tool) {
        return Stream.of("/bin", "/usr/bin")
                .map(directory -> Path.of(directory, tool))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow();
    }

    /** Copies a file or directory of the repository. */
    StubbedCopy with(String path) throws IOException {
        copy(ROOT.resolve(path), directory.resolve(path));
        return this;
    }

    /** Creates a file that the build would create. */
    StubbedCopy built(String path) throws IOException {
        Path file = directory.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, path);
        return this;
    }

    /** Replaces a script of this copy, or a tool in {@code bin}. */
    StubbedCopy withScript(String path, String body) throws IOException {
        StubbedCopy _ = built(path);
        executable(directory.resolve(path), "#!/bin/sh\n" + body + "\n");
        return this;
    }

    StubbedCopy withTools(String... tools) throws IOException {
        for (String tool : tools) {
            stub(bin.resolve(tool), tool);
        }
        return this;
    }

    /** Writes a stub. It records its call, and fails if a {@code fail} file matches. Its output comes from files. */
    private void stub(Path file, String name) throws IOException {
        executable(file, """
            #!/bin/sh
            call="%1$s $*"
            echo "$call" >>"%2$s"
            for failing in "%3$s"/fail.*; do
              [ -r "$failing" ] || continue
              case $call in "$(cat "$failing")"*) echo "stub: $call fails" >&2; exit 1 ;; esac
            done
            case $call in
              "kind get clusters") [ ! -r "%3$s/answer.kind-get-clusters" ] || cat "%3$s/answer.kind-get-clusters" ;;
              kubectl*" kustomize "*) cat "%3$s/deploy/operator/deployment.yaml" ;;
              kubectl*" patch --local "*) cat "%3$s/deploy/samples/cluster.yaml"; echo "# patch: $call" ;;
              kubectl*" apply -f -") cat >>"%4$s" ;;
              kubectl*'"Ready"'*) cat "%3$s/answer.kubectl-get-ready" ;;
              kubectl*"{.metadata.generation}") echo 1 ;;
            esac
            """.formatted(name, calls, directory, applied));
    }

    private static void executable(Path file, String content) throws IOException {
        Files.writeString(file, content);
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    /** Sets the output of a call. */
    StubbedCopy answering(String call, String answer) throws IOException {
        Files.writeString(directory.resolve("answer." + call.replace(' ', '-')), answer + "\n");
        return this;
    }

    /** Lets calls fail that start with this text. */
    StubbedCopy failing(String beginning) throws IOException {
        Files.writeString(directory.resolve("fail." + beginning.hashCode()), beginning);
        return this;
    }

    /** Runs a script of {@code deploy/kind}. */
    Run run(String script, String... arguments) throws IOException {
        return runFile("deploy/kind/" + script, arguments);
    }

    /** Runs a script of this copy. */
    Run runFile(String script, String... arguments) throws IOException {
        Path output = directory.resolve("output");
        List<String> command =
                new ArrayList<>(List.of("/bin/sh", directory.resolve(script).toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("PATH", bin.toString());
        builder.environment().put("GRAALVM_HOME", directory.toString()); // valid with the tool native-image
        Process process = builder.start();
        try {
            if (!process.waitFor(2, TimeUnit.MINUTES)) {
                process.destroyForcibly();
                throw new IllegalStateException("timed out waiting for the script: " + Files.readString(output));
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
        return new Run(
                process.exitValue(),
                Files.readString(output),
                Files.exists(calls) ? Files.readAllLines(calls) : List.of(),
                Files.exists(applied) ? Files.readString(applied) : "");
    }
}
