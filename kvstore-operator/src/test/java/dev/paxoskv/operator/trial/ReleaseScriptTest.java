package dev.paxoskv.operator.trial;

import static dev.paxoskv.operator.trial.BuildVersion.VERSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the files that {@code deploy/release} creates, with stubs for the build and for Helm. */
@EnabledOnOs(OS.LINUX)
@Tag("ci")
class ReleaseScriptTest {
    private static final String SCRIPT = "deploy/release";
    private static final String TEAM = "registry.example/team";
    private static final String SOURCE = "https://code.example/team/kv";
    private static final String CLIENT = "paxoskv-client-" + VERSION;
    private static final String JIB = "mvnw --quiet --batch-mode -f deploy/images/pom.xml com.google.cloud.tools";

    @TempDir
    Path directory;

    private Path release() {
        return directory.resolve("target").resolve("release");
    }

    private StubbedCopy copy() throws IOException {
        return withoutManual().built("src-docs/README.md");
    }

    private StubbedCopy withoutManual() throws IOException {
        StubbedCopy copy = new StubbedCopy(directory)
                .with("helm")
                .with("LICENSE")
                .with("README.md")
                .with("kvstore-node/src/main/jib")
                .withScript("bin/uname", "[ $1 = -m ] && echo x86_64 || echo Linux")
                .withScript("deploy/images/make-runtime", "mkdir $1")
                .withScript("kvstore-node/src/main/docker/aot-cache", """
                    mkdir $1/aot
                    for name in node client; do
                      printf '%s\\n' -Dkept "-cp \\"$1/app/a.jar:$1/b.jar\\"" "-XX:AOTCache=$1" >$1/aot/$name.options
                    done
                    """)
                .built("kvstore-node/clients/java/target/" + CLIENT + ".jar")
                .built("kvstore-node/clients/java/target/" + CLIENT + "-sources.jar")
                .built("kvstore-node/clients/java/target/.flattened-pom.xml")
                .built("kvstore-node/target/licenses/LICENSE")
                .built("kvstore-node/target/licenses/LIBRARY-NOTICES.txt")
                .built("kvstore-node/target/bom.json")
                .built("kvstore-operator/target/bom.json");
        for (String file : List.of("app/node.jar", "lib/main/lib.jar", "quarkus/code.jar", "quarkus-run.jar")) {
            StubbedCopy _ = copy.built("kvstore-node/target/quarkus-app/" + file);
        }
        for (String image : List.of("paxoskv", "paxoskv-operator")) {
            StubbedCopy _ = copy.built("deploy/images/target/" + image + "-amd64.tar")
                    .built("deploy/images/target/" + image + "-arm64.tar");
        }
        setVersion(VERSION);
        return copy;
    }

    private void setVersion(String version) throws IOException {
        Files.writeString(directory.resolve("pom.xml"), "  <version>" + version + "</version>\n");
    }

    /** Runs a tool in the directory of the release, and returns its output. */
    private List<String> output(String... command) throws IOException {
        Process process = new ProcessBuilder(command)
                .directory(release().toFile())
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    @Test
    void createsAllFilesWithChecksums() throws IOException {
        Run run = copy().runFile(SCRIPT);

        assertThat(run.exitCode()).as(run.output()).isZero();
        try (Stream<Path> files = Files.list(release())) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder(
                            "SHA256SUMS",
                            "install.yaml",
                            "undo.yaml",
                            "paxoskv-undo",
                            CLIENT + ".jar",
                            CLIENT + "-sources.jar",
                            CLIENT + ".pom",
                            "paxoskv-" + VERSION + "-linux-amd64.tar.gz",
                            "paxoskv-" + VERSION + ".tar.gz",
                            "paxoskv-" + VERSION + ".cdx.json",
                            "paxoskv-" + VERSION + "-image-amd64.tar",
                            "paxoskv-" + VERSION + "-image-arm64.tar",
                            "paxoskv-cluster-" + VERSION + ".tgz",
                            "paxoskv-etcd-" + VERSION + ".tgz",
                            "paxoskv-operator-" + VERSION + ".tgz",
                            "paxoskv-operator-" + VERSION + ".cdx.json",
                            "paxoskv-operator-" + VERSION + "-image-amd64.tar",
                            "paxoskv-operator-" + VERSION + "-image-arm64.tar");
        }
        assertThat(output("sha256sum", "--check", "SHA256SUMS")).hasSize(17).allMatch(line -> line.endsWith(": OK"));
        assertThat(run.callsWith(JIB))
                .hasSize(4)
                .allMatch(call -> call.contains(":buildTar -P") && call.contains(" -Dtag=" + VERSION));
        assertThat(run.output()).contains("amd64 get no AOT cache", "the Python client is left out");
        assertThat(output("tar", "-tzf", "paxoskv-operator-" + VERSION + ".tgz"))
                .contains("paxoskv-operator/Chart.yaml", "paxoskv-operator/LICENSE");
        assertThat(run.callsWith("-Dsbom")).hasSize(1);
    }

    @Test
    void baseImageFromFileNeedsItsArchitecture() throws IOException {
        StubbedCopy copy = copy();
        Run without = copy.runFile(SCRIPT, "--base", "tar:///base.tar");
        assertThat(without.exitCode()).isEqualTo(2);
        assertThat(without.output()).contains("--arch");

        Run run = copy.runFile(SCRIPT, "--base", "tar:///base.tar", "--arch", "arm64");
        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.callsWith(JIB)).hasSize(2).allMatch(call -> call.contains("-Dplatform=arm64"));
    }

    @Test
    void archiveContainsProgramAndSystemdUnit() throws IOException {
        Run run = copy().runFile(SCRIPT, "--no-images");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.callsWith(JIB)).isEmpty();
        assertThat(output("tar", "-tvzf", "paxoskv-" + VERSION + ".tar.gz"))
                .anyMatch(
                        line -> line.startsWith("-rwxr-xr-x") && line.endsWith(" paxoskv-" + VERSION + "/bin/paxoskv"))
                .anyMatch(line -> line.startsWith("-rwxr-xr-x") && line.endsWith("/bin/paxoskv-switch-haproxy"))
                .anyMatch(line -> line.endsWith(" paxoskv-" + VERSION + "/quarkus-run.jar"))
                .anyMatch(line -> line.endsWith(" paxoskv-" + VERSION + "/systemd/paxoskv.service"));
    }

    @Test
    void archiveHasManualAndMonitoringWithLinksToItsVersion() throws IOException {
        Run run = withoutManual().with("src-docs").runFile(SCRIPT, "--source", SOURCE, "--steps", "packages");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(output("sh", "-c", "for file in *gz; do tar -xzf $file; done"))
                .isEmpty();
        assertThat(output("grep", "-rIE", "(blob|tree)/main/", ".")).isEmpty();
        Path home = release().resolve("paxoskv-" + VERSION);
        assertThat(home.resolve("monitoring/dashboards/paxoskv-cluster.json")).isNotEmptyFile();
        assertThat(home.resolve("src-docs/.vitepress")).doesNotExist();

        YAMLMapper yaml = new YAMLMapper();
        JsonNode resource = yaml.readTree(Files.readString(directory.resolve("deploy/monitoring/cluster-alerts.yaml"))
                .replace("https://github.com/paxoskv/paxoskv/blob/main/", SOURCE + "/blob/v" + VERSION + "/"));
        assertThat(yaml.readTree(home.resolve("monitoring/cluster-alerts.yaml").toFile()))
                .isEqualTo(resource.get("spec"));

        List<String> links = output("grep", "-roP", "--include=*.md", "]\\(\\K[\\w./-]+(?=[#)])", home.toString());
        assertThat(links)
                .hasSizeGreaterThan(500)
                .map(link -> link.split(":", 2))
                .filteredOn(pageAndTarget ->
                        Files.notExists(Path.of(pageAndTarget[0]).resolveSibling(pageAndTarget[1])))
                .isEmpty();
        assertThat(home.resolve("src-docs/contributing.md"))
                .content()
                .contains("](" + SOURCE + "/blob/v" + VERSION + "/pom.xml)");
    }

    @Test
    void snapshotLinksRunbooksOfMainBecauseItHasNoTag() throws IOException {
        StubbedCopy copy = copy();
        setVersion(VERSION + "-SNAPSHOT");

        assertThat(copy.runFile(SCRIPT, "--steps", "bundle").exitCode()).isZero();
        assertThat(output("sh", "-c", "tar -xzOf *.tar.gz | grep runbook_url"))
                .isNotEmpty()
                .allMatch(line -> line.contains("/blob/main/src-docs/"));
    }

    private StubbedCopy withExecutable() throws IOException {
        StubbedCopy copy = copy().built("kvstore-node/target/paxoskv")
                .built("kvstore-node/target/paxoskv-native-image-source-jar/JAVA-NOTICES.txt");
        assertThat(directory.resolve("kvstore-node/target/paxoskv").toFile().setExecutable(true))
                .isTrue();
        return copy;
    }

    @Test
    void nativeArchiveHasExecutableUnderBothNames() throws IOException {
        StubbedCopy copy = withExecutable();
        Run without = copy.runFile(SCRIPT, "--native", "--no-images");
        assertThat(without.output()).contains("GRAALVM_HOME");
        assertThat(without.callsWith("mvnw")).isEmpty();

        Run run = copy.withTools("native-image").runFile(SCRIPT, "--native", "--no-images");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.callsWith("-Dnative")).hasSize(1);
        assertThat(output("sh", "-c", "tar -tvzf *-native-linux-*.tar.gz"))
                .anyMatch(line -> line.startsWith("-rwxr-xr-x") && line.endsWith(VERSION + "-native/bin/paxoskv"))
                .anyMatch(line -> line.endsWith("/bin/etcd -> paxoskv"))
                .anyMatch(line -> line.startsWith("-rwxr-xr-x") && line.endsWith("/bin/paxoskv-switch-haproxy"))
                .anyMatch(line -> line.endsWith("-native/src-docs/README.md"))
                .anyMatch(line -> line.endsWith("-native/monitoring/cluster-alerts.yaml"))
                .anyMatch(line -> line.endsWith("-native/LICENSE"))
                .anyMatch(line -> line.endsWith("-native/LIBRARY-NOTICES.txt"))
                .anyMatch(line -> line.endsWith("-native/JAVA-NOTICES.txt"))
                .anyMatch(line -> line.endsWith("/systemd/paxoskv.service"));
        assertThat(release().resolve("SHA256SUMS")).content().contains("-native-linux-");
    }

    @Test
    void builderImageNeedsAnEngineButNoGraalVm() throws IOException {
        String[] options = "--native --no-images --builder mandrel --steps native-compile".split(" ", -1);
        StubbedCopy copy = copy();
        assertThat(copy.runFile(SCRIPT, options).output()).contains("--builder needs docker or podman");

        assertThat(copy.withTools("docker").runFile(SCRIPT, options).callsWith("-Dnative"))
                .singleElement()
                .asString()
                .contains("container-build=true", "builder-image=mandrel", "runtime=docker", "LC_ALL=C.UTF-8");
    }

    @Test
    void tarOfMacOsPacksTheSameFiles() throws IOException {
        assumeTrue(Files.exists(Path.of("/usr/bin/bsdtar")), "skipped: bsdtar is not installed");
        String listing = "for file in *gz; do tar -tvzf $file; done";
        StubbedCopy copy = copy();
        assertThat(copy.runFile(SCRIPT, "--steps", "packages").exitCode()).isZero();
        List<String> ofGnu = output("sh", "-c", listing + "; rm *gz");

        Run run = copy.withScript("bin/tar", "exec /usr/bin/bsdtar \"$@\"").runFile(SCRIPT, "--steps", "packages");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(output("sh", "-c", listing))
                .isEqualTo(ofGnu)
                .doesNotHaveDuplicates()
                .allMatch(line -> line.contains(" 0/0 "));
    }

    /** The pip of Ubuntu 22.04 creates an empty wheel, except in a virtual environment. */
    @Test
    void wheelIsBuiltInVirtualEnvironmentOrRejectedIfItIsWrong() throws IOException {
        String wheel = "paxoskv-" + VERSION + "-py3-none-any.whl";
        StubbedCopy copy = copy().built("kvstore-node/clients/python/pyproject.toml")
                .withTools("ensurepip")
                .withScript("bin/python3", """
                    case "$0 $*" in
                      *"-m venv "*) ensurepip && mkdir -p "$3/bin" && cp "$0" "$3/bin/python" ;;
                      */venv/*" wheel "*) touch "%1$s/%2$s" ;;
                      *" wheel "*) touch "%1$s/UNKNOWN-0.0.0-py3-none-any.whl" ;;
                    esac
                    """.formatted(release(), wheel));
        assertThat(copy.runFile(SCRIPT, "--steps", "packages").exitCode()).isZero();
        assertThat(release().resolve(wheel)).exists();

        Run without = copy.failing("ensurepip").runFile(SCRIPT, "--steps", "packages");

        assertThat(without.exitCode()).isOne();
        assertThat(without.output()).contains("a wheel with a wrong name");
    }

    @Test
    void imageForKubeadmDerivesFromThatOfTheNode() throws IOException {
        Run run = withExecutable()
                .withTools("podman")
                .runFile("deploy/images/build", "--native --etcd --base b --repository r --tag 1".split(" ", -1));

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.callsWith("podman"))
                .satisfiesExactly(
                        node -> assertThat(node).contains("BASE=b ", "Dockerfile.native -t r/paxoskv:1-native "),
                        etcd -> assertThat(etcd)
                                .contains("BASE=r/paxoskv:1-native ", "Dockerfile.etcd -t r/etcd:1-native "));
    }

    /** By default, systemd stops to restart a node that fails five times within ten seconds. */
    @Test
    void systemdNeverGivesUpOnNode() throws IOException {
        assertThat(Files.readAllLines(Path.of("..", "deploy", "systemd", "paxoskv.service")))
                .contains("Restart=always", "StartLimitIntervalSec=0");
    }

    /** Commands stop if they cannot find out whether the home has contexts. */
    @Test
    void systemdGivesTheArchiverAnEmptyHome() throws IOException {
        assertThat(Files.readAllLines(Path.of("..", "deploy", "systemd", "paxoskv-archiver.service")))
                .filteredOn(line -> line.startsWith("ProtectHome="))
                .containsExactly("ProtectHome=tmpfs");
    }

    @Test
    void pushesImagesAndChartsOnlyOnRequest() throws IOException {
        Run run = copy().withTools("helm").runFile(SCRIPT, "--push", "registry.example/team");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.callsWith(":build -P"))
                .hasSize(2)
                .allMatch(call -> call.endsWith(" -Dtag=" + VERSION + " -Drepository=registry.example/team"));
        assertThat(run.callsWith("helm push"))
                .hasSize(3)
                .allMatch(call -> call.endsWith("-" + VERSION + ".tgz oci://registry.example/team/charts"));
    }

    @Test
    void cachesOfTheBundleNameNoDirectoryOfTheBuild() throws IOException {
        Run run = copy().runFile(SCRIPT, "--steps", "bundle");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.callsWith("mvnw")).isEmpty();
        assertThat(output("sh", "-c", "tar -xzOf *.tar.gz --wildcards '*/aot/node.*'"))
                .containsExactly("app/a.jar", "b.jar", "-Dkept");
    }

    @Test
    void eachTarballHasItsOwnDirectory() throws IOException {
        Run run = copy().runFile(SCRIPT, "--steps", "packages,bundle");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(output("sh", "-c", "for file in *.tar.gz; do tar -tzf $file | cut -d/ -f1 | uniq; done"))
                .containsExactlyInAnyOrder("paxoskv-" + VERSION, "paxoskv-" + VERSION + "-jre");
    }

    @Test
    void chartsAndManifestsNameOnlyTheChosenRepository() throws IOException {
        Run run = copy().runFile(SCRIPT, "--repository", TEAM, "--steps", "packages");

        assertThat(run.exitCode()).as(run.output()).isZero();
        for (String content : List.of(
                "cat install.yaml",
                "cat undo.yaml",
                "tar -xzOf *-cluster-*.tgz",
                "tar -xzOf *-etcd-*.tgz",
                "tar -xzOf *-operator-*.tgz")) {
            assertThat(output("sh", "-c", content))
                    .anyMatch(line -> line.contains(TEAM + "/paxoskv"))
                    .noneMatch(line -> line.contains("ghcr.io"));
        }
        assertThat(release().resolve("install.yaml"))
                .content()
                .containsPattern("name: PAXOSKV_OPERATOR_IMAGE\\s+value: " + TEAM + "/paxoskv\n");
    }

    /** Has all the text files of a release. The wheel is a stub with the metadata of the real one. */
    private StubbedCopy withPython() throws IOException {
        Path python = Path.of("/usr/bin/python3");
        assumeTrue(Files.exists(python), "skipped: python3 is not installed");
        return withoutManual()
                .with("src-docs")
                .with("kvstore-node/clients/python/pyproject.toml")
                .withScript("bin/python3", """
                    case $* in
                      *"-m venv "*) exit 1 ;;
                      *" wheel "*) for last; do :; done; cp "$last/pyproject.toml" "%s/paxoskv-%s-py3-none-any.whl" ;;
                      *owners.py*) exec %s "$@" ;;
                    esac
                    """.formatted(release(), VERSION, python));
    }

    @ParameterizedTest
    @CsvSource({
        "'', localhost/paxoskv, https://source.invalid",
        "--repository " + TEAM + " --source " + SOURCE + "/, " + TEAM + ", " + SOURCE,
        "--repository ghcr.io/paxoskv-2 --source https://github.com/paxoskv-2/kv, ghcr.io/paxoskv-2, https://github.com/paxoskv-2/kv",
        "--repository ghcr.io/paxoskv --source https://github.com/paxoskv/kv, ghcr.io/paxoskv, https://github.com/paxoskv/kv"
    })
    void allFilesNameTheirPublisher(String options, String repository, String source) throws IOException {
        Run run =
                withPython().runFile(SCRIPT, ("--arch amd64 " + options).strip().split(" ", -1));

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.output().contains("lead nowhere")).isEqualTo(options.isEmpty());
        assertThat(run.callsWith("-Dsbom"))
                .singleElement()
                .asString()
                .contains("-Dimage.repository=" + repository + " ")
                .contains("-Dmanual.address=" + source + "/blob/v" + VERSION + "/src-docs ");
        assertThat(run.callsWith(JIB)).hasSize(2).allMatch(call -> call.contains("-Dsource.url=" + source + " "));
        String pages = source + "/blob/v" + VERSION + "/src-docs/";
        assertThat(String.join("\n", output("sh", "-c", "tar -xzOf *-cluster-*.tgz")))
                .contains("home: " + source + "\n", "url: " + source + "\n", "runbook_url: " + pages)
                .contains("icon: " + source + "/raw/v" + VERSION + "/helm/icon.svg");
        assertThat(String.join("\n", output("tar", "-xzOf", "paxoskv-" + VERSION + ".tar.gz")))
                .contains("imageRepository: " + repository + "\n", "runbook_url: " + pages);
        assertThat(String.join("\n", output("sh", "-c", "cat *.whl"))).contains(pages);
    }

    /** The name is compiled into a class, in a jar, in a compressed layer of an image. */
    @ParameterizedTest
    @CsvSource({
        "ghcr.io/paxoskv/paxoskv, 1",
        "https://GitHub.com/PaxosKV, 1",
        "git@github.com:paxoskv/paxoskv.git, 1",
        "https://raw.githubusercontent.com/paxoskv/paxoskv, 1",
        "ghcr.io/paxoskv-2/paxoskv https://github.com/team/paxoskv paxoskv.dev/v1 dev.paxoskv.node, 0"
    })
    void getsNoChecksumsIfANestedFileNamesTheOwnerInTheSources(String text, int exitCode) throws IOException {
        StubbedCopy copy = withPython().built("target/release/SHA256SUMS");
        try (ZipOutputStream jar =
                new ZipOutputStream(Files.newOutputStream(release().resolve("app.jar")))) {
            jar.putNextEntry(new ZipEntry("Main.class"));
            jar.write(("\0" + text + "\0").getBytes(StandardCharsets.UTF_8));
        }
        assertThat(output("sh", "-c", "tar -czf layer app.jar && tar -cf image.tar layer && rm app.jar layer"))
                .isEmpty();

        Run run = copy.runFile(SCRIPT, "--repository", TEAM, "--source", SOURCE, "--steps", "checksums");

        assertThat(run.exitCode()).as(run.output()).isEqualTo(exitCode);
        assertThat(run.output().contains("image.tar!layer!app.jar!Main.class names the owner"))
                .isEqualTo(exitCode == 1);
        assertThat(Files.exists(release().resolve("SHA256SUMS"))).isEqualTo(exitCode == 0);
    }

    @ParameterizedTest
    @CsvSource({
        "echo text | gzip | head -c 15 >file, cannot unpack file",
        "echo text >file; for i in $(seq 9); do gzip file; mv file.gz file; done, more than 8 archives",
        "echo text >file; for i in $(seq 8); do gzip file; mv file.gz file; done, SHA256SUMS"
    })
    void getsNoChecksumsIfAFileCannotBeSearched(String script, String result) throws IOException {
        StubbedCopy copy = withPython().built("target/release/file");
        assertThat(output("sh", "-c", script)).isEmpty();

        Run run = copy.runFile(SCRIPT, "--steps", "checksums");

        assertThat(run.output()).contains(result);
        assertThat(run.exitCode()).isEqualTo(result.equals("SHA256SUMS") ? 0 : 1);
    }

    @Test
    void operatorGetsItsDefaultImageFromTheBuild() throws IOException {
        assertThat(Files.readAllLines(Path.of("target/classes/application.properties")))
                .contains("paxoskv.operator.image=" + System.getProperty("image.repository") + "/paxoskv");
    }

    @Test
    void engineBuildsForThisMachineAndPushesBothArchitectures() throws IOException {
        String node = TEAM + "/paxoskv:" + VERSION;
        Run run = copy().withTools("helm", "engine")
                .withScript("bin/docker", "engine \"$@\"; echo " + node + " " + TEAM + "/paxoskv-operator:" + VERSION)
                .runFile(SCRIPT, "--push", TEAM);

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.callsWith("engine build ")).hasSize(2);
        assertThat(run.callsWith(JIB)).hasSize(2).allMatch(call -> call.contains("-Dplatform=arm64"));
        assertThat(run.callsWith(node))
                .containsSubsequence(
                        "engine push " + node + "-amd64",
                        "engine push " + node + "-arm64",
                        "engine buildx imagetools create --tag %1$s %1$s-amd64 %1$s-arm64".formatted(node));
    }

    @Test
    void pushesNoSnapshotAndNoFilesThatAreChangedOrForAnotherRepository() throws IOException {
        StubbedCopy copy = copy().withTools("helm");
        assertThat(copy.runFile(SCRIPT, "--steps", "packages,checksums").exitCode())
                .isZero();
        assertPushFails(copy, "another repository");
        Files.writeString(release().resolve("undo.yaml"), "changed");
        assertPushFails(copy, "do not match their checksums");
        setVersion(VERSION + "-SNAPSHOT");
        assertPushFails(copy, "is a snapshot");
    }

    private static void assertPushFails(StubbedCopy copy, String reason) throws IOException {
        Run run = copy.runFile(SCRIPT, "--no-images", "--push", TEAM, "--steps", "push");

        assertThat(run.exitCode()).isOne();
        assertThat(run.output()).contains(reason);
        assertThat(run.callsWith("helm")).isEmpty();
    }

    @Test
    void invalidOptionsKeepTheLastRelease() throws IOException {
        StubbedCopy copy = copy().built("target/release/SHA256SUMS");
        for (String options : List.of(
                "--builder b",
                "--steps image",
                "--steps push",
                "--steps ",
                "--repository https://a",
                "--source github.com/a/b",
                "--source https://user:secret@github.com/a/b",
                "--repository a --push b")) {
            assertThat(copy.runFile(SCRIPT, options.split(" ", -1)).exitCode())
                    .as(options)
                    .isEqualTo(2);
        }
        assertThat(release().resolve("SHA256SUMS")).exists();
    }

    /** The script sets these properties and profiles of the build of the images. */
    @Test
    void buildOfImagesHasTheOptionsOfTheScript() throws IOException {
        assertThat(Files.readString(Path.of("..", "deploy", "images", "pom.xml")))
                .contains("<id>node</id>", "<id>operator</id>", "${platform}", "${tag}", "${repository}", "${base}")
                .contains("${source.url}");
    }

    /** A tag can change its content. An image with a digest cannot. */
    @Test
    void allImagesHaveTheSameBaseImageWithItsDigest() throws IOException {
        Pattern image = Pattern.compile("docker\\.io/library/eclipse-temurin[^<\\s]+");
        Set<String> images = new HashSet<>();
        for (String file : List.of(
                "deploy/images/pom.xml",
                "deploy/images/base/Dockerfile",
                "kvstore-node/src/main/docker/Dockerfile",
                "kvstore-operator/src/main/docker/Dockerfile")) {
            Matcher base = image.matcher(Files.readString(Path.of("..", file)));
            assertThat(base.find()).as(file).isTrue();
            images.add(base.group());
        }
        assertThat(images).singleElement().asString().matches(".+:25-jre@sha256:[0-9a-f]{64}");
    }
}
