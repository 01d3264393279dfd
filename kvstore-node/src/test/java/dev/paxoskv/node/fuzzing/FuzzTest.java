package dev.paxoskv.node.fuzzing;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Fuzzes the parsers of untrusted input with Jazzer. In the full tier, one process of Jazzer tests all parsers for a
 * few seconds. The property {@code fuzz.seconds} sets a time for each parser instead, and each gets a process of its own.
 * The property {@code fuzz.parser} selects parsers by a part of their names.
 *
 * <p>Inputs that reach new code, or that make a parser fail, stay in {@code target/fuzz}. The next run begins with
 * them.
 *
 * <p>A long run of all parsers also needs {@code -Dtest.timeout=0}, and runs them side by side with {@code
 * -Djunit.jupiter.execution.parallel.enabled=true}.
 */
@Execution(ExecutionMode.CONCURRENT)
class FuzzTest {
    private static final Path CORPORA = Path.of("target", "fuzz").toAbsolutePath();
    private static final String SELECTED = System.getProperty("fuzz.parser", "");
    private static final long SECONDS_IN_THE_FULL_TIER = 10;
    private static final int MUTATIONS_OF_A_SAMPLE = 5000;

    /** Jazzer keeps inputs that reach new code in these packages. Without the libraries, it would rarely create valid JSON. */
    private static final List<String> MEASURED_CODE = List.of(
            "dev.paxoskv.**", "com.fasterxml.jackson.core.**", "com.google.gson.**", "com.google.protobuf.util.**");

    static Stream<FuzzTarget> parsers() {
        return FuzzTargets.named(SELECTED).stream();
    }

    @ParameterizedTest
    @MethodSource("parsers")
    void parsersAcceptValidInput(FuzzTarget target) throws Exception {
        for (byte[] sample : target.samples()) {
            target.parser().parse(sample.clone());
        }
    }

    static Stream<FuzzTarget> streamReaders() {
        return FuzzTargets.named("stream framing").stream();
    }

    /** Needs no Jazzer, and tries the same inputs in each run. */
    @ParameterizedTest
    @MethodSource("streamReaders")
    @Tag("ci")
    void streamReadersAgreeWithTheirReferences(FuzzTarget target) {
        Random random = new Random(1);
        for (byte[] sample : target.samples()) {
            for (int round = 0; round < MUTATIONS_OF_A_SAMPLE; round++) {
                JazzerTarget.test(target, mutated(sample, random));
            }
        }
    }

    /** Changes up to three bits or bytes, and sometimes cuts off the end. */
    private static byte[] mutated(byte[] sample, Random random) {
        byte[] input = sample.clone();
        for (int changes = random.nextInt(1, 4); changes > 0; changes--) {
            input[random.nextInt(input.length)] ^=
                    (byte) (random.nextBoolean() ? 1 << random.nextInt(Byte.SIZE) : random.nextInt());
        }
        return random.nextInt(8) == 0 ? Arrays.copyOf(input, random.nextInt(input.length)) : input;
    }

    /** Returns for each process of Jazzer the name that selects its parsers. */
    static Stream<String> processes() {
        return Long.getLong("fuzz.seconds") == null
                ? Stream.of(SELECTED)
                : parsers().map(FuzzTarget::name);
    }

    @ParameterizedTest
    @MethodSource("processes")
    @Tag("full")
    void parsersRejectInvalidInput(String selected) throws IOException, InterruptedException {
        Process jazzer =
                new ProcessBuilder(command(selected)).redirectErrorStream(true).start();
        String output;
        try (BufferedReader lines = jazzer.inputReader()) {
            output = lines.lines().filter(line -> !line.startsWith("INFO: ")).collect(joining("\n"));
        }
        assertThat(jazzer.waitFor()).as("%s", output).isZero();
        String statistics =
                output.lines().filter(line -> line.startsWith("stat::")).collect(joining("\n"));
        System.out.printf("fuzzed \"%s\":%n%s%n", selected, statistics);
    }

    private static List<String> command(String selected) {
        Path corpus = CORPORA.resolve(selected.isEmpty() ? "all" : selected);
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx1g",
                "-XX:+UseSerialGC",
                // In each build, Jazzer needs most of the time to start. The second compiler would not pay off.
                "-XX:TieredStopAtLevel=" + (Long.getLong("fuzz.seconds") == null ? 1 : 4),
                "-XX:ReservedCodeCacheSize=240m",
                "-XX:-OmitStackTraceInFastThrow",
                "-XX:+EnableDynamicAgentLoading",
                "-Djdk.attach.allowAttachSelf=true",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Dfuzz.parser=" + selected,
                "-Dfuzz.corpus=" + corpus,
                "-cp",
                System.getProperty("java.class.path", ""),
                "com.code_intelligence.jazzer.Jazzer",
                "--target_class=" + JazzerTarget.class.getName(),
                "--instrumentation_includes=" + String.join(":", MEASURED_CODE),
                // This detector of unsafe memory accesses throws exceptions when Netty starts.
                "--disabled_hooks=com.code_intelligence.jazzer.sanitizers.UnsafeSanitizer",
                "--reproducer_path=" + CORPORA,
                // The other options are those of libFuzzer, in seconds.
                "-artifact_prefix=" + corpus + "/",
                "-max_total_time=" + Long.getLong("fuzz.seconds", SECONDS_IN_THE_FULL_TIER),
                "-timeout=60",
                "-verbosity=0",
                "-print_final_stats=1",
                corpus.toString());
    }
}
