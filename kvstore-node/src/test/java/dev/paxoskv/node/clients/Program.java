package dev.paxoskv.node.clients;

import dev.paxoskv.node.clients.Application.Language;
import dev.paxoskv.node.cluster.Commands;
import dev.paxoskv.node.cluster.PackagedProgram;
import dev.paxoskv.node.cluster.PreviousBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One way to start an {@link Application}.
 *
 * @param name its name in the journal and in keys
 * @param control whether it has the client of a release, whose failures show if a fault is new, and fail no test
 */
record Program(String name, Language language, boolean control, List<String> command) {
    private static final Path TEST_CLASSES = Path.of("target/test-classes").toAbsolutePath();
    private static final Path SCRIPTS = Path.of("src/test/resources/clients").toAbsolutePath();
    private static final Path PYTHON_SOURCES = Path.of("clients/python/src").toAbsolutePath();

    static Program of(Language language) {
        List<String> command = switch (language) {
            case JAVA -> java(System.getProperty("java.class.path"));
            case PYTHON -> python("python3", PYTHON_SOURCES, "threads");
            case SHELL ->
                List.of("bash", SCRIPTS.resolve("application.sh").toString(), PackagedProgram.LAUNCHER.toString());
        };
        return new Program(language.name(), language, false, command);
    }

    /** Returns all programs that can run on this machine. The files of released clients go into the directory. */
    static List<Program> all(Path directory) throws IOException {
        List<Program> programs =
                new ArrayList<>(Stream.of(Language.values()).map(Program::of).toList());
        programs.add(under("python3", "multiprocessing"));
        String interpreter = System.getenv("TEST_PYTHON");
        if (interpreter == null) {
            System.out.println("skipped: gevent, eventlet and gunicorn need TEST_PYTHON");
        } else {
            Stream.of("gevent", "eventlet", "gunicorn").forEach(runtime -> programs.add(under(interpreter, runtime)));
        }
        programs.addAll(released(directory));
        programs.addAll(releasedJava());
        return programs;
    }

    private static Program under(String interpreter, String runtime) {
        return new Program("PYTHON_" + runtime, Language.PYTHON, false, python(interpreter, PYTHON_SOURCES, runtime));
    }

    private static List<Program> released(Path directory) throws IOException {
        Path home = Files.createDirectories(directory.resolve("released"));
        String extract = "git show $0:kvstore-node/clients/python/paxoskv.py >\"$1/paxoskv.py\"";
        if (!Commands.succeeds("sh", "-c", extract, PreviousBuild.LATEST.commit(), home.toString())) {
            System.out.println("skipped: the released Python client needs the git history");
            return List.of();
        }
        return List.of(new Program("PYTHON_released", Language.PYTHON, true, python("python3", home, "threads")));
    }

    /** The same application runs with the client and the libraries of the last release. */
    private static List<Program> releasedJava() throws IOException {
        Optional<Path> launcher;
        try {
            launcher = PreviousBuild.LATEST.launcher();
        } catch (InterruptedException interrupted) {
            throw new IOException("the build of a release was interrupted", interrupted);
        }
        if (launcher.isEmpty()) {
            System.out.println("skipped: the released Java client needs the git history");
            return List.of();
        }
        Path jars = launcher.get().resolveSibling("../../kvstore-node/target/quarkus-app/lib/main/*");
        return List.of(new Program("JAVA_released", Language.JAVA, true, java(TEST_CLASSES + ":" + jars)));
    }

    private static List<String> java(String classPath) {
        return List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classPath,
                JavaApplication.class.getName());
    }

    private static List<String> python(String interpreter, Path client, String runtime) {
        return List.of(
                "env",
                "PYTHONPATH=" + client,
                interpreter,
                "-B",
                SCRIPTS.resolve("runtimes.py").toString(),
                runtime);
    }
}
