package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.statemachine.store.StateView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks a reopened directory against the steps of the {@link Workload} that were acknowledged. */
final class Oracle {
    private final SortedMap<Long, AcceptedEntry> log = new TreeMap<>();
    private final Set<Long> learned = new HashSet<>();
    private Ballot promised = Ballot.ZERO;
    private long chosenUpTo;

    /**
     * The changes that the storage acknowledged as durable.
     *
     * @param steps the number of workload steps; the next step may exist too, but only completely
     * @param applied the applied slot of the last checkpoint or the last installed state
     * @param truncated the truncation point of that checkpoint
     * @param skipped the steps that were never appended because an installed state replaced them
     */
    record Acknowledged(int steps, long applied, long truncated, Set<Integer> skipped) {

        /** Acknowledgments for a writer that neither truncated the log nor installed a state. */
        static Acknowledged of(int steps, long applied) {
            return new Acknowledged(steps, applied, 0, Set.of());
        }
    }

    private Oracle(int steps, Set<Integer> skipped) {
        for (int step = 1; step <= steps; step++) {
            for (LogRecord change : Workload.batch(step)) {
                if (skipped.contains(step)) {
                    putInstalled(change);
                } else {
                    put(change);
                }
            }
        }
    }

    private void put(LogRecord change) {
        switch (change) {
            case LogRecord.Promised(Ballot ballot) -> promised = Ballot.max(promised, ballot);
            case LogRecord.Accepted(AcceptedEntry entry) -> log.put(entry.slot(), entry);
            case LogRecord.Learned(AcceptedEntry entry) -> {
                log.put(entry.slot(), entry);
                learned.add(entry.slot());
                chosenUpTo = entry.slot() == chosenUpTo + 1 ? entry.slot() : chosenUpTo;
            }
            case LogRecord.ChosenUpTo(long slot) -> chosenUpTo = Math.max(chosenUpTo, slot);
        }
    }

    /** Adds an entry of a skipped step. The directory knows only its effect, from an installed state. */
    private void putInstalled(LogRecord change) {
        if (change instanceof LogRecord.Accepted(AcceptedEntry entry)) {
            log.put(entry.slot(), entry);
        } else if (change instanceof LogRecord.Learned(AcceptedEntry entry)) {
            log.put(entry.slot(), entry);
        }
    }

    /** The configuration commands of the workload up to a slot. */
    static SortedMap<Long, Configuration> configurations(long upToSlot) {
        int step = 1;
        while (Workload.firstSlot(step) <= upToSlot) {
            step++;
        }
        return new Oracle(step, Set.of()).configurationsUpTo(upToSlot);
    }

    /** Returns the number of workload steps up to the last slot of the directory. */
    static int stepsIn(NodeStorage storage) {
        int step = 0;
        while (Workload.firstSlot(step + 2) - 1 <= storage.log().lastSlot()) {
            step++;
        }
        return step;
    }

    /** Runs {@link #violations(NodeStorage, Acknowledged)} for a writer that never truncated or installed. */
    static List<String> violations(NodeStorage storage, int acknowledged, long checkpointed) {
        return violations(storage, Acknowledged.of(acknowledged, checkpointed));
    }

    static List<String> violations(NodeStorage storage, Acknowledged acknowledged) {
        return violations(storage, acknowledged, WritePattern.SPREAD);
    }

    /**
     * Checks all data that can be read. In a compacted state, that is the data from the compacted revision on.
     *
     * @return descriptions of all violations; empty if there are none
     */
    static List<String> violations(NodeStorage storage, Acknowledged acknowledged, WritePattern pattern) {
        List<String> violations = new ArrayList<>();
        int steps = stepsIn(storage);
        long truncated = storage.log().firstSlot() - 1;
        boolean installing = Workload.firstSlot(steps + 1) - 1 == truncated;
        if (steps < acknowledged.steps() || (steps > acknowledged.steps() + 1 && !installing)) {
            violations.add("holds " + steps + " steps, but " + acknowledged.steps() + " were acknowledged");
        }
        long applied = Workload.applied(storage.state());
        if (applied < acknowledged.applied()) {
            violations.add("the state fell back to slot " + applied + " from " + acknowledged.applied());
        }
        if (truncated < acknowledged.truncated()) {
            violations.add("the log begins at " + truncated + " again instead of " + acknowledged.truncated());
        }
        if (truncated > applied) {
            violations.add("the log begins above " + truncated + ", but the state has applied only " + applied);
        }
        new Oracle(steps, acknowledged.skipped()).compare(storage, truncated, violations);
        StateView expected = States.after(applied, pattern);
        long compacted = Workload.compacted(storage.state());
        violations.addAll(
                compacted == 0
                        ? States.differences(expected, storage.state())
                        : States.differencesFrom(compacted, expected, storage.state()));
        return violations;
    }

    private void compare(NodeStorage storage, long truncated, List<String> violations) {
        Recovered recovered = storage.recovered();
        if (!recovered.promised().equals(promised)) {
            violations.add("promised " + recovered.promised() + " instead of " + promised);
        }
        if (recovered.truncatedUpTo() != truncated || !recovered.faulty().isEmpty()) {
            violations.add("recovered " + recovered.truncatedUpTo() + " and " + recovered.faulty());
        }
        if (!isValidPrefix(recovered.chosenUpTo(), truncated)) {
            violations.add("chosen up to " + recovered.chosenUpTo() + " instead of " + chosenUpTo);
        }
        compareLog(storage, truncated, violations);
        if (!recovered
                .accepted()
                .equals(new ArrayList<>(log.tailMap(recovered.chosenUpTo() + 1).values()))) {
            violations.add("the accepted entries above the chosen prefix differ");
        }
        if (!recovered.configurations().equals(configurationsUpTo(recovered.chosenUpTo()))) {
            violations.add("the configuration commands differ");
        }
    }

    /**
     * Checks the chosen prefix against the records. Truncated slots are chosen too, so learned entries after them may extend
     * the prefix.
     */
    private boolean isValidPrefix(long actual, long truncated) {
        long proven = Math.max(chosenUpTo, truncated);
        for (long slot = proven + 1; slot <= actual; slot++) {
            if (!learned.contains(slot)) {
                return false;
            }
        }
        return actual >= proven && (truncated > 0 || actual == proven);
    }

    private void compareLog(NodeStorage storage, long truncated, List<String> violations) {
        List<AcceptedEntry> all = new ArrayList<>();
        while (truncated + all.size() < storage.log().lastSlot()) {
            long next = truncated + all.size() + 1;
            List<AcceptedEntry> page = storage.log().read(next, 10_000, Long.MAX_VALUE);
            if (page.isEmpty()) {
                violations.add("slot " + next + " is missing");
                return;
            }
            all.addAll(page);
        }
        SortedMap<Long, AcceptedEntry> expected = log.tailMap(truncated + 1);
        if (!all.equals(new ArrayList<>(expected.values()))) {
            violations.add("the log differs: " + all.size() + " slots instead of " + expected.size());
        }
    }

    private SortedMap<Long, Configuration> configurationsUpTo(long last) {
        SortedMap<Long, Configuration> configurations = new TreeMap<>();
        for (Map.Entry<Long, AcceptedEntry> slot : log.headMap(last + 1).entrySet()) {
            if (slot.getValue().entry() instanceof Entry.Reconfiguration(Configuration configuration)) {
                configurations.put(slot.getKey(), configuration);
            }
        }
        return configurations;
    }
}
