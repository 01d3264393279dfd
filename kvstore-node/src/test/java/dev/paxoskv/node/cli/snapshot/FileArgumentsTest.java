package dev.paxoskv.node.cli.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.TerminalStream;
import dev.paxoskv.node.cluster.NativeExecutable;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshots;
import dev.paxoskv.node.main.CommandLineProcess;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.FakeNode;
import dev.paxoskv.node.tools.backup.archive.Gzip;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Data arrives where an argument sends it, or the command refuses. In the lines, {@code ~} is the directory of the test. */
@Tag("ci")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FileArgumentsTest {
    private static final String BINARY = "application/octet-stream";
    private static final byte[] SNAPSHOT = BucketCommands.snapshot(1);
    private static final String EXPORT = "{\"key\":\"k\",\"value\":\"v\"}\n{\"end\":true,\"keys\":1}\n";

    private final FakeNode node = new FakeNode();

    @TempDir
    private Path directory;

    @BeforeEach
    void writeASnapshot() throws IOException {
        Files.write(directory.resolve("snapshot"), SNAPSHOT);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    /** The commands that write one file, which is their last argument. */
    static List<String> writers() {
        return List.of("snapshot save", "export", "snapshot keygen", "snapshot export ~/snapshot --format etcd --to");
    }

    /** Also prepares the answers of the node. */
    private String[] words(String line) {
        boolean exports = line.startsWith("export");
        if (exports) {
            node.answeringTo("GET /api/v1/kv", 200, "{\"count\":\"1\",\"revision\":\"2\"}")
                    .answeringTo(
                            "GET /api/v1/kv",
                            200,
                            "{\"revision\":\"2\",\"items\":[{\"key\":\"k\",\"value\":\"v\",\"create_revision\":\"2\","
                                    + "\"mod_revision\":\"2\",\"version\":\"1\"}]}");
        }
        boolean saves = line.startsWith("snapshot save");
        if (saves) {
            node.answering(200, BINARY, SNAPSHOT);
        }
        boolean connects = exports || saves || line.matches("(archive run|follow|revert|diff) .*");
        return Stream.of((connects ? line + " --endpoints " + node.url() : line).split(" ", -1))
                .map(word -> word.replace("~", directory.toString()))
                .toArray(String[]::new);
    }

    private CommandLineRun run(String line) {
        return CommandLineRun.of(words(line));
    }

    private CommandLineRun succeeds(byte[] input, String line) {
        CommandLineRun run = CommandLineRun.withInput(input, words(line));
        assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.OK);
        return run;
    }

    private CommandLineRun succeeds(String line) {
        return succeeds(new byte[0], line);
    }

    private void assertIsOutputOf(String writer, byte[] data) throws IOException {
        switch (writer) {
            case "snapshot save" -> assertThat(Gzip.unpack(data)).isEqualTo(SNAPSHOT);
            case "export" -> assertThat(new String(data, UTF_8)).isEqualTo(EXPORT);
            case "snapshot keygen" -> assertThat(new String(data, UTF_8)).matches("# key .*\nAGE-SECRET-KEY-1\\w+\n");
            default ->
                assertThat(EtcdSnapshots.check(Files.write(directory.resolve("etcd"), data))
                                .revision())
                        .isEqualTo(2);
        }
    }

    private Path pipe() throws Exception {
        Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        return pipe;
    }

    private static boolean isSpecial(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class).isOther();
    }

    @ParameterizedTest
    @MethodSource("writers")
    void standardOutputGetsOnlyTheData(String writer) throws IOException {
        assertIsOutputOf(writer, succeeds(writer + " -").output());
    }

    @ParameterizedTest
    @MethodSource("writers")
    void aPipeGetsTheDataAndStays(String writer) throws Exception {
        Path pipe = pipe();
        FutureTask<byte[]> reader = new FutureTask<>(() -> Files.readAllBytes(pipe));
        Thread.ofPlatform().daemon().start(reader);

        succeeds(writer + " ~/pipe");

        assertThat(isSpecial(pipe)).isTrue();
        assertIsOutputOf(writer, reader.get());
    }

    @ParameterizedTest
    @MethodSource("writers")
    void linksLeadToTheFileAndStay(String writer) throws IOException {
        Path volume = Files.createDirectory(directory.resolve("volume"));
        Path inner = Files.createSymbolicLink(volume.resolve("latest"), Path.of("data"));
        Path outer = Files.createSymbolicLink(directory.resolve("link"), Path.of("volume/latest"));

        succeeds(writer + " ~/link");
        assertIsOutputOf(writer, Files.readAllBytes(volume.resolve("data")));
        succeeds(writer + " ~/link " + (writer.endsWith("keygen") ? "--rotate" : "--force"));

        assertThat(List.of(inner, outer)).allMatch(Files::isSymbolicLink);
        assertThat(volume.toFile().list()).containsExactlyInAnyOrder("latest", "data");
    }

    @ParameterizedTest
    @MethodSource("writers")
    void aSocketAndADirectoryAreRefused(String writer) throws IOException {
        String force = writer.endsWith("keygen") ? "" : " --force";
        try (ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(directory.resolve("s")));
            assertThat(run(writer + " ~/s" + force).errors()).contains("cannot write", "a socket");
            assertThat(isSpecial(directory.resolve("s"))).isTrue();
        }
        assertThat(run(writer + " ~").errors()).contains("it is a directory").doesNotContain("--force");
    }

    /** The links stand for those in {@code /dev}, which a defect would replace. */
    @Test
    void aDescriptorOfAFileIsNeverReplaced() throws IOException {
        Files.createSymbolicLink(directory.resolve("stdout"), Path.of("/dev/fd/1"));
        Files.createSymbolicLink(directory.resolve("third"), Path.of("/dev/fd/3"));
        Path log = Files.writeString(directory.resolve("log"), "earlier\n");

        assertThat(redirected("exec >>log", "export ~/stdout").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(redirected("exec 3>>log", "export ~/third --force").errors()).contains("a file descriptor");

        assertThat(log).content().isEqualTo("earlier\n" + EXPORT);
        assertThat(directory.resolve("stdout")).isSymbolicLink();
    }

    @Test
    void aReaderThatLeavesFailsTheBackup() {
        CommandLineRun run = redirected("mkfifo pipe; exec 3<>pipe >pipe 3<&-", "snapshot save -");

        assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(run.errors()).isEmpty();
    }

    private CommandLineRun redirected(String redirection, String line) {
        String[] words = words(line);
        ProcessBuilder process = NativeExecutable.isSelected()
                ? NativeExecutable.command(words)
                : CommandLineProcess.withAllLibraries(words);
        List<String> command = new ArrayList<>(List.of("sh", "-c", redirection + "; exec \"$@\"", "sh"));
        command.addAll(process.command());
        return CommandLineRun.ofProcess(process.command(command).directory(directory.toFile()), new byte[0]);
    }

    @Test
    void aCompressingPipeStartsAgainWhileItHasPassedNothingOn() {
        node.answering(200, BINARY, Arrays.copyOf(SNAPSHOT, SNAPSHOT.length / 2));
        try (FakeNode other = new FakeNode().answering(200, BINARY, SNAPSHOT)) {
            CommandLineRun run =
                    CommandLineRun.of("snapshot", "save", "-", "--endpoints", node.url() + "," + other.url());

            assertThat(Gzip.unpack(run.output())).as(run.errors()).isEqualTo(SNAPSHOT);
        }
    }

    @Test
    void aPipeNeverGetsASecondTransfer() {
        byte[] half = Arrays.copyOf(SNAPSHOT, SNAPSHOT.length / 2);
        node.answering(200, BINARY, half);
        try (FakeNode other = new FakeNode().answering(200, BINARY, SNAPSHOT)) {
            String[] save = {"snapshot", "save", "-", "--no-compress", "--endpoints", node.url() + "," + other.url()};

            CommandLineRun broken = CommandLineRun.of(save);
            assertThat(broken.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
            assertThat(broken.errors()).contains("discard it", "truncated");
            assertThat(broken.output()).isEqualTo(half);

            node.answeringProblem(503, "{\"detail\":\"no leader is known\"}");
            assertThat(CommandLineRun.of(save).output()).as("after no data").isEqualTo(SNAPSHOT);
        }
    }

    @Test
    void aTerminalGetsNoSnapshot() {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        PrintStream terminal = new TerminalStream(new PrintStream(screen, true, UTF_8));
        Console console = new Console(InputStream.nullInputStream(), terminal, terminal);

        assertThat(CommandLineRun.execute(console, words("snapshot save -"))).isEqualTo(ExitCode.USAGE);
        assertThat(screen.toString(UTF_8)).contains("is a terminal");
        assertThat(CommandLineRun.execute(console, words("snapshot save ~/file")))
                .isEqualTo(ExitCode.OK);
    }

    @Test
    void readersTakeStandardInput() throws IOException {
        assertThat(succeeds(SNAPSHOT, "snapshot status -").text())
                .isEqualTo(succeeds("snapshot status ~/snapshot").text());
        assertThat(succeeds(SNAPSHOT, "snapshot get - key-0").output()).hasSizeGreaterThanOrEqualTo(1 << 20);
        succeeds(SNAPSHOT, "snapshot restore - --data-dir ~/data --name n --peer h:1 --http h:2 --grpc h:3");
        assertThat(directory.resolve("data")).isNotEmptyDirectory();

        byte[] etcd =
                succeeds(SNAPSHOT, "snapshot export - --format etcd --to -").output();
        assertThat(succeeds(etcd, "snapshot status -").text()).contains("etcd");
    }

    @Test
    void theKeysCanComeFromAPipeWhileTheSnapshotGoesToOne() throws IOException {
        byte[] keys = succeeds("snapshot keygen -").output();
        Files.write(directory.resolve("keys"), keys);

        byte[] encrypted = succeeds(keys, "snapshot save - --encryption-key-file - --result-file ~/result")
                .output();

        assertThat(directory.resolve("result")).content().contains("\"encrypted\":true");
        succeeds(encrypted, "snapshot status - --encryption-key-file ~/keys");
    }

    @Test
    void aResultFileCanBeStandardOutputAndAFileCanBeNamedLikeIt() {
        assertThat(succeeds("snapshot save ~/- --result-file -").text()).contains("\"sha256\"");
        assertThat(Gzip.unpack(directory.resolve("-"))).isEqualTo(SNAPSHOT);
    }

    @Test
    void deleteRemovesNoPipeAndNoLink() throws Exception {
        Path pipe = pipe();
        Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of("snapshot"));

        assertThat(run("snapshot delete ~/pipe").errors()).contains("a pipe");
        assertThat(run("snapshot delete -").errors()).contains("a pipe");
        assertThat(run("snapshot delete ~/link").errors()).contains("a symbolic link");

        assertThat(List.of(pipe, link)).allMatch(Files::exists);
    }

    @Test
    void aLinkAtTheNameOfTheIncompleteFileIsNotFollowed() throws IOException {
        Path other = Files.writeString(directory.resolve("other"), "precious");
        Files.createSymbolicLink(directory.resolve("new.part"), other);

        assertThat(run("snapshot save ~/new").errors()).contains("new.part is not a regular file");
        assertThat(other).hasContent("precious");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            snapshot save gs://b/k --parents                       | s3://BUCKET/KEY
            snapshot save S3://b/k                                 | s3://BUCKET/KEY
            snapshot status file://~/snapshot                      | s3://BUCKET/KEY
            snapshot export ~/snapshot --format etcd --to az://b/k | s3://BUCKET/KEY
            archive run git+ssh://host/path                        | s3://BUCKET/PREFIX
            export s3://b/k                                        | expected a file
            snapshot save ~/missing/                               | name a file in it
            export ~/missing/                                      | name a file in it
            snapshot keygen s3://b/k                               | expected a file
            snapshot save ~/new --result-file gs://b/k             | expected a file
            snapshot status ~/snapshot --work-dir gs://b/k         | expected a local path
            follow complete --end-quorum -                         | expected a local path
            revert --resume -                                      | expected a local path
            archive run -                                          | an archive has many files
            snapshot keygen - --rotate                             | needs a regular file
            snapshot save - --verify                               | cannot read standard output again
            snapshot save - --result-file -                        | only one argument can write
            snapshot status - --encryption-key-file -              | only one argument can read
            diff --snapshot - --token-file -                       | only one argument can read
            """)
    void refusesBeforeItBegins(String line, String reason) {
        CommandLineRun run = run(line);

        assertThat(run.errors()).contains(reason);
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.output()).isEmpty();
        assertThat(node.requests()).isEmpty();
    }
}
