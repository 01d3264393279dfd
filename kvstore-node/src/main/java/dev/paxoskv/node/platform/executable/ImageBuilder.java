package dev.paxoskv.node.platform.executable;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The Mandrel or GraalVM that builds the executable. It may be in a container, so only its own process can read it. */
record ImageBuilder(String version, Path home) {
    static ImageBuilder ofProcess() {
        return new ImageBuilder(
                System.getProperty("org.graalvm.version", "unknown"), Path.of(System.getProperty("java.home")));
    }

    /** From 25.1 on, the runtime is initialized before {@link NativeLauncher} can set the size of the heap. */
    void requireSupported() {
        if (!version.matches("25(\\.0(\\..*)?)?([-+ ].*)?")) {
            throw new IllegalStateException("the executable needs Mandrel or GraalVM 25.0, but this is " + version);
        }
    }

    /** Writes the licenses of the Java runtime, which becomes part of the executable. */
    void writeNotices(Path output) {
        StringBuilder notices = new StringBuilder("""
            The executable contains parts of OpenJDK %s, and of Mandrel or GraalVM %s.
            Their source code is at https://github.com/openjdk/jdk25u, https://github.com/graalvm/mandrel
            and https://github.com/oracle/graal.
            """.formatted(Runtime.version(), version));
        Set<String> written = new HashSet<>();
        try {
            for (Path file : legalFiles()) {
                String text = new String(Files.readAllBytes(file), UTF_8);
                if (written.add(text)) {
                    notices.append("\n" + "=".repeat(80) + "\n" + home.relativize(file) + "\n\n" + text);
                }
            }
            Files.writeString(output, notices);
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot collect the licenses of " + home, failure);
        }
    }

    private List<Path> legalFiles() throws IOException {
        try (Stream<Path> top = Files.list(home);
                Stream<Path> legal = Files.walk(home.resolve("legal"), FileVisitOption.FOLLOW_LINKS)) {
            return Stream.concat(top.filter(file -> file.toString().matches(".*(LICENSE|NOTICE)[^/]*")), legal)
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
        }
    }
}
