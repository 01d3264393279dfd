package dev.paxoskv.node.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The packaged program of a release. It is kept in Maven's local repository, which outlives {@code clean}.
 *
 * @param commit the commit of the release in this repository
 */
public record PreviousBuild(String commit) {
    /** Release 0.2.0, which cannot run beside this version. */
    static final PreviousBuild UNSUPPORTED = new PreviousBuild("04b18252ec0df40f4624c27668b8d6da83d0203a");

    public static final PreviousBuild LATEST = new PreviousBuild("2d8d786d0b67b92036e015ade096ace7c7bc2889");

    private static final long MINUTES = 30;
    private static final Path LOG = PackagedProgram.ROOT.resolve("kvstore-node/target/previous-build.log");

    /** Maven sets the property. */
    private static final Path BUILDS = Path.of(System.getProperty("localRepository", "target"))
            .resolve("dev/paxoskv/previous-build")
            .toAbsolutePath();

    /** The launcher of this build. Empty if the commit is missing, as in a source archive or a shallow clone. */
    public Optional<Path> launcher() throws IOException, InterruptedException {
        Path build = BUILDS.resolve(commit);
        if (!Files.exists(build)) {
            if (!hasCommit()) {
                return Optional.empty();
            }
            Path unfinished = Files.createTempDirectory(Files.createDirectories(BUILDS), "unfinished");
            try {
                create(unfinished);
                Files.move(unfinished, build);
            } finally {
                run(BUILDS, "rm", "-rf", unfinished.toString());
            }
        }
        return Optional.of(build.resolve("deploy").resolve("local").resolve("paxoskv"));
    }

    /** Whether this file starts a release. */
    static boolean isLauncher(Path file) {
        return file.startsWith(BUILDS);
    }

    private void create(Path build) throws IOException, InterruptedException {
        Path archive = build.resolve("source.tar");
        run(PackagedProgram.ROOT, "git", "archive", "--format=tar", "--output=" + archive, commit);
        run(build, "tar", "-xf", archive.toString());
        run(build, "./mvnw", "-B", "-ntp", "-Dquick", "-Dmaven.test.skip=true", "package", "-pl", "kvstore-node");
        Files.delete(archive);
    }

    private boolean hasCommit() throws InterruptedException {
        try {
            return execute(PackagedProgram.ROOT, List.of("git", "cat-file", "-e", commit + "^{commit}")) == 0;
        } catch (IOException noGit) {
            return false;
        }
    }

    private static void run(Path directory, String... command) throws IOException, InterruptedException {
        if (execute(directory, List.of(command)) != 0) {
            throw new IOException(
                    String.join(" ", command) + " failed in " + directory + ":\n" + Files.readString(LOG));
        }
    }

    private static int execute(Path directory, List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        // Maven ends before the second compiler pays off
        builder.environment().merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (own, more) -> own + " " + more);
        Process process =
                builder.redirectErrorStream(true).redirectOutput(LOG.toFile()).start();
        try {
            if (!process.waitFor(MINUTES, TimeUnit.MINUTES)) {
                throw new IOException(command + " was stopped after " + MINUTES + " minutes");
            }
            return process.exitValue();
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
