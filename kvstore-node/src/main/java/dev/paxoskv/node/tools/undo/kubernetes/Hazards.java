package dev.paxoskv.node.tools.undo.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.statemachine.store.Keys;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the objects whose return would do harm, because one of their {@link Allocations} or their volume has changed hands.
 * No transaction can have that as a condition, so it is checked for the plan, and again during the writes. An instance reads
 * each resource that it needs once.
 */
public final class Hazards {
    /** A conflict between pods does not last, because the kubelet ends it. So only the plan reads all pods. */
    private static final Set<String> CHECKED_AGAIN =
            Set.of(ObjectKey.SERVICES, ObjectKey.CLAIMS, ObjectKey.RESOURCE_CLAIMS);

    private final Registry registry;
    private final KeyReader now;
    private final Predicate<String> isWanted;
    private final Map<String, Holders> holders = new HashMap<>();
    private @Nullable Map<String, StoredObject> volumes;
    private long read;
    private long checked;

    public Hazards(NamespaceOrCrd target, KeyReader now) {
        this(target, now, _ -> true);
    }

    /** @param isWanted selects the names of the allocations that will be asked for */
    Hazards(NamespaceOrCrd target, KeyReader now, Predicate<String> isWanted) {
        this.registry = target.registry();
        this.now = now;
        this.isWanted = isWanted;
    }

    /**
     * Whether this has checked half as many writes as it has read objects. If a new instance takes over then, the reads grow
     * only as fast as the writes, and the age of what was read stays in proportion to the time that reading it takes.
     */
    public boolean isSpent() {
        return 2 * checked >= read;
    }

    /** Throws a {@link Refusal} if a planned write has become harmful. One that will find its key taken is not. */
    public void check(byte[] key, byte[] value) {
        ObjectKey place = registry.parse(key);
        if (place == null || !CHECKED_AGAIN.contains(place.resource())) {
            return;
        }
        checked++;
        Optional<String> hazard = of(StoredObject.of(place, value), Map.of());
        if (hazard.isPresent() && now.get(key) == null) {
            throw new Refusal(
                    place + " can no longer return: " + hazard.get() + ". Run the command again for a new plan");
        }
    }

    /** Counts the allocations of an object that returns as taken. */
    void reserve(StoredObject object) {
        if (!object.allocations().isEmpty()) {
            holdersLike(object).add(object);
        }
    }

    /**
     * Returns why an object must not return.
     *
     * @param allocatable of the node of a pod
     */
    Optional<String> of(StoredObject object, Map<String, BigDecimal> allocatable) {
        if (!object.allocations().isEmpty()) {
            return holdersLike(object).conflict(object, allocatable);
        }
        StoredObject volume = volumeOf(object);
        if (volume == null || !(volume.kindFields() instanceof KindFields.Volume fields)) {
            return Optional.empty();
        }
        String name = volume.key().name();
        if (fields.claimUid().isEmpty()) {
            return Optional.of("its volume " + name + " was made available again, and may be empty. If it has the data,"
                    + " first set its spec.claimRef to this claim, with the UID " + object.uid());
        }
        if (fields.claimUid().equals(object.uid()) && volume.isTerminating()) {
            return Optional.of("its volume " + name + " is being deleted");
        }
        if (fields.claimUid().equals(object.uid()) && !fields.reclaimPolicy().equals("Retain")) {
            return Optional.of("its volume " + name + " is being deleted, because its reclaim policy is "
                    + fields.reclaimPolicy() + ". If it still has the data, first set that policy to Retain");
        }
        return Optional.empty();
    }

    /** Returns why a claim that may return gets no volume. It is useful still: its StatefulSet creates no empty one. */
    Optional<String> lostVolume(StoredObject object) {
        if (!(object.kindFields() instanceof KindFields.Claim(String name)) || name.isEmpty()) {
            return Optional.empty();
        }
        StoredObject volume = volumeOf(object);
        if (volume == null) {
            return Optional.of("its volume " + name + " was deleted");
        }
        return volume.kindFields() instanceof KindFields.Volume fields
                        && !fields.claimUid().equals(object.uid())
                ? Optional.of("its volume " + name + " is now bound to another claim, " + fields.claim())
                : Optional.empty();
    }

    /** Returns the nodes that can reach the volume of a claim; none if it is not local. */
    List<ObjectKey> hostsOf(StoredObject object) {
        StoredObject volume = volumeOf(object);
        return volume != null && volume.kindFields() instanceof KindFields.Volume fields
                ? fields.hosts().stream()
                        .map(host -> ObjectKey.clusterWide(ObjectKey.NODES, host))
                        .toList()
                : List.of();
    }

    /** Whether the volume of a claim exists, but cannot be checked. */
    boolean hasUnreadableVolume(StoredObject object) {
        StoredObject volume = volumeOf(object);
        return volume != null && !volume.isReadable();
    }

    private @Nullable StoredObject volumeOf(StoredObject object) {
        if (!(object.kindFields() instanceof KindFields.Claim(String name)) || name.isEmpty()) {
            return null;
        }
        if (volumes == null) {
            Map<String, StoredObject> found = new HashMap<>();
            readAll(ObjectKey.VOLUMES, volume -> found.put(volume.key().name(), volume));
            volumes = found;
        }
        return volumes.get(name);
    }

    private Holders holdersLike(StoredObject object) {
        return holders.computeIfAbsent(object.key().resource(), resource -> {
            Holders found = new Holders(isWanted);
            readAll(resource, found::add);
            return found;
        });
    }

    private void readAll(String resource, Consumer<StoredObject> receiver) {
        byte[] prefix = registry.directoryOf(resource).getBytes(UTF_8);
        now.range(prefix, Keys.prefixEnd(prefix), true).forEachRemaining(entry -> {
            ObjectKey key = registry.parse(entry.key());
            if (key != null) {
                read++;
                receiver.accept(StoredObject.of(key, entry.value()));
            }
        });
    }
}
