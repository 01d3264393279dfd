package dev.paxoskv.node.tools.undo.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Some objects of one state, in the order of their keys. */
final class Inventory {
    /** Limits the memory of a plan. */
    static final int MAX_OBJECTS = 200_000;

    private final Map<ObjectKey, StoredObject> objects = new LinkedHashMap<>();

    /** Owner references name no resource, so these keys have none. */
    private final Map<ObjectKey, List<StoredObject>> byName = new HashMap<>();

    private Inventory() {}

    /**
     * Lists all keys without their values, and reads the values of each run of wanted keys with one range.
     *
     * @param wanted is asked once for each object, in the order of the keys
     * @param values receives what was read
     */
    static Inventory read(
            Registry registry, KeyReader state, BiPredicate<ObjectKey, KeyValue> wanted, Consumer<KeyValue> values) {
        Inventory found = new Inventory();
        byte[] start = null;
        for (Iterator<KeyValue> keys = keys(registry, state); keys.hasNext(); ) {
            KeyValue entry = keys.next();
            ObjectKey key = registry.parse(entry.key());
            boolean isWanted = key != null && wanted.test(key, entry);
            if (isWanted && start == null) {
                start = entry.key();
            }
            if (start != null && !(isWanted && keys.hasNext())) {
                byte[] end = isWanted ? Keys.successor(entry.key()) : entry.key();
                state.range(start, end, true).forEachRemaining(each -> found.add(registry, each, values));
                start = null;
            }
        }
        return found;
    }

    static Iterator<KeyValue> keys(Registry registry, KeyReader state) {
        byte[] prefix = registry.prefix().getBytes(UTF_8);
        return state.range(prefix, Keys.prefixEnd(prefix), false);
    }

    private void add(Registry registry, KeyValue entry, Consumer<KeyValue> values) {
        ObjectKey key = registry.parse(entry.key());
        if (key == null || !Arrays.equals(registry.keyOf(key), entry.key())) { // no API server has written it
            return;
        }
        if (objects.size() == MAX_OBJECTS) {
            throw new Refusal("the plan would have to read more than " + MAX_OBJECTS
                    + " objects. Choose a later point, or restore the whole cluster from a backup");
        }
        StoredObject object = StoredObject.of(key, entry.value());
        objects.put(key, object);
        byName.computeIfAbsent(withoutResource(key), _ -> new ArrayList<>(1)).add(object);
        values.accept(entry);
    }

    static ObjectKey withoutResource(ObjectKey key) {
        return key.sibling("", key.name());
    }

    /** Returns where an owner can be, {@linkplain #withoutResource without a resource}. */
    static Stream<ObjectKey> placesOf(StoredObject dependent, StoredObject.Owner owner) {
        return Stream.of(dependent.key().sibling("", owner.name()), ObjectKey.clusterWide("", owner.name()))
                .distinct();
    }

    Collection<StoredObject> all() {
        return objects.values();
    }

    @Nullable StoredObject get(ObjectKey key) {
        return objects.get(key);
    }

    /** Returns those owners of an object that are in this inventory. */
    List<StoredObject> ownersOf(StoredObject dependent) {
        return dependent.owners().stream()
                .flatMap(owner -> placesOf(dependent, owner)
                        .flatMap(place -> byName.getOrDefault(place, List.of()).stream())
                        .filter(owner::matches))
                .toList();
    }
}
