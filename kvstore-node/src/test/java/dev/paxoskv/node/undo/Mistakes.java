package dev.paxoskv.node.undo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.statemachine.command.Operation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** A seeded history of an empty store, and what an undo must make of it. The model is a copy of all keys for each revision. */
public final class Mistakes {
    private static final List<String> KEYS = List.of("a", "k/1", "k/10", "k/2", "k/3", "k/4", "k/5", "k/6", "k/7", "z");
    private static final long LEASE = 7;
    /** The values of keys with a lease start with this. */
    private static final String LEASED = "leased";

    private final List<Operation> operations = new ArrayList<>(List.of(new Operation.GrantLease(LEASE, 6000)));
    private final List<Map<String, String>> states = new ArrayList<>(List.of(Map.of(), Map.of()));
    private final List<Set<String>> touched = new ArrayList<>(List.of(Set.of(), Set.of()));
    private final Selection selection;
    private final boolean includeLeased;
    private final int older;

    /** Any 24 seeds in a row have all modes. */
    public Mistakes(int seed) {
        Random random = new Random(seed * 0x9e3779b97f4a7c15L);
        older = 4 + random.nextInt(8);
        selection = new Selection(
                List.of("", "k/", "k/1").get(seed % 3).getBytes(UTF_8),
                seed % 3 == 2,
                (seed & 1) != 0,
                (seed & 2) != 0 ? older + 1 : Selection.ALL,
                null);
        includeLeased = (seed & 4) != 0;
        int newest = older + 2 + random.nextInt(selection.isPartial() ? 4 : 16);
        while (states.size() <= newest) {
            write(random, states.size() == older + 1);
        }
    }

    private void write(Random random, boolean isTheMistake) {
        Map<String, String> state = new TreeMap<>(states.getLast());
        List<Operation.TxnOperation> writes = new ArrayList<>();
        Set<String> keys = new HashSet<>();
        for (String key : KEYS) {
            if (isTheMistake ? !key.equals("k/1") && random.nextInt(4) == 0 : random.nextInt(4) != 0) {
                continue;
            }
            keys.add(key);
            if (random.nextInt(5) < 3 && state.remove(key) != null) {
                writes.add(Operation.DeleteRange.of(key.getBytes(UTF_8)));
            } else {
                boolean leased = random.nextInt(8) == 0;
                String value = (leased ? LEASED : "") + "v".repeat(random.nextInt(9));
                state.put(key, value);
                writes.add(new Operation.Put(
                        key.getBytes(UTF_8), value.getBytes(UTF_8), leased ? LEASE : 0, false, false, false));
            }
        }
        if (!keys.isEmpty()) {
            operations.add(new Operation.Txn(List.of(), writes, List.of()));
            states.add(state);
            touched.add(keys);
        }
    }

    /** Returns the commands. The first N of them lead to revision N. */
    public List<Operation> operations() {
        return operations;
    }

    /** Returns what to undo. */
    public Comparison plan() {
        return Comparison.of(older, operations.size(), selection);
    }

    public boolean includeLeased() {
        return includeLeased;
    }

    /** Returns the revision after the undo, which is one transaction or none. */
    public long expectedRevision() {
        return operations.size() + (expected().equals(states.getLast()) ? 0L : 1L);
    }

    /** Returns all keys after the undo. */
    public Map<String, String> expected() {
        Map<String, String> result = new TreeMap<>(states.getLast());
        String prefix = new String(selection.prefix(), UTF_8);
        for (String key : KEYS) {
            String now = result.get(key);
            String then = states.get(source(key)).get(key);
            boolean leased = Objects.toString(now).startsWith(LEASED)
                    || Objects.toString(then).startsWith(LEASED);
            if ((selection.oneKey() ? key.equals(prefix) : key.startsWith(prefix)) && (includeLeased || !leased)) {
                result.compute(key, (_, _) -> then);
            }
        }
        return result;
    }

    /** The revision whose state a key must get. */
    private int source(String key) {
        int newest = operations.size();
        int last = newest;
        while (last > older && !touched.get(last).contains(key)) {
            last--;
        }
        if (last == older
                || (selection.isPartial() && last != older + 1)
                || (selection.onlyDeleted() && states.getLast().containsKey(key))) {
            return newest;
        }
        return selection.onlyDeleted() ? last - 1 : older;
    }
}
