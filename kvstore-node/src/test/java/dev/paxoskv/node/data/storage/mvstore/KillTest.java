package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.simulation.Seeds;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills a writing process with SIGKILL at random times, repeatedly on the same directory. The process also truncates the log
 * and installs states. In the full tier, what it writes differs from day to day. For more kills:
 * {@code -Dpaxoskv.storage.kills=500 -Dpaxoskv.storage.seed=1000}.
 */
class KillTest {
    private static final int KILLS = Integer.getInteger("paxoskv.storage.kills", 54);
    private static final long SEED = Long.getLong("paxoskv.storage.seed", Seeds.firstNew());
    private static final int KILLS_PER_DIRECTORY = 9;
    private static final int MAX_LINES_BEFORE_KILL = 150;

    private final Random random = new Random(SEED);
    private int acknowledged;
    private long checkpointed;
    private long truncated;
    private int installations;

    @Test
    @Tag("full")
    void keepsAcknowledgedData(@TempDir Path directory) throws IOException, InterruptedException {
        for (int kill = 0; kill < KILLS; kill++) {
            if (kill % KILLS_PER_DIRECTORY == 0) {
                acknowledged = 0;
                checkpointed = 0;
                truncated = 0;
            }
            Path data = directory.resolve("data-" + kill / KILLS_PER_DIRECTORY);
            writeUntilKilled(data);
            try (NodeStorage storage = new MvStoreEngine().open(data, options())) {
                assertThat(Oracle.violations(
                                storage, new Oracle.Acknowledged(acknowledged, checkpointed, truncated, Set.of())))
                        .as("seed %d, kill %d", SEED, kill)
                        .isEmpty();
                acknowledged = Oracle.stepsIn(storage);
                truncated = storage.log().firstSlot() - 1;
            }
        }
        assertThat(truncated).as("the truncation point of the last directory").isPositive();
        assertThat(installations).as("installations that were acknowledged").isPositive();
    }

    @Test
    void rejectsSecondProcess(@TempDir Path directory) throws IOException, InterruptedException {
        Process writer = start(directory);
        try {
            assertThat(writer.inputReader().readLine()).isNotNull();
            String rejection = rejection(() -> new MvStoreEngine().open(directory, options()));
            String offlineRejection = rejection(() -> new MvStoreEngine().openOffline(directory));

            assertThat(List.of(rejection, offlineRejection))
                    .allSatisfy(text -> assertThat(text).contains(directory.toString(), "in use by another process"));
        } finally {
            writer.destroyForcibly().waitFor();
        }
        new MvStoreEngine().open(directory, options()).close();
    }

    /** On POSIX a process loses its lock when it closes any other channel on the same file. */
    @Test
    void rejectsSecondOpenInTheSameProcessAndKeepsTheLock(@TempDir Path directory)
            throws IOException, InterruptedException {
        try (NodeStorage storage = new MvStoreEngine().open(directory, options())) {
            assertThat(rejection(() -> new MvStoreEngine().open(directory, options())))
                    .contains("in use by another process");
            assertThat(rejection(() -> new MvStoreEngine().openOffline(directory)))
                    .contains("in use by another process");

            Process other = start(directory);
            assertThat(other.inputReader().readLine())
                    .as("output of the other process")
                    .isNull();
            assertThat(other.waitFor()).isEqualTo(1);
            assertThat(storage.log().lastSlot()).isZero();
        }
    }

    /** A new member examines each entry of a shared directory, and the lock file is one of them. */
    @Test
    void keepsTheLockOfANewSharedDirectory(@TempDir Path directory) throws IOException, InterruptedException {
        try (NodeStorage _ = new MvStoreEngine().open(directory, options().withSharedDirectory(true))) {
            Process other = start(directory);
            try {
                assertThat(other.inputReader().readLine())
                        .as("output of the other process")
                        .isNull();
                assertThat(other.waitFor()).isEqualTo(1);
            } finally {
                other.destroyForcibly().waitFor();
            }
        }
    }

    private static String rejection(Runnable opening) {
        try {
            opening.run();
            return "opened successfully";
        } catch (StorageException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private void writeUntilKilled(Path data) throws IOException, InterruptedException {
        Process writer = start(data);
        int lines = 1 + random.nextInt(MAX_LINES_BEFORE_KILL);
        try (BufferedReader output = writer.inputReader()) {
            for (int i = 0; i < lines; i++) {
                note(output.readLine());
            }
            // Process.destroyForcibly() would close the output, and unread lines would be lost.
            writer.toHandle().destroyForcibly();
            String line;
            while ((line = output.readLine()) != null) {
                note(line);
            }
        }
        int exitCode = writer.waitFor();
        assertThat(exitCode).as("exit code after SIGKILL").isEqualTo(128 + 9);
    }

    /** Records an acknowledgment. A line that the kill cut off does not count. */
    private void note(String line) {
        assertThat(line).as("the writer exited by itself").isNotNull();
        if (line.startsWith("S ")) {
            acknowledged = Math.max(acknowledged, Integer.parseInt(line.substring(2)));
        } else if (line.startsWith("C ")) {
            checkpointed = Math.max(checkpointed, Long.parseLong(line.substring(2)));
        } else if (line.startsWith("I ")) {
            installations++;
            checkpointed = Math.max(checkpointed, Long.parseLong(line.substring(2)));
            truncated = Math.max(truncated, checkpointed);
        }
    }

    private Process start(Path data) throws IOException {
        return new ProcessBuilder(ChildJvm.command(
                        List.of("-Xmx128m"), KilledWriter.class, data.toString(), Long.toString(random.nextLong())))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private static StorageOptions options() {
        return new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, StorageListener.NONE);
    }
}
