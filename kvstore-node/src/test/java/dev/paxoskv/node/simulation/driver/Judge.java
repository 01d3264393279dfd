package dev.paxoskv.node.simulation.driver;

import static dev.paxoskv.node.simulation.Violation.require;

import dev.paxoskv.node.server.replica.Replica;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.simulation.clients.Call;
import dev.paxoskv.node.simulation.clients.Operations;
import dev.paxoskv.node.simulation.clients.Operations.ClientWrite;
import dev.paxoskv.node.simulation.oracles.ReferenceStore;
import dev.paxoskv.node.simulation.oracles.StateInvariants;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.ReadView.Hold;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Compares the final states of the nodes with each other, with the {@link ReferenceStore} and with the clients' history. */
final class Judge {
    private final Clients clients;
    private final Map<Integer, State> states = new TreeMap<>();

    /** A change of a key. The value is null for a deletion. */
    private record Change(
            long revision, String key, @Nullable String value) {}

    private record State(long revision, long hash, List<Change> changes, List<OptionalLong> times) {}

    Judge(Clients clients) {
        this.clients = clients;
    }

    /** Reads the state of a node, on one of its threads. */
    void read(Host host) {
        Replica replica = host.replica();
        if (replica == null) {
            return;
        }
        ReadView view = replica.read(Consistency.STALE).join();
        StateInvariants.checkVersions(view);
        List<Change> changes = new ArrayList<>();
        try (Hold _ = view.hold()) {
            VersionCursor cursor = view.changes(1, 0);
            while (cursor.next()) {
                changes.add(new Change(
                        cursor.version().modRevision(),
                        Operations.text(cursor.key()),
                        cursor.version().isTombstone()
                                ? null
                                : Operations.text(cursor.version().value())));
            }
        }
        List<OptionalLong> times = LongStream.rangeClosed(1, view.revision())
                .mapToObj(view.times()::timeOf)
                .toList();
        states.put(host.index(), new State(view.revision(), view.hash(view.revision()), changes, times));
    }

    boolean hasAll() {
        return states.size() == Cluster.NODES;
    }

    void check() {
        State first = Objects.requireNonNull(states.get(0));
        for (Map.Entry<Integer, State> other : states.entrySet()) {
            require(
                    other.getValue().equals(first),
                    "state hashes",
                    () -> "n0 and n" + other.getKey() + " differ: " + first + " and " + other.getValue());
        }
        ReferenceStore reference = reference(first);
        require(
                reference.revision() == first.revision(),
                "reference",
                () -> "the revision is " + first.revision() + " and not " + reference.revision());
        Map<Long, Change> byRevision = new TreeMap<>();
        first.changes().forEach(change -> byRevision.put(change.revision(), change));
        for (Call call : clients.history().calls()) {
            ClientWrite write = call.acknowledged();
            if (write != null) {
                Change change = byRevision.get(call.revision());
                boolean there = write instanceof Operations.Delete
                        ? reference.value(write.key(), call.revision()) == null
                        : change != null && change.equals(new Change(call.revision(), write.key(), write.value()));
                require(there, "acknowledged write lost", () -> call + ", and there is " + change);
            }
        }
        clients.history().check(reference);
    }

    /** Repeats all changes of a node on a {@link ReferenceStore}. */
    private ReferenceStore reference(State state) {
        ReferenceStore reference = new ReferenceStore();
        Set<Long> applied = new HashSet<>();
        for (Change change : state.changes()) {
            String value = change.value();
            long number = value == null ? -change.revision() : Long.parseLong(value.substring(0, value.indexOf('x')));
            ClientWrite write = value == null
                    ? new Operations.Delete(change.key())
                    : clients.operations().write(number);
            require(applied.add(number), "applied twice", () -> "write " + number + ": " + write);
            require(
                    write.key().equals(change.key()) && (value == null || value.equals(write.value())),
                    "reference",
                    () -> change + " is not what " + write + " wrote");
            ReferenceStore.Result result = reference.apply(number, write);
            require(
                    result.succeeded() && result.revision() == change.revision(),
                    "reference",
                    () -> write + " made " + change + " and not " + result);
        }
        return reference;
    }
}
