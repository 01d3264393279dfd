package dev.paxoskv.node.main;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.cli.common.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests copies of the launchers of a working copy and of the image, with a fake JDK that prints its arguments. */
class LauncherTest {
    private static final String LOCAL = "deploy/local/paxoskv";
    private static final String FILES_OF_THE_IMAGE = "kvstore-node/src/main/jib";
    private static final String ENTRY_POINT = FILES_OF_THE_IMAGE + "/opt/paxoskv/bin/paxoskv";
    private static final String ON_THE_PATH = FILES_OF_THE_IMAGE + "/usr/local/bin/paxoskv";
    private static final String G1 = "-XX:+UseG1GC";
    private static final String FIRST_COMPILER = "-XX:CompileCommand=MaxNodeLimit,*::*,1";

    @TempDir
    Path copy;

    @BeforeEach
    void makeACopy() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/bin/sh")), "skipped: the launchers are for a POSIX shell");
        for (String file : List.of(LOCAL, ENTRY_POINT, ON_THE_PATH, ".mvn/find-jdk.sh")) {
            Path to = copy.resolve(file);
            Files.createDirectories(to.getParent());
            Files.copy(Path.of("..").resolve(file), to);
        }
        String script = Files.readString(copy.resolve(ENTRY_POINT));
        file(ENTRY_POINT, script.replace("/proc/self/", "./self/").replace("/sys/fs/", "./fs/"));
        executable("jdk/bin/javac", "exit 1");
        executable("jdk/bin/java", "for argument; do echo \"$argument\"; done");
        Files.writeString(copy.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
    }

    private void executable(String path, String body) throws Exception {
        file(path, "#!/bin/sh\n" + body + "\n");
        assertThat(copy.resolve(path).toFile().setExecutable(true)).isTrue();
    }

    private void file(String path, String content) throws Exception {
        Path file = copy.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }

    private void build() throws Exception {
        file("kvstore-node/target/quarkus-app/quarkus-run.jar", "");
    }

    private Run launch(Path script, String... arguments) throws Exception {
        return launch(Map.of(), script, arguments);
    }

    private Run launch(Map<String, String> environment, Path script, String... arguments) throws Exception {
        Path output = copy.resolve("output");
        List<String> command = new ArrayList<>(List.of("/bin/sh", script.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).directory(copy.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("PAXOSKV_"));
        builder.environment().remove("TMPDIR");
        builder.environment().put("JAVA_HOME", copy.resolve("jdk").toString());
        builder.environment().putAll(environment);
        Process process = builder.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        return new Run(process.waitFor(), Files.readAllLines(output));
    }

    /** Runs the launcher of the image, with the files of the image below the temporary directory. */
    private List<String> inTheImage(String javaOptions, String... arguments) throws Exception {
        Map<String, String> environment =
                Map.of("PAXOSKV_HOME", copy.resolve("opt").toString(), "PAXOSKV_JAVA_OPTS", javaOptions);
        Run run = launch(environment, copy.resolve(ENTRY_POINT), arguments);
        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        return run.lines();
    }

    @Test
    void theJvmGetsAUsableTmpdirBeforeTheOptionsOfTheUser() throws Exception {
        Path usable = Files.createDirectory(copy.resolve("with space"));
        Path script = copy.resolve(ENTRY_POINT);
        String own = "-Djava.io.tmpdir=/own";

        assertThat(launch(Map.of("TMPDIR", usable.toString(), "PAXOSKV_JAVA_OPTS", own), script, "version")
                        .lines())
                .containsSubsequence("-Djava.io.tmpdir=" + usable, own);
        assertThat(launch(Map.of("TMPDIR", usable + "/missing"), script, "version")
                        .lines())
                .noneMatch(option -> option.isEmpty() || option.contains("tmpdir"));
    }

    @Test
    void theJvmStaysInAWorkingDirectoryThatItCannotRead() throws Exception {
        Path script = Files.writeString(copy.resolve("unreadable"), """
                mkdir private && cd private && chmod 100 . || exit
                [ ! -r . ] || as="setpriv --bounding-set=-dac_override,-dac_read_search --inh-caps=-all"
                if $as true; then $as /bin/sh "$@"; else echo unsupported; fi
                chmod 700 .
                """);

        List<String> lines =
                launch(script, copy.resolve(ENTRY_POINT).toString(), "version").lines();

        assumeFalse(lines.contains("unsupported"), "root cannot drop its capabilities");
        assertThat(lines).contains("-XX:-UsePerfData");
        assertThat(inTheImage("", "version")).doesNotContain("-XX:-UsePerfData");
    }

    private Path install(String directory) throws Exception {
        file(directory + "/quarkus-run.jar", "");
        file(directory + "/bin/paxoskv", Files.readString(copy.resolve(ENTRY_POINT)));
        return copy.resolve(directory + "/bin/paxoskv");
    }

    @Test
    void warnsIfTheEnvironmentSelectsAnotherInstallation() throws Exception {
        Path launcher = install("new");
        Files.createSymbolicLink(copy.resolve("current"), copy.resolve("new"));

        List<String> stale =
                launch(Map.of("PAXOSKV_HOME", "old"), launcher, "version").lines();

        assertThat(stale.getFirst())
                .contains("warning: PAXOSKV_HOME selects the program in old")
                .endsWith("/new");
        assertThat(stale).endsWith("old/quarkus-run.jar", "version");
        for (String same : List.of("", "new/", "current")) {
            assertThat(launch(Map.of("PAXOSKV_HOME", same), launcher, "version").lines())
                    .noneMatch(line -> line.contains("PAXOSKV_HOME"));
        }
        assertThat(inTheImage("", "version")).noneMatch(line -> line.contains("PAXOSKV_HOME"));
    }

    @Test
    void explainsThatItsPathMustHaveNoColon() throws Exception {
        Run run = launch(install("12:30"), "version");

        assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(run.lines()).singleElement().asString().contains("has a colon", "12:30");
    }

    @Test
    void aLinkNamedEtcdStartsANode() throws Exception {
        Path link = Files.createSymbolicLink(copy.resolve("etcd"), copy.resolve(ENTRY_POINT));
        assertThat(launch(link, "--name", "snapshot").lines()).contains(G1).endsWith("etcd", "--name", "snapshot");
    }

    @Test
    void explainsThatJavaIsOldOrMissing() throws Exception {
        for (String version : List.of("1.8.0_452", "17.0.15", "24")) {
            file("jdk/release", "JAVA_VERSION=\"" + version + "\"\n");
            Run run = launch(copy.resolve(ENTRY_POINT), "version");
            assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
            assertThat(run.lines().getFirst()).contains("is Java " + version, "install Java 25");
        }
        file("jdk/release", "JAVA_VERSION=\"26-ea\"\nJAVA_VERSION_DATE=\"2026-03-17\"\n");
        assertThat(inTheImage("", "version")).endsWith("version");
        Files.delete(copy.resolve("jdk/release"));
        assertThat(inTheImage("", "version")).endsWith("version");
        Files.delete(copy.resolve("jdk/bin/java"));
        assertThat(launch(copy.resolve(ENTRY_POINT), "version").lines().getFirst())
                .contains("not found; install Java 25");
    }

    private void withACache() throws Exception {
        file("opt/aot/node.options", "");
    }

    private String cacheOptions() {
        return "@" + copy.resolve("opt/aot/node.options");
    }

    @Test
    void explainsHowToBuildIfTheBuildIsMissing() throws Exception {
        Run run = launch(copy.resolve(LOCAL), "get", "k");

        assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(run.lines()).anyMatch(line -> line.contains("./mvnw package"));
    }

    @Test
    void passesArgumentsUnchangedAlsoThroughALink() throws Exception {
        build();
        Path link = Files.createSymbolicLink(copy.resolve("link"), copy.resolve(LOCAL));

        Run run = launch(link, "put", "a key", "*", "");

        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run.lines())
                .endsWith("put", "a key", "*", "")
                .contains("-XX:TieredStopAtLevel=1")
                .doesNotContain(G1);
    }

    @Test
    void aLocalNodeHasTheOptionsOfTheImageAndAHeapOfFixedSize() throws Exception {
        build();

        List<String> local = launch(copy.resolve(LOCAL), "node").lines();
        List<String> image = inTheImage("", "node");

        assertThat(local).endsWith("node").contains("-Xmx1g");
        assertThat(local).containsAll(image.subList(0, image.indexOf("-jar")));
        assertThat(image)
                .contains(G1, "-XX:+ExplicitGCInvokesConcurrent", "-XX:MaxGCPauseMillis=50")
                .contains("-ea:dev.paxoskv...", "-XX:MaxRAMPercentage=50", "-XX:InitialHeapSize=64m")
                .doesNotContain("-XX:TieredStopAtLevel=1", "-Xmx1g");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0::/                    | cpu.max                | 25000 100000  | true
            0::/                    | cpu.max                | 50000 100000  | false
            0::/                    | cpu.max                | max 100000    | false
            0::/a/b                 | a/cpu.max              | 4000 10000    | true
            0::/a/b                 | c/cpu.max              | 4000 10000    | false
            3:cpu,cpuacct:/docker/a | cpu/cpu.cfs_quota_us   | 25000         | true
            3:cpu:/                 | cpu/cpu.cfs_quota_us   | -1            | false
            3:cpuset:/              | cpu/cpu.cfs_quota_us   | 25000         | false
            """)
    void theCpuLimitSelectsTheCompilersUnlessTheUserDoes(String group, String name, String limit, boolean firstOnly)
            throws Exception {
        file("self/cgroup", "4:memory:/\n" + group + "\n");
        file("fs/cgroup/" + name, limit + "\n");
        file("fs/cgroup/cpu/cpu.cfs_period_us", "100000\n");

        List<String> options = inTheImage("", "node");

        assertThat(options.contains(FIRST_COMPILER)).isEqualTo(firstOnly);
        assertThat(options).noneMatch(line -> line.contains("cgroup"));
        assertThat(inTheImage("-XX:+TieredCompilation", "node")).doesNotContain(FIRST_COMPILER);
    }

    @Test
    void withLittleCpuTheSecondCompilerOptimizesOnlyHashesAndCiphers() throws Exception {
        file("self/cgroup", "0::/\n");
        file("fs/cgroup/cpu.max", "25000 100000\n");
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        inTheImage("", "node").stream().filter(each -> each.startsWith("-XX:")).forEach(command::add);
        command.addAll(List.of(
                "-Xbatch", "-Xlog:nmethod+install", "-cp", "target/test-classes", Cryptography.class.getName()));

        CommandLineRun run = CommandLineRun.ofProcess(new ProcessBuilder(command), new byte[0]);

        assertThat(run.exitCode()).as(run.errors()).isZero();
        assertThat(run.text().lines().filter(line -> line.contains("method (4)")))
                .anyMatch(line -> line.contains("SHA5.implCompress"))
                .anyMatch(line -> line.contains("GHASH."))
                .anyMatch(line -> line.contains("CounterMode."))
                .allMatch(line ->
                        line.contains("(4) sun.security.provider.") || line.contains("(4) com.sun.crypto.provider."));
    }

    @Test
    void commandsThatMoveManyValuesOptimizeCiphers() throws Exception {
        for (String command : List.of("import", "export", "get", "history", "watch", "diff", "revert", "shell")) {
            assertThat(inTheImage("", command))
                    .contains("-XX:CompileCommand=MaxNodeLimit,com.sun.crypto.provider.*::*,80000")
                    .doesNotContain("-XX:TieredStopAtLevel=1");
        }
        assertThat(inTheImage("-XX:TieredStopAtLevel=4", "export")).doesNotContain(FIRST_COMPILER);
    }

    static final class Cryptography {
        void main() throws Exception {
            PBEKeySpec password = new PBEKeySpec(new char[8], new byte[16], 50_000, 256);
            SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512").generateSecret(password);
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    Cipher.ENCRYPT_MODE,
                    new SecretKeySpec(new byte[16], "AES"),
                    new GCMParameterSpec(128, new byte[12]));
            for (int i = 0; i < 20_000; i++) {
                cipher.update(new byte[64]);
            }
        }
    }

    @Test
    void oneRatioOfTheUserReplacesBothOfTheLauncher() throws Exception {
        assertThat(inTheImage("", "node")).contains("-XX:MaxHeapFreeRatio=40");
        assertThat(inTheImage("-XX:MinHeapFreeRatio=50", "node")).doesNotContain("-XX:MaxHeapFreeRatio=40");
    }

    @Test
    void theUsersOptionsAreSplitAtSpacesOnlyAndComeLast() throws Exception {
        List<String> options = inTheImage("-Xmx300m  -Da=*", "log", "dump", "/a b");

        assertThat(options).containsSubsequence("-Xmx256m", "-Xmx300m", "-Da=*", "-jar");
        assertThat(options).endsWith("log", "dump", "/a b").doesNotContain("");
    }

    @Test
    void commandsThatBuildAnIndexOfAllKeysHaveTheHeapOfANode() throws Exception {
        for (List<String> command : List.of(
                List.of("recover", "--data-dir", "d"),
                List.of("snapshot", "restore", "f"),
                List.of("revert", "--prefix", "p", "--archive", "a"),
                List.of("diff", "--archive=a"),
                List.of("revert", "k", "--snapshot", "f"),
                List.of("snapshot", "get", "f", "k"),
                List.of("archive", "restore", "a"))) {
            assertThat(inTheImage("", command.toArray(String[]::new)))
                    .contains("-XX:MaxRAMPercentage=50")
                    .doesNotContain("-Xmx256m");
        }
        assertThat(inTheImage("", "snapshot", "save", "f")).contains("-Xmx256m");
    }

    @Test
    void aReplayUsesTheParallelCollectorUnlessTheUserChoosesOne() throws Exception {
        assertThat(inTheImage("", "archive", "verify", "a")).contains("-XX:+UseParallelGC");
        assertThat(inTheImage(G1, "archive", "verify", "a")).doesNotContain("-XX:+UseParallelGC");
        assertThat(inTheImage("", "archive", "run", "a")).contains("-XX:+UseSerialGC");
    }

    @Test
    void otherCommandsStartWithASmallHeapUnlessTheUserSizesIt() throws Exception {
        for (String subcommand : List.of("save", "export")) {
            assertThat(inTheImage("", "snapshot", subcommand, "f")).contains("-Xms32m", "-XX:MaxNewSize=8m");
        }
        assertThat(inTheImage("-Xmx24m", "status")).doesNotContain("-Xms32m", "-XX:MaxNewSize=8m");
        assertThat(inTheImage("", "snapshot", "restore", "f")).doesNotContain("-XX:MaxNewSize=8m");
    }

    @Test
    void aNodeIgnoresTheServerNameOfTlsClients() throws Exception {
        assertThat(inTheImage("", "node")).contains("-Djdk.tls.server.disableExtensions=server_name");
    }

    @Test
    void findsTheCommandAfterGlobalOptions() throws Exception {
        file("opt/aot/client.options", "");

        assertThat(inTheImage(
                        "", "--context", "node", "--timeout=5s", "-ojson", "snapshot", "-o", "raw", "restore", "f"))
                .contains("-XX:MaxRAMPercentage=50", "-jar")
                .doesNotContain(G1);
        assertThat(inTheImage("", "--endpoints", "a:1", "bench")).contains("-Xmx512m", "-jar");
        assertThat(inTheImage("", "--context", "bench", "get", "node"))
                .contains("-Xmx256m")
                .endsWith("--context", "bench", "get", "node")
                .doesNotContain("-jar");
    }

    @Test
    void aNodeIsStartedFromTheCache() throws Exception {
        withACache();

        assertThat(inTheImage("-Xmx300m", "node", "--join"))
                .containsSubsequence(G1, cacheOptions(), "-Xmx300m", PaxosKv.class.getName(), "node", "--join");
        assertThat(inTheImage("", "status")).contains("-jar").doesNotContain(cacheOptions());
    }

    @Test
    void commandsWithTheLibrariesOfAClientHaveACacheOfTheirOwn() throws Exception {
        file("opt/aot/client.options", "");
        String options = "@" + copy.resolve("opt/aot/client.options");

        assertThat(inTheImage("", "status")).contains(options).doesNotContain("-jar");
        assertThat(inTheImage("", "local", "--stop")).contains("-jar").doesNotContain(options);
        assertThat(inTheImage("", "snapshot", "status", "f")).contains("-jar").doesNotContain(options);
        assertThat(inTheImage("", "setup", "renew", "d")).contains("-jar").doesNotContain(options);
    }

    @Test
    void aTarballUsesItsOwnJavaAndCachesWhereverItIs() throws Exception {
        executable("opt/java/bin/java", "echo \"own $CLASSPATH\"; for argument; do echo \"$argument\"; done");
        for (String cache : List.of("node", "client")) {
            file("opt/aot/" + cache + ".options", "");
            file("opt/aot/" + cache + ".jars", "app/a.jar\nlib/b c.jar\n");
        }
        Path home = copy.resolve("opt");
        String jars = home + "/app/a.jar:" + home + "/lib/b c.jar";

        assertThat(inTheImage("", "node")).contains("own " + jars, "-XX:AOTCache=" + home + "/aot/node.aot");
        assertThat(inTheImage("", "lock"))
                .containsSequence("-XX:AOTCache=" + home + "/aot/client.aot", "-cp", jars)
                .doesNotContain("own " + jars);
    }

    @Test
    void aReleaseReplacesTheBuildOfTheWorkingCopy() throws Exception {
        executable("release/bin/paxoskv", "echo released \"$@\"");
        Map<String, String> environment = Map.of("RELEASED_PAXOSKV", "release", "NATIVE_PAXOSKV", "");

        assertThat(launch(environment, copy.resolve(LOCAL), "status").lines()).containsExactly("released status");
    }

    /** A node rejects properties that begin with "paxoskv." and are not settings. It would not start from a terminal. */
    @Test
    void setsNoPropertyThatANodeTakesForASetting() throws Exception {
        assertThat(Files.readString(copy.resolve(ENTRY_POINT)))
                .contains("-Dcli.terminal=true")
                .doesNotContain("-Dpaxoskv.");
    }

    /** Java would decode arguments as ASCII. */
    @Test
    void replacesALocaleWithoutUtf8() throws Exception {
        executable("jdk/bin/java", "echo \"$LC_ALL\"");

        Run run = launch(Map.of("LC_ALL", "C", "PAXOSKV_HOME", "opt"), copy.resolve(ENTRY_POINT), "put", "k", "v");

        assertThat(run.lines()).containsExactly("C.UTF-8");
    }

    /** The JVM exits if two collectors are selected. */
    @Test
    void configuredCollectorReplacesTheDefault() throws Exception {
        assertThat(inTheImage("-XX:+AlwaysPreTouch -XX:+UseZGC", "node"))
                .contains("-XX:+UseZGC")
                .doesNotContain(G1)
                .noneMatch(option -> option.startsWith("-XX:G1"));
    }

    @Test
    void commandsBesideANodeIgnoreItsJvmOptions() throws Exception {
        Path wrapper = copy.resolve(ON_THE_PATH);
        Files.writeString(
                wrapper, Files.readString(wrapper).replace("/opt/", copy.resolve(FILES_OF_THE_IMAGE) + "/opt/"));

        Run run = launch(Map.of("PAXOSKV_JAVA_OPTS", "-Xms4g"), wrapper, "status", "--cluster");

        assertThat(run.lines()).endsWith("status", "--cluster").doesNotContain("-Xms4g");
    }

    private record Run(int exitCode, List<String> lines) {}
}
