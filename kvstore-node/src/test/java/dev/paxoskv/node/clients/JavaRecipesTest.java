package dev.paxoskv.node.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.node.main.CommandLineRun;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compiles the Java recipes and the examples of the manual, which belong to no module. */
class JavaRecipesTest {
    private static final Path EXAMPLES = Path.of("clients", "examples");
    private static final Path MANUAL = Path.of("..", "src-docs");
    private static final Pattern JAVA_BLOCK = Pattern.compile("(?s)```java\n(.*?)```");
    private static final Pattern PROGRAM = Pattern.compile("public final class (\\w+)");

    @Test
    void theRecipesNeedOnlyTheClientAndJava17(@TempDir Path classes) throws IOException {
        compileForClient(classes);

        assertThat(classes.resolve("Recipes.class")).exists();
    }

    @Test
    void aClassPathWithoutJSpecifyFailsAtOnceWithTheRemedy(@TempDir Path classes) throws IOException {
        String classPath = compileForClient(classes);
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        String withoutLast = classPath.substring(0, classPath.lastIndexOf(File.pathSeparator));

        CommandLineRun complete =
                CommandLineRun.ofProcess(new ProcessBuilder(java.toString(), "-cp", classPath, "Recipes"), new byte[0]);
        CommandLineRun lacking = CommandLineRun.ofProcess(
                new ProcessBuilder(java.toString(), "-cp", withoutLast, "Recipes"), new byte[0]);

        assertThat(complete.errors()).contains("usage: Recipes");
        assertThat(lacking.errors()).contains("needs org.jspecify:jspecify at run time");
    }

    @Test
    void theRecipesForJetcdCompile(@TempDir Path classes) throws IOException {
        compile(EXAMPLES.resolve("java"), System.getProperty("java.class.path"), classes);

        assertThat(classes.resolve("Recipes.class")).exists();
    }

    @ParameterizedTest
    @CsvSource({
        "Cache, watch.md",
        "Changes, watch.md",
        "Election, recipes.md",
        "Observer, recipes.md",
        "Registration, recipes.md",
        "Retry, exactly-once.md"
    })
    void theManualShowsTheCodeThatIsTested(String recipe, String page) throws IOException {
        String source = Files.readString(EXAMPLES.resolve("java-client/src/" + recipe + ".java"));
        String methods = source.substring(source.indexOf("    static "), source.lastIndexOf('}'));

        assertThat(Files.readString(MANUAL.resolve("how-to").resolve(page))).contains(methods.indent(-4));
    }

    @Test
    void theManualShowsTheWholeProgramWithALock() throws IOException {
        assertThat(Files.readString(MANUAL.resolve("how-to/recipes.md")))
                .contains(Files.readString(EXAMPLES.resolve("java-client/src/Lock.java")));
    }

    /** Compiles the programs and statements of a page. Its static methods are parts of the recipes. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "how-to/read-and-write.md",
                "how-to/transactions.md",
                "how-to/recipes.md",
                "how-to/exactly-once.md",
                "reference/java.md"
            })
    void theExamplesOfTheManualCompile(String page, @TempDir Path sources, @TempDir Path classes) throws IOException {
        Matcher block = JAVA_BLOCK.matcher(Files.readString(MANUAL.resolve(page)));
        while (block.find()) {
            String code = block.group(1);
            Matcher program = PROGRAM.matcher(code);
            if (program.find()) {
                Files.writeString(sources.resolve(program.group(1) + ".java"), code);
            } else if (!code.startsWith("static ")) {
                String name = "Block" + block.start();
                Files.writeString(sources.resolve(name + ".java"), classAround(name, code));
            }
        }

        compile(sources, clientLibraries(), classes);
    }

    /** Returns the class path of the recipes. */
    static String compileForClient(Path classes) throws IOException {
        String libraries = clientLibraries();
        compile(EXAMPLES.resolve("java-client/src"), libraries, classes);
        return classes + File.pathSeparator + libraries;
    }

    static String clientLibraries() {
        return Stream.of(PaxosKvClient.class, JsonNode.class, JsonFactory.class, JsonFormat.class, Nullable.class)
                .map(type -> Path.of(URI.create(type.getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toString()))
                        .toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    static void compile(Path sources, String libraries, Path classes) throws IOException {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        try (Stream<Path> files = Files.list(sources)) {
            String[] arguments = Stream.concat(
                            Stream.of("-proc:none", "-cp", libraries, "-d", classes.toString()),
                            files.map(Path::toString).filter(name -> name.endsWith(".java")))
                    .toArray(String[]::new);
            int exitCode = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments);
            assertThat(exitCode).as("%s", errors.toString(UTF_8)).isZero();
        }
    }

    /** Returns a class around statements that use the client {@code kv}. */
    private static String classAround(String name, String statements) {
        return """
            import dev.paxoskv.client.*;
            import dev.paxoskv.client.error.*;
            import dev.paxoskv.client.model.*;
            import java.nio.file.Path;

            class %s {
                void run(PaxosKvClient kv) {
                    %s
                }
            }
            """.formatted(name, statements);
    }
}
