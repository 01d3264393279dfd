package dev.paxoskv.node.simulation.oracles;

import static dev.paxoskv.node.simulation.Violation.require;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.model.Stamp;
import dev.paxoskv.node.paxos.session.SessionEffect;
import dev.paxoskv.node.simulation.Node;
import dev.paxoskv.node.simulation.ReplicaState;
import dev.paxoskv.node.simulation.World;
import dev.paxoskv.node.statemachine.RevisionTimes;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks the times of revisions against the true time, while wall clocks jump by an hour. The state at a time has no write
 * that was proposed later, and lacks none that was applied a second earlier. Only a wrong clock or a value that a later
 * leader recovered makes a time uncertain.
 */
final class TimeOracle {

    private static final long SECOND = 1_000;
    private static final int PROBES = 16;

    private final World world;
    private final Map<Entry, Long> proposed = new HashMap<>();
    private final NavigableMap<Long, Written> byRevision = new TreeMap<>();
    private long slot;
    private long latest;
    private long lastProposed;
    private long lastWritten;
    private boolean hasDoubt;
    private boolean startedWrong;

    /** The true times between which a revision and all earlier ones were made. */
    private record Written(long proposed, long applied) {}

    TimeOracle(World world) {
        this.world = world;
    }

    /** A leader without other members only writes its proposals. */
    void stepped(Node node, List<SessionEffect<Reply>> effects) {
        for (SessionEffect<Reply> effect : effects) {
            if (effect instanceof SessionEffect.Protocol<Reply>(Effect.Persist persist)) {
                for (LogRecord record : persist.records()) {
                    if (record instanceof LogRecord.Accepted(AcceptedEntry accepted)) {
                        proposed(node, accepted.entry());
                    }
                }
            }
        }
    }

    /** A leader proposes an entry, perhaps again. */
    void proposed(Node node, Entry entry) {
        if (stampOf(entry) != null && proposed.putIfAbsent(entry, world.millis()) == null) {
            int level = world.oracles().membership().latest().featureLevel();
            require(
                    level >= FeatureLevel.STAMPS.number(),
                    "feature level",
                    () -> node.name() + " stamps a batch at level " + level);
        }
    }

    private static @Nullable Stamp stampOf(Entry entry) {
        return entry instanceof Entry.Batch batch ? batch.stamp() : null;
    }

    /** A member applied a slot. The others have the same state there. */
    void applied(long appliedSlot, Entry entry, ReplicaState state) {
        if (appliedSlot <= slot) {
            return;
        }
        slot = appliedSlot;
        Stamp stamp = stampOf(entry);
        if (stamp == null) {
            hasDoubt |= entry instanceof Entry.Batch && latest != 0;
            return;
        }
        long truth = proposed.getOrDefault(entry, world.millis());
        startedWrong |= latest == 0 && stamp.millis() < truth - SECOND; // nothing can contradict the first clock
        hasDoubt |= stamp.jumpMillis() != 0 || Math.abs(stamp.millis() - truth) > SECOND || truth < lastProposed;
        lastProposed = Math.max(lastProposed, truth);
        if (!byRevision.containsKey(state.revision())) { // a batch that changes nothing dates no write
            lastWritten = Math.max(lastWritten, truth);
            byRevision.put(state.revision(), new Written(lastWritten, world.millis()));
        }
        RevisionTimes times = state.view().times();
        require(times.latest() >= latest, "time never goes back", () -> times.latest() + " after " + latest);
        latest = times.latest();
        long start = byRevision.firstEntry().getValue().proposed;
        for (int i = 1; i <= PROBES && !startedWrong; i++) {
            check(times, start + (lastProposed - start) * i / PROBES);
        }
    }

    private void check(RevisionTimes times, long millis) {
        RevisionTimes.Lookup lookup = times.at(millis, world.millis());
        if (lookup instanceof RevisionTimes.Found(long revision)) {
            var last = byRevision.floorEntry(revision);
            var next = byRevision.higherEntry(revision);
            require(
                    last == null || last.getValue().proposed < millis + (hasDoubt ? SECOND : 0),
                    "no later write",
                    () -> "the state at " + millis + " has " + last);
            require(
                    next == null || next.getValue().applied > millis - SECOND,
                    "no earlier write is missing",
                    () -> "the state at " + millis + " lacks " + next);
        }
        require(
                hasDoubt || !(lookup instanceof RevisionTimes.Uncertain),
                "right clocks leave no doubt",
                () -> millis + " is " + lookup);
    }
}
