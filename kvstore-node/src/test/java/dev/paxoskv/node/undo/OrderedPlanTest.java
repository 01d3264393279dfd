package dev.paxoskv.node.undo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.tools.undo.PlanFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The order in which a plan file is executed. */
class OrderedPlanTest {
    /** Release 0.4 wrote this plan: it restores a, and deletes b. */
    private static final String OLD_PLAN =
            "000000000000000000000000000000000000000042709aea504b56504c414e310007636c7573746572000000016100000001010000000000000000010000000162ffffffff000000000000000700ffffffff00000000737b3f59";

    /** Release 0.5 wrote this plan with {@code plan(1)}. */
    private static final String STAGED_PLAN =
            "000000000000000000000000000000000000000042709aea504b56504c414e320007636c7573746572000000014e0000000100000000000000002a00000001000000016100000001000000000000000000010000000000000000016700000001000000000000000000010000000001000000016800000001000000000000000000000000000000000000014e00000001000000000000000000010000000100000000017a00000001000000000000000000000000000200ffffffff00000000aaabcaf0";

    @TempDir
    Path directory;

    /** Records each transaction as its keys, and each new stage as its number. */
    private static final class Recorder implements Batches.Store, Batches.Listener {
        final List<String> events = new ArrayList<>();
        String failAt = "";

        @Override
        public void begin(int stage) {
            events.add("#" + stage);
        }

        @Override
        public boolean write(List<Step> steps) {
            String keys =
                    steps.stream().map(step -> new String(step.key(), UTF_8)).collect(Collectors.joining());
            if (keys.equals(failAt)) {
                throw new CancellationException();
            }
            return events.add(keys);
        }

        @Override
        public @Nullable KeyValue read(byte[] key) {
            return null;
        }

        @Override
        public void reverted(int keys) {}

        @Override
        public void left(byte[] key, Batches.Reason reason) {
            throw new AssertionError(reason);
        }
    }

    private static Step step(String key, boolean grows) {
        return new Step(key.getBytes(UTF_8), new byte[1], 0, grows);
    }

    private Path plan(int singles) throws IOException {
        Path file = Files.createTempFile(directory, "revert", ".plan");
        PlanFile.Anchor anchor = new PlanFile.Anchor(new byte[] {'N'}, new byte[1], 42, 1);
        try (PlanFile.Writer plan = new PlanFile.Writer(file, "cluster", anchor)) {
            for (int i = 0; i < singles; i++) {
                plan.add(0, List.of(step("a", true)));
            }
            plan.add(0, List.of(step("g", true), step("h", false)));
            plan.add(1, List.of(step("N", true)));
            plan.add(2, List.of(step("z", false)));
            plan.finish(true);
        }
        return file;
    }

    @Test
    void storesAnAnchorWithoutAStageAsMinusOne() throws IOException {
        Path file = Files.createTempFile(directory, "revert", ".plan");
        PlanFile.Anchor anchor = new PlanFile.Anchor(new byte[] {'N'}, new byte[1], 42, null);
        try (PlanFile.Writer plan = new PlanFile.Writer(file, "cluster", anchor)) {
            plan.finish(true);
        }

        assertThat(HexFormat.of().formatHex(Files.readAllBytes(file)))
                .contains("000000014e" + "0000000100" + "000000000000002a" + "ffffffff");
        try (PlanFile plan = PlanFile.open(file)) {
            PlanFile.Anchor read = Objects.requireNonNull(plan.anchor());
            assertThat(read.stage()).isNull();
            assertThat(read.precedes(0)).isTrue();
            assertThat(read.follows(0)).isFalse();
        }
    }

    private static List<String> execute(Path file, String failAt, boolean rewinds) throws IOException {
        Recorder store = new Recorder();
        store.failAt = failAt;
        try (PlanFile plan = PlanFile.open(file)) {
            if (rewinds) {
                plan.rewindBeforeAnchor();
            }
            plan.execute(store, store);
        }
        return store.events;
    }

    @Test
    void keepsStagesApartAndGroupsTogetherWithRoomForTheAnchor() throws IOException {
        assertThat(execute(plan(253), "", false))
                .containsExactly("#0", "a".repeat(127), "a".repeat(126), "gh", "#1", "N", "#2", "z");
    }

    @Test
    void resumesInItsStageAndRewindsOnlyBeforeTheAnchor() throws IOException {
        Path file = plan(1);
        assertThatThrownBy(() -> execute(file, "N", false)).isInstanceOf(CancellationException.class);
        assertThat(execute(Files.copy(file, directory.resolve("copy")), "", false))
                .containsExactly("#1", "N", "#2", "z");
        assertThatThrownBy(() -> execute(file, "a", true)).isInstanceOf(CancellationException.class);

        assertThatThrownBy(() -> execute(file, "z", true)).isInstanceOf(CancellationException.class);
        assertThat(execute(file, "", true)).containsExactly("#2", "z");
    }

    @Test
    void executesAReleasedPlanWithStagesInItsOrder() throws IOException {
        Path file = Files.write(directory.resolve("staged.plan"), HexFormat.of().parseHex(STAGED_PLAN));

        assertThat(execute(file, "", false)).containsExactly("#0", "a", "gh", "#1", "N", "#2", "z");
    }

    @Test
    void executesAPlanOfAnEarlierReleaseWithItsDeletionsFirst() throws IOException {
        Path file = Files.write(directory.resolve("old.plan"), HexFormat.of().parseHex(OLD_PLAN));

        assertThat(execute(file, "", false)).containsExactly("ba");
    }
}
