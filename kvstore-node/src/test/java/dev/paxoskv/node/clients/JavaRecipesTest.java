package dev.paxoskv.node.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.client.PaxosKvClient;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compiles the Java recipes, which belong to no module. */
class JavaRecipesTest {
    private static final Path EXAMPLES = Path.of("clients", "examples");

    @Test
    void theRecipesNeedOnlyTheClientAndJava17(@TempDir Path classes) throws IOException {
        compileForClient(classes);

        assertThat(classes.resolve("Recipes.class")).exists();
    }

    @Test
    void theRecipesForJetcdCompile(@TempDir Path classes) throws IOException {
        compile(EXAMPLES.resolve("java"), "25", System.getProperty("java.class.path"), classes);

        assertThat(classes.resolve("Recipes.class")).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Cache", "Changes", "Lock", "Observer", "Registration", "Retry"})
    void theManualShowsTheCodeThatIsTested(String recipe) throws IOException {
        String source = Files.readString(EXAMPLES.resolve("java-client/src/" + recipe + ".java"));
        String methods = source.substring(source.indexOf("    static "), source.lastIndexOf('}'));

        assertThat(Files.readString(Path.of("../src-docs/reference/java.md"))).contains(methods.indent(-4));
    }

    /** Returns the class path of the recipes. */
    static String compileForClient(Path classes) throws IOException {
        String libraries = Stream.of(
                        PaxosKvClient.class, JsonNode.class, JsonFactory.class, JsonAlias.class, Nullable.class)
                .map(type -> Path.of(URI.create(type.getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toString()))
                        .toString())
                .collect(Collectors.joining(File.pathSeparator));
        compile(EXAMPLES.resolve("java-client/src"), "17", libraries, classes);
        return classes + File.pathSeparator + libraries;
    }

    private static void compile(Path sources, String release, String libraries, Path classes) throws IOException {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        try (Stream<Path> files = Files.list(sources)) {
            String[] arguments = Stream.concat(
                            Stream.of("--release", release, "-proc:none", "-cp", libraries, "-d", classes.toString()),
                            files.map(Path::toString).filter(name -> name.endsWith(".java")))
                    .toArray(String[]::new);
            int exitCode = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments);
            assertThat(exitCode).as("%s", errors.toString(UTF_8)).isZero();
        }
    }
}
