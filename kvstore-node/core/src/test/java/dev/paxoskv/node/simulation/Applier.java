package dev.paxoskv.node.simulation;

import dev.paxoskv.node.paxos.Input;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.session.SessionInput;
import dev.paxoskv.node.paxos.session.SessionInput.CommandResult;
import dev.paxoskv.node.simulation.ReplicaState.CommandOutcome;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.TreeSet;

/** The thread that applies chosen entries: with a delay, and in batches. */
final class Applier {
    private static final int MAX_BATCH = 32;

    private final World world;
    private final Node node;
    private final NodeProcess process;
    private ReplicaState state;
    private final TreeSet<Long> sessions = new TreeSet<>();
    private final Deque<Chosen> queue = new ArrayDeque<>();
    private final Deque<Chosen> afterReplay = new ArrayDeque<>();
    private final List<SessionInput<Reply>> digests = new ArrayList<>();
    private long next;
    private long replayed;
    private long replayUpTo;
    private boolean scheduled;
    private boolean hanging;

    private record Chosen(long slot, Entry entry) {}

    Applier(World world, Node node, NodeProcess process, ReplicaState state) {
        this.world = world;
        this.node = node;
        this.process = process;
        this.state = state;
        replayed = state.appliedSlot();
    }

    ReplicaState state() {
        return state;
    }

    /** Reports the results of this session's commands to the process. */
    void watch(long session) {
        sessions.add(session);
    }

    /** Starts to apply entries: those up to this slot come from the log, later ones from the core. */
    void start(long chosenInLog) {
        next = chosenInLog + 1;
        replayUpTo = chosenInLog;
        replay();
    }

    /** Continues to read entries from the log. Reports a damaged slot to the core, and waits for its repair. */
    void replay() {
        DurableImage image = node.disk().image();
        while (replayed < replayUpTo) {
            List<AcceptedEntry> page = image.page(replayed + 1, Integer.MAX_VALUE, replayUpTo);
            if (page.isEmpty()) {
                long missing = replayed + 1;
                Violation.require(
                        image.isDamaged(missing),
                        "whole log",
                        () -> node.name() + "'s log does not hold slot " + missing + ", which it marks as chosen");
                process.input(new SessionInput.Protocol<>(new Input.Damaged(missing)));
                return;
            }
            page.forEach(entry -> queue.add(new Chosen(entry.slot(), entry.entry())));
            replayed = page.getLast().slot();
        }
        queue.addAll(afterReplay);
        afterReplay.clear();
        schedule();
    }

    /** Replaces the state by that of another member. */
    void installed(ReplicaState other) {
        state = other;
        long slot = other.appliedSlot();
        queue.removeIf(chosen -> chosen.slot() <= slot);
        replayed = Math.max(replayed, slot);
        replay();
    }

    /** The core knows about the snapshot up to this slot, and reports only later slots as chosen. */
    void coreInstalled(long slot) {
        next = Math.max(next, slot + 1);
    }

    void chosen(long slot, Entry entry) {
        Violation.require(
                slot == next, "chosen in order", () -> node.name() + " gets slot " + slot + " instead of " + next);
        next++;
        (replayed < replayUpTo ? afterReplay : queue).add(new Chosen(slot, entry));
        schedule();
    }

    /** Stops to apply entries, or continues. */
    void hang(boolean hang) {
        hanging = hang;
        schedule();
    }

    private void schedule() {
        if (scheduled || hanging || queue.isEmpty()) {
            return;
        }
        scheduled = true;
        int incarnation = node.incarnation();
        world.after(world.conditions().applyDelay(), () -> {
            if (incarnation == node.incarnation()) {
                scheduled = false;
                applySome();
            }
        });
    }

    private void applySome() {
        List<CommandResult<Reply>> results = new ArrayList<>();
        for (int i = 0; i < MAX_BATCH && !queue.isEmpty(); i++) {
            apply(queue.removeFirst(), results);
        }
        schedule();
        process.input(new SessionInput.Applied<>(state.appliedSlot(), results));
        List<SessionInput<Reply>> audits = List.copyOf(digests);
        digests.clear();
        audits.forEach(process::input);
    }

    private void apply(Chosen chosen, List<CommandResult<Reply>> results) {
        if (chosen.slot() <= state.appliedSlot()) {
            return;
        }
        long before = state.appliedSlot();
        Violation.require(
                chosen.slot() == before + 1,
                "no gap",
                () -> node.name() + " would apply slot " + chosen.slot() + " after " + before);
        List<CommandOutcome> outcomes =
                state.apply(chosen.slot(), chosen.entry(), node.tamper().forgetsCommands());
        world.oracles().applied(node, chosen.slot(), chosen.entry(), outcomes, state);
        if (chosen.slot() % world.auditEvery() == 0) {
            digests.add(new SessionInput.Protocol<>(
                    new Input.Digest(chosen.slot(), state.chainHash() + (node.isDiverged() ? 1 : 0))));
        }
        for (CommandOutcome result : outcomes) {
            if (sessions.contains(result.command().session())) {
                results.add(new CommandResult<>(
                        result.command().session(), result.command().sequence(), result.forCore()));
            }
        }
    }
}
