package dev.paxoskv.node.clients;

import static dev.paxoskv.node.cluster.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.TestCluster;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Builds the classes and files of the guide to live configuration, and runs them with Spring Boot and SmallRye Config. */
@Tag("ci")
@Timeout(900)
class LiveConfigurationIT {
    private static final Path PAGE = Path.of("..", "src-docs", "how-to", "live-configuration.md");
    private static final Pattern CLASS = Pattern.compile("(?s)```java\n(.*?final class (\\w+).*?)```");
    private static final Pattern RESOURCE =
            Pattern.compile("(?s)`src/main/resources/([^`]+)`:\n\n```properties\n(.*?)```");
    private static final Pattern FRAMEWORK =
            Pattern.compile("(spring-|commons-logging-\\d|micrometer-(observation|commons)"
                    + "|smallrye-(config|common)|microprofile-config|jboss-logging-\\d|asm-\\d|jakarta.annotation).*");

    /** Prints two properties whenever they change. */
    private static final String APPLICATION = """
        import io.smallrye.config.SmallRyeConfigBuilder;
        import java.util.function.UnaryOperator;
        import org.springframework.boot.SpringApplication;

        public class Shop {
            public static void main(String[] arguments) throws InterruptedException {
                UnaryOperator<String> properties = arguments[0].equals("spring")
                        ? SpringApplication.run(Shop.class).getEnvironment()::getProperty
                        : smallRye();
                for (String shown = ""; ; Thread.sleep(20)) {
                    String now = "<" + properties.apply("checkout.limit") + " " + properties.apply("color") + ">";
                    if (!now.equals(shown)) {
                        System.out.println(shown = now);
                    }
                }
            }

            static UnaryOperator<String> smallRye() {
                var config = new SmallRyeConfigBuilder().addDefaultSources().addDiscoveredSources().build();
                return name -> config.getValue(name, String.class);
            }
        }
        """;

    @TempDir
    Path directory;

    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void stop() {
        processes.forEach(Process::destroyForcibly);
    }

    @Test
    void applicationsStartWithoutTheClusterAndThenFollowThePrefix() throws IOException {
        String classPath = build();
        try (TestCluster cluster = new TestCluster(1, directory)) {
            Member node = cluster.member(0);
            String endpoint = node.ports().httpAddress();
            List<Path> logs = List.of(start("spring", classPath, endpoint), start("smallrye", classPath, endpoint));
            awaitLastValues(logs, "<default red>");

            cluster.start().awaitLeader();
            try (PaxosKvClient kv =
                    PaxosKvClient.builder(endpoint).retryFor(PATIENCE).build()) {
                kv.put("config/shop/color", "loses against the variable");
                kv.put("config/shop/checkout/limit", "5");
                awaitLastValues(logs, "<5 red>");
                kv.put("config/shop/checkout/limit", "7");
                awaitLastValues(logs, "<7 red>");
                kv.delete("config/shop/checkout/limit");
                awaitLastValues(logs, "<default red>");
            }
            assertThat(logs)
                    .allSatisfy(log -> assertThat(read(log))
                            .contains("starting without the values", "changed: [config/shop/checkout/limit]"));
        }
    }

    /** Returns the class path. */
    private String build() throws IOException {
        Path sources = Files.createDirectory(directory.resolve("sources"));
        Path classes = Files.createDirectory(directory.resolve("classes"));
        String page = Files.readString(PAGE);
        for (MatchResult source : CLASS.matcher(page).results().toList()) {
            Files.writeString(sources.resolve(source.group(2) + ".java"), source.group(1));
        }
        for (MatchResult resource : RESOURCE.matcher(page).results().toList()) {
            Path file = classes.resolve(resource.group(1));
            Files.createDirectories(file.getParent());
            Files.writeString(file, resource.group(2));
        }
        Files.writeString(sources.resolve("Shop.java"), APPLICATION);
        Files.writeString(classes.resolve("application.properties"), "checkout.limit=default\n");
        String libraries = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(jar -> FRAMEWORK.matcher(new File(jar).getName()).matches())
                .collect(Collectors.joining(
                        File.pathSeparator, JavaRecipesTest.clientLibraries() + File.pathSeparator, ""));
        JavaRecipesTest.compile(sources, libraries, classes);
        return classes + File.pathSeparator + libraries;
    }

    private Path start(String framework, String classPath, String endpoint) throws IOException {
        Path log = directory.resolve(framework + ".log");
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        ProcessBuilder builder = new ProcessBuilder(
                java.toString(), "-Xmx128m", "-XX:TieredStopAtLevel=1", "-cp", classPath, "Shop", framework);
        builder.environment()
                .putAll(Map.of("PAXOSKV_ENDPOINTS", endpoint, "LIVE_PREFIX", "config/shop/", "COLOR", "red"));
        processes.add(builder.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start());
        return log;
    }

    private void awaitLastValues(List<Path> logs, String values) {
        for (Path log : logs) {
            Await.until(
                    () -> values + " in: " + read(log),
                    PATIENCE,
                    () -> !processes.stream().allMatch(Process::isAlive)
                            || lastValues(log).equals(values));
            assertThat(lastValues(log))
                    .as(() -> logs.stream().map(LiveConfigurationIT::read).collect(Collectors.joining()))
                    .isEqualTo(values);
        }
    }

    private static String lastValues(Path log) {
        return read(log).lines().filter(line -> line.startsWith("<")).reduce("", (_, later) -> later);
    }

    private static String read(Path log) {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
