package dev.paxoskv.node.undo;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.OperationValidator;
import dev.paxoskv.node.statemachine.command.Outcome;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import dev.paxoskv.node.tools.undo.PlanFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reverts the real state machine, and compares it with a map. */
class RevertModelTest {
    private static final int KEYS = 400;

    @TempDir
    Path directory;

    /** A store that loses requests and answers. */
    private static final class Cluster implements Batches.Store, Batches.Listener {
        final StateMachine machine = new StateMachine(new MemoryStateStore(), Limits.DEFAULT);
        final Random random;
        final List<Batches.Reason> left = new ArrayList<>();
        long slot;

        Cluster(long seed) {
            random = new Random(seed);
            machine.featureLevel(FeatureLevel.QUOTA.number());
            machine.apply(1, 0, 0, new Operation.OpenSession(1, 1));
        }

        Reply apply(Operation operation) {
            slot++;
            Reply reply = ((Outcome.Applied) machine.apply(1, slot, slot, operation)).reply();
            machine.finishSlot(slot);
            assertThat(reply).isNotInstanceOf(Reply.Failure.class);
            return reply;
        }

        void put(String key, String value) {
            apply(Operation.Put.of(key.getBytes(ISO_8859_1), value.getBytes(ISO_8859_1)));
        }

        String someKey() {
            int number = random.nextInt(KEYS);
            return "k" + (char) (number % 256) + (number < 256 ? "" : "\0");
        }

        void change(int times) {
            for (int i = 0; i < times; i++) {
                if (random.nextInt(3) == 0) {
                    apply(Operation.DeleteRange.of(someKey().getBytes(ISO_8859_1)));
                } else {
                    put(someKey(), "v".repeat(random.nextInt(4)));
                }
            }
        }

        List<KeyValue> at(long revision) {
            Operation.Range all = Operation.Range.of(new byte[1], new byte[1]).withRevision(revision);
            return ((Reply.RangeReply) machine.view().range(all)).kvs();
        }

        Map<String, String> contents() {
            Map<String, String> contents = new TreeMap<>();
            at(0).forEach(kv -> contents.put(new String(kv.key(), ISO_8859_1), new String(kv.value(), ISO_8859_1)));
            return contents;
        }

        Path plan(Path directory, long revision) throws IOException {
            Path file = Files.createTempFile(directory, "revert", ".plan");
            List<Difference> differences = new ArrayList<>();
            Difference.between(at(revision).iterator(), at(0).iterator(), differences::add);
            try (PlanFile.Writer plan = new PlanFile.Writer(file, "cluster")) {
                for (Difference difference : differences) {
                    plan.add(difference.undo());
                }
                plan.finish(true);
            }
            return file;
        }

        PlanFile.Progress resumeUntilDone(Path file) throws IOException {
            while (true) {
                try (PlanFile plan = PlanFile.open(file)) {
                    plan.execute(this, this);
                    assertThat(plan.progress().done()).isEqualTo(plan.steps());
                    return plan.progress();
                } catch (CancellationException _) {
                    // resumed by the next round
                }
            }
        }

        /** Repeats a part after a failure, as a client does. Returns the sum of the parts. */
        PagedRevert.Result inParts(PagedRevert first, int limit) {
            int reverted = 0;
            int skipped = 0;
            List<PagedRevert.Left> alone = new ArrayList<>();
            for (PagedRevert rest = first; rest != null; ) {
                try {
                    PagedRevert.Result part = rest.next(this::unreliableHistory, limit, this);
                    reverted += part.reverted();
                    skipped += part.skipped();
                    alone.addAll(part.left());
                    rest = part.rest();
                } catch (CancellationException _) {
                    // repeated by the next round
                }
            }
            return new PagedRevert.Result(reverted, skipped, alone, null);
        }

        History unreliableHistory() {
            mayBreak();
            return history();
        }

        History history() {
            ReadView view = machine.view();
            return History.of(view);
        }

        @Override
        public boolean write(List<Step> steps) {
            if (OperationValidator.check(Step.transaction(steps), Limits.DEFAULT) == ErrorCode.REQUEST_TOO_LARGE) {
                throw new Batches.TooLargeException();
            }
            mayBreak();
            Reply reply = apply(Step.transaction(steps));
            mayBreak();
            return ((Reply.TxnReply) reply).succeeded();
        }

        private void mayBreak() {
            if (random.nextInt(40) == 0) {
                throw new CancellationException();
            }
        }

        @Override
        public @Nullable KeyValue read(byte[] key) {
            return machine.view().get(key);
        }

        @Override
        public void left(byte[] key, Batches.Reason reason) {
            left.add(reason);
        }

        @Override
        public void reverted(int keys) {
            assertThat(keys).isPositive();
        }
    }

    @Test
    void agreesWithAMapDespiteLaterWritesCompactionAndInterruptions() throws IOException {
        for (int seed = 0; seed < 25; seed++) {
            Cluster cluster = new Cluster(seed);
            cluster.change(cluster.random.nextInt(600));
            Map<String, String> past = cluster.contents();
            long revision = cluster.machine.view().revision();
            cluster.change(1 + cluster.random.nextInt(900));
            Map<String, String> planned = cluster.contents();
            Path plan = cluster.plan(directory, revision);

            Map<String, String> expected = new TreeMap<>(past);
            long conflicts = 0;
            for (int i = 0; i < seed % 8; i++) {
                String key = cluster.someKey();
                boolean first = !"later".equals(expected.put(key, "later"));
                conflicts += first && !Objects.equals(past.get(key), planned.get(key)) ? 1 : 0;
                cluster.put(key, "later");
            }
            cluster.apply(new Operation.Compact(cluster.machine.view().revision()));

            assertThat(cluster.resumeUntilDone(plan).left()).as("seed %d", seed).isEqualTo(conflicts);
            assertThat(cluster.contents()).as("seed %d", seed).isEqualTo(expected);
        }
    }

    @Test
    void partsAgreeWithAMapAndCountEachKeyOnce() {
        for (int seed = 0; seed < 40; seed++) {
            Cluster cluster = new Cluster(seed);
            cluster.change(cluster.random.nextInt(600));
            Map<String, String> past = cluster.contents();
            long older = cluster.machine.view().revision();
            cluster.change(cluster.random.nextInt(900));
            Map<String, String> expected = new TreeMap<>(past);
            Set<String> leased = new HashSet<>();
            cluster.apply(new Operation.GrantLease(7, 600));
            for (int i = 0; i < seed % 30; i++) {
                String key = cluster.someKey();
                cluster.apply(new Operation.Put(key.getBytes(ISO_8859_1), new byte[0], 7, false, false, false));
                leased.add(key);
                expected.put(key, "");
            }
            Map<String, String> planned = cluster.contents();
            Comparison plan =
                    Comparison.of(older, cluster.machine.view().revision(), Selection.below(new byte[] {'k'}));
            Set<String> steps = new HashSet<>(past.keySet());
            steps.addAll(planned.keySet());
            steps.removeIf(key -> leased.contains(key) || Objects.equals(past.get(key), planned.get(key)));
            Set<String> conflicts = new HashSet<>();
            for (int i = 0; i < seed % 8; i++) {
                String key = cluster.someKey();
                cluster.put(key, "later");
                expected.put(key, "later");
                conflicts.add(key);
            }
            conflicts.retainAll(steps);

            PagedRevert.Result all = cluster.inParts(PagedRevert.of(plan, false), 1 + seed * seed);

            assertThat(cluster.contents()).as("seed %d", seed).isEqualTo(expected);
            assertThat(all.left().stream().map(each -> new String(each.key(), ISO_8859_1)))
                    .containsExactlyInAnyOrderElementsOf(conflicts);
            assertThat(all.reverted()).as("seed %d", seed).isEqualTo(steps.size() - conflicts.size());
            assertThat(all.skipped()).as("seed %d", seed).isEqualTo(leased.size());
        }
    }

    @Test
    void pagesOfAnySizeHaveTheDifferencesOfTheWholeStates() {
        for (int seed = 0; seed < 25; seed++) {
            Cluster cluster = new Cluster(seed);
            cluster.change(cluster.random.nextInt(300));
            long older = cluster.machine.view().revision();
            cluster.change(cluster.random.nextInt(300));
            long newer = cluster.machine.view().revision();
            List<Difference> expected = new ArrayList<>();
            Difference.between(cluster.at(older).iterator(), cluster.at(newer).iterator(), expected::add);

            List<Difference> paged = new ArrayList<>();
            Comparison rest =
                    Comparison.of(older, newer, Selection.below(seed % 2 == 0 ? new byte[0] : new byte[] {'k'}));
            while (rest != null) {
                cluster.change(3);
                Comparison.Page page = rest.page(cluster.history(), 1 + seed);
                page.differences().forEach(found -> paged.add(found.madeBy(Origin.UNKNOWN)));
                rest = page.rest();
            }

            assertThat(paged).as("seed %d", seed).isEqualTo(expected);
        }
    }

    @Test
    void freesAQuotaBeforeItUsesIt() throws IOException {
        Cluster cluster = new Cluster(1);
        cluster.apply(new Operation.SetQuota(new byte[0], 1, 0));
        cluster.put("a", "old");
        long revision = cluster.machine.view().revision();
        cluster.apply(Operation.DeleteRange.of(new byte[] {'a'}));
        cluster.put("z", "new");

        cluster.resumeUntilDone(cluster.plan(directory, revision));

        assertThat(cluster.contents()).isEqualTo(Map.of("a", "old"));
    }

    @Test
    void splitsLargeValuesAndReportsOneThatLeavesNoRoomForItsCondition() throws IOException {
        Cluster cluster = new Cluster(1);
        cluster.put("a", "x".repeat(1 << 20));
        cluster.put("b", "x".repeat(Limits.DEFAULT.maxRequestBytes() - 1));
        cluster.put("c", "x".repeat(Limits.DEFAULT.maxRequestBytes() - 2));
        long revision = cluster.machine.view().revision();
        cluster.apply(new Operation.DeleteRange(new byte[1], new byte[1], false));

        cluster.resumeUntilDone(cluster.plan(directory, revision));

        assertThat(cluster.contents().keySet()).containsExactly("a", "c");
        assertThat(cluster.left).containsExactly(Batches.Reason.TOO_LARGE);
    }

    @Test
    void rejectsEveryTruncatedOrChangedPlan() throws IOException {
        Cluster cluster = new Cluster(1);
        cluster.put("a", "new");
        Path file = cluster.plan(directory, 1);
        byte[] whole = Files.readAllBytes(file);
        for (int i = 0; i < whole.length; i++) {
            byte[] changed = whole.clone();
            changed[i] ^= 1;
            for (byte[] damaged : List.of(changed, Arrays.copyOf(whole, i))) {
                Files.write(file, damaged);
                assertThatThrownBy(() -> PlanFile.open(file).close()).isInstanceOf(IOException.class);
            }
        }
    }

    @Test
    void undoOfARevisionKeepsEveryLaterChange() {
        for (int seed = 0; seed < 40; seed++) {
            Cluster cluster = new Cluster(seed);
            cluster.change(300);
            Map<String, String> past = cluster.contents();
            long older = cluster.machine.view().revision();
            Set<String> mistaken = new HashSet<>();
            List<Operation.TxnOperation> mistake = new ArrayList<>();
            while (mistake.size() < 100) {
                String key = cluster.someKey();
                if (mistaken.add(key)) {
                    byte[] bytes = key.getBytes(ISO_8859_1);
                    mistake.add(
                            cluster.random.nextBoolean()
                                    ? Operation.DeleteRange.of(bytes)
                                    : Operation.Put.of(bytes, bytes));
                }
            }
            cluster.apply(new Operation.Txn(List.of(), mistake, List.of()));
            for (int i = 0; i < 5 * seed; i++) {
                String key = cluster.someKey();
                mistaken.remove(key);
                cluster.put(key, "later");
                if (i % 2 == 0) {
                    cluster.apply(Operation.DeleteRange.of(key.getBytes(ISO_8859_1)));
                }
            }
            cluster.apply(new Operation.Compact(older));
            boolean onlyDeleted = seed % 3 == 0;
            Map<String, String> expected = cluster.contents();
            mistaken.forEach(
                    key -> expected.compute(key, (_, now) -> onlyDeleted && now != null ? now : past.get(key)));

            Comparison plan = Comparison.of(
                    older,
                    cluster.machine.view().revision(),
                    new Selection(new byte[0], false, onlyDeleted, older + 1, null));
            cluster.inParts(PagedRevert.of(plan, false), 1 + seed * seed);

            assertThat(cluster.contents()).as("seed %d", seed).isEqualTo(expected);
        }
    }

    @Test
    void everyModeAgreesWithTheModelInOneRevision() {
        for (int seed = 0; seed < 1200; seed++) {
            Mistakes model = new Mistakes(seed);
            Cluster cluster = new Cluster(seed);
            model.operations().forEach(cluster::apply);
            cluster.apply(new Operation.Compact(model.plan().older() - cluster.random.nextInt(3)));

            cluster.inParts(PagedRevert.of(model.plan(), model.includeLeased()), 1 + seed % 11);

            assertThat(cluster.contents()).as("seed %d", seed).isEqualTo(model.expected());
            assertThat(cluster.machine.view().revision()).as("seed %d", seed).isEqualTo(model.expectedRevision());
        }
    }

    @Test
    void aKeyThatChangesAfterThePlanDoesNotDivideTheOthers() throws IOException {
        for (boolean paged : new boolean[] {false, true}) {
            Cluster cluster = new Cluster(1);
            cluster.put("a", "old");
            List.of("a", "b", "c", "d", "e").forEach(key -> cluster.put(key, ""));
            Path file = cluster.plan(directory, 2);
            cluster.put("c", "later");

            if (paged) {
                cluster.inParts(PagedRevert.of(Comparison.of(2, 7, Selection.below(new byte[0])), false), 2);
            } else {
                cluster.resumeUntilDone(file);
            }

            assertThat(cluster.contents()).isEqualTo(Map.of("a", "old", "c", "later"));
            assertThat(cluster.machine.view().revision()).isEqualTo(9);
        }
    }
}
