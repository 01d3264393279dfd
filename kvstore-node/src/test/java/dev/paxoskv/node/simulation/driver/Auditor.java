package dev.paxoskv.node.simulation.driver;

import static dev.paxoskv.node.simulation.Violation.require;

import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.server.replica.Replica;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.simulation.Violation;
import dev.paxoskv.node.simulation.clients.Operations;
import dev.paxoskv.node.simulation.driver.Lifetimes.Grant;
import dev.paxoskv.node.simulation.oracles.StateInvariants;
import dev.paxoskv.node.statemachine.Lease;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads whole states of nodes, and checks them against the {@link Lifetimes} and against each other. */
final class Auditor {
    private static final Range ALL_KEYS = Range.of(new byte[] {0}, new byte[] {0});

    private final Scheduler scheduler;
    private final Caller caller;
    private final Churn churn;
    private final Lifetimes lifetimes;
    private final SeededRandom dice;
    private final Map<Long, Map<String, KeyValue>> byRevision = new HashMap<>();
    private long audits;

    /** A lease with the names of its keys. */
    record Leased(long ttl, List<String> keys) {}

    /** What all members must agree on at the end. */
    record State(
            long revision,
            long compacted,
            Map<String, KeyValue> keys,
            Map<Long, Leased> leases,
            Configuration configuration) {}

    /** The state of a member, and the number of its stored versions that are not current. */
    private record Stored(State state, long oldVersions) {}

    Auditor(Scheduler scheduler, Caller caller, Churn churn, Lifetimes lifetimes, SeededRandom dice) {
        this.scheduler = scheduler;
        this.caller = caller;
        this.churn = churn;
        this.lifetimes = lifetimes;
        this.dice = dice;
    }

    /** The number of states that were checked. */
    long audits() {
        return audits;
    }

    /** Checks the current state of any node, and an older one that is not compacted. */
    void audit() {
        Consistency consistency = dice.chance(0.5) ? Consistency.STALE : Consistency.LINEARIZABLE;
        caller.ask(caller.anyHost(), replica -> {
            ReadView view = read(replica, consistency);
            keysAt(view, dice.between(Math.max(1, view.compactRevision()), view.revision()));
            return keysAt(view, view.revision());
        });
    }

    private ReadView read(Replica replica, Consistency consistency) {
        long revision = churn.acknowledged();
        long compacted = churn.compacted();
        ReadView view = replica.read(consistency).join();
        require(
                consistency == Consistency.STALE
                        || (view.revision() >= revision && view.compactRevision() >= compacted),
                "real time",
                () -> "a read shows revision %d, compacted at %d, after %d and %d were acknowledged"
                        .formatted(view.revision(), view.compactRevision(), revision, compacted));
        return view;
    }

    /** Reads and checks all keys at a revision. */
    private Map<String, KeyValue> keysAt(ReadView view, long revision) {
        Reply reply = view.range(ALL_KEYS.withRevision(revision));
        if (!(reply instanceof Reply.RangeReply range)
                || range.count() != range.kvs().size()) {
            throw new Violation("range", "a read of all keys at revision " + revision + " got " + reply);
        }
        Map<String, KeyValue> keys = new TreeMap<>();
        range.kvs().forEach(found -> keys.put(Operations.text(found.key()), found));
        lifetimes.check(revision, keys, scheduler.now());
        Map<String, KeyValue> first = byRevision.computeIfAbsent(revision, _ -> keys);
        require(first.equals(keys), "members agree", () -> "revision " + revision + " has " + first + " and " + keys);
        audits++;
        return keys;
    }

    /**
     * Reads the members of a quiet cluster after everything was compacted.
     *
     * @return what is not yet as it must be in the end; null if nothing
     */
    @Nullable Violation unsettled(List<Host> members, Replacements replacements) {
        List<Stored> all = new ArrayList<>();
        for (Host member : members) {
            Stored stored = caller.ask(member, this::stored);
            if (stored == null) {
                return new Violation("progress", "a member serves no reads: " + member.state());
            }
            all.add(stored);
        }
        try {
            requireSettled(all);
            replacements.check(all.getFirst().state().configuration());
            return null;
        } catch (Violation notYet) {
            return notYet;
        }
    }

    private Stored stored(Replica replica) {
        ReadView view = read(replica, Consistency.LINEARIZABLE);
        StateInvariants.checkVersions(view);
        Map<Long, Leased> leases = new TreeMap<>();
        for (Lease lease : view.leases().all()) {
            List<String> keys = lease.keys().stream().map(Operations::text).toList();
            leases.put(lease.id(), new Leased(lease.ttl(), keys));
        }
        State state = new State(
                view.revision(),
                view.compactRevision(),
                keysAt(view, view.revision()),
                leases,
                replica.view().configuration().orElseThrow());
        return new Stored(state, view.historySize());
    }

    private void requireSettled(List<Stored> members) {
        State first = members.getFirst().state();
        for (Stored member : members) {
            require(member.state().equals(first), "members agree", () -> first + " and " + member.state());
            // the documented bound: the index is less than twice that of the needed versions
            require(
                    member.oldVersions() <= first.keys().size(),
                    "dead keys are freed",
                    () -> "a member stores %d old versions for %d keys after the compaction"
                            .formatted(member.oldVersions(), first.keys().size()));
        }
        requireLeases(first);
    }

    /** Requires that exactly the leases exist that must, and that each has exactly the keys that name it. */
    private void requireLeases(State state) {
        for (Grant lease : lifetimes.leases()) {
            boolean exists = state.leases().containsKey(lease.id);
            require(
                    exists || scheduler.now() >= lease.safeUntil,
                    "lease lives for its TTL",
                    () -> "lease " + lease.id + " is gone");
            require(
                    !exists || (lease.ttl == Churn.LONG_TTL && lease.ended == Lifetimes.NEVER),
                    "leases end",
                    () -> "lease " + lease.id + " with a TTL of " + lease.ttl + " s still exists");
        }
        Map<String, Long> ofKeys = new TreeMap<>();
        state.keys().forEach((name, key) -> ofKeys.put(name, key.lease()));
        ofKeys.values().removeIf(lease -> lease == 0);
        Map<String, Long> ofLeases = new TreeMap<>();
        state.leases().forEach((id, lease) -> lease.keys().forEach(name -> ofLeases.put(name, id)));
        require(
                ofKeys.equals(ofLeases),
                "keys go with their lease",
                () -> "the keys have the leases " + ofKeys + ", and the leases have the keys " + ofLeases);
    }
}
