package dev.paxoskv.node.simulation.oracles;

import static dev.paxoskv.node.simulation.Violation.require;

import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.simulation.ReplicaState;
import dev.paxoskv.node.simulation.ReplicaState.CommandOutcome;
import dev.paxoskv.node.simulation.Snapshot;
import dev.paxoskv.node.simulation.clients.Operations;
import dev.paxoskv.node.simulation.clients.WriteResult;
import dev.paxoskv.node.statemachine.command.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Checks that all members apply the same entries without gaps, and have the same state after each slot. Each write
 * takes effect at most once, with the result of the {@link ReferenceStore}, and never if its client was told that it
 * failed.
 */
public final class ApplyOracle {
    private static final int WHOLE_STATE_EVERY = 64;

    private final Operations operations;
    private final ReferenceStore reference = new ReferenceStore();
    private final List<Entry> entries = new ArrayList<>();
    private final List<Long> hashes = new ArrayList<>();
    private final TreeSet<Long> failed = new TreeSet<>();
    private final List<Long> stateHashes = new ArrayList<>();
    private boolean keepsStateHashes;

    ApplyOracle(Operations operations) {
        this.operations = operations;
    }

    public ReferenceStore reference() {
        return reference;
    }

    /** Records the hash of the whole state after each slot, which is slow. Returns the growing list. */
    public List<Long> keepStateHashes() {
        keepsStateHashes = true;
        return stateHashes;
    }

    public List<Entry> entries() {
        return entries;
    }

    /** The last slot that any member has applied. */
    long appliedPrefix() {
        return entries.size();
    }

    /** A member applied a slot. */
    void applied(String member, long slot, Entry entry, List<CommandOutcome> outcomes, ReplicaState state) {
        if (slot % WHOLE_STATE_EVERY == 0) {
            StateInvariants.check(state.view());
        }
        require(
                slot <= entries.size() + 1L,
                "no gap",
                () -> member + " applies slot " + slot + " after " + entries.size());
        if (slot == entries.size() + 1L) {
            checkFirst(member, slot, entry, outcomes, state);
            return;
        }
        int index = (int) slot - 1;
        require(
                entry.equals(entries.get(index)),
                "same entries",
                () -> member + " applies a different entry at slot " + slot);
        require(
                hashes.get(index) == state.hash(),
                "same state",
                () -> member + " has a different state after slot " + slot);
    }

    /** A member installs a snapshot. It must equal the state of all members after that slot. */
    void installed(String member, Snapshot snapshot) {
        int slot = (int) snapshot.slot();
        require(
                slot <= hashes.size() && snapshot.state().hash() == hashes.get(slot - 1),
                "snapshot equals the state",
                () -> member + " installs a snapshot that differs from the state after slot " + slot);
        require(
                snapshot.state().stateHash() == snapshot.hash(),
                "snapshot equals its source",
                () -> member + " installs a snapshot of slot " + slot + " that differs from its source");
        StateInvariants.check(snapshot.state().view());
    }

    private void checkFirst(String member, long slot, Entry entry, List<CommandOutcome> outcomes, ReplicaState state) {
        entries.add(entry);
        hashes.add(state.hash());
        if (keepsStateHashes) {
            stateHashes.add(state.stateHash());
        }
        for (CommandOutcome result : outcomes) {
            if (result.outcome() instanceof Outcome.Applied applied) {
                byte[] payload = Operations.payload(result.command());
                if (Operations.isWrite(payload)) {
                    effect(result.command(), applied);
                } else if (Operations.isOther(payload)) {
                    reference.follow(state.view(), applied.reply().revision());
                }
            }
        }
        require(
                state.revision() == reference.revision(),
                "expected revision",
                () -> member + " is at revision " + state.revision() + " after slot " + slot + " instead of "
                        + reference.revision());
        require(
                state.live().equals(reference.live()),
                "expected state",
                () -> member + " holds " + state.live() + " after slot " + slot + " instead of " + reference.live());
    }

    private void effect(Command command, Outcome.Applied applied) {
        long number = Operations.number(Operations.payload(command));
        require(
                !failed.contains(number),
                "failed write has no effect",
                () -> "write " + number + " takes effect, but its client was told that it never would");
        ReferenceStore.Result before = reference.result(number);
        if (before == null) {
            require(
                    !applied.repeated(),
                    "write takes effect once",
                    () -> "write " + number + " counts as repeated, but was never applied");
            ReferenceStore.Result result = reference.apply(number, operations.write(number));
            matches(number, applied, result);
        } else {
            require(applied.repeated(), "write takes effect once", () -> "write " + number + " takes effect again");
            matches(number, applied, before);
        }
    }

    private static void matches(long number, Outcome.Applied applied, ReferenceStore.Result result) {
        WriteResult seen = WriteResult.of(applied.reply());
        require(
                seen.equals(new WriteResult(result.revision(), result.succeeded())),
                "expected reply",
                () -> "write " + number + " returned " + seen + " instead of " + result);
    }

    /** A client got the result of its write. */
    public void told(long number, WriteResult seen) {
        ReferenceStore.Result result = reference.result(number);
        require(
                result != null,
                "acknowledged write is applied",
                () -> "write " + number + " is acknowledged, but no node applied it");
        require(
                result != null && seen.equals(new WriteResult(result.revision(), result.succeeded())),
                "acknowledged result is correct",
                () -> "write " + number + " is acknowledged as " + seen + ", but was " + result);
    }

    /** A client was told that its write had no effect and never will. */
    public void toldNotDone(long number) {
        require(
                reference.result(number) == null,
                "failed write has no effect",
                () -> "write " + number + " took effect, but its client is told that it never will");
        failed.add(number);
    }
}
