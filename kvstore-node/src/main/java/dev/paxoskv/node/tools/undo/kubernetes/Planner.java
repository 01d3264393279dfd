package dev.paxoskv.node.tools.undo.kubernetes;

import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.tools.undo.kubernetes.UndoPlan.Outcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Plans the return of a target: reads the objects that were deleted with it, lets {@link ObjectOutcomes} choose those that return,
 * and lets {@link Dependencies} order them. If the target is back already, an earlier run has written all that precedes it,
 * and the plan has only the rest.
 */
public final class Planner {
    private final NamespaceOrCrd target;
    private final KeyReader then;
    private final KeyReader now;
    private final Instant time;
    private final SortedMap<String, Map<Outcome, Long>> counts = new TreeMap<>();

    private Planner(NamespaceOrCrd target, KeyReader then, KeyReader now, Instant time) {
        this.target = target;
        this.then = then;
        this.now = now;
        this.time = time;
    }

    /**
     * Returns the plan, or throws a {@link Refusal}.
     *
     * @param revision that of the older state
     * @param time the present, for objects that expire
     * @param oldValues receives the old value of each key that the plan may name, because the plan has no values
     */
    public static UndoPlan plan(
            NamespaceOrCrd target,
            long revision,
            KeyReader then,
            KeyReader now,
            Instant time,
            Consumer<KeyValue> oldValues) {
        Planner planner = new Planner(target, then, now, time);
        Long backSince = planner.checkTarget(revision);
        return planner.plan(planner.readOld(oldValues), backSince);
    }

    /** Returns the revision at which the target has returned; null if it is missing. */
    private @Nullable Long checkTarget(long revision) {
        KeyValue before = then.get(target.key());
        if (before == null) {
            throw new Refusal(target + " did not exist at revision " + revision
                    + ". Check its name and --etcd-prefix, or choose another point");
        }
        if (target.isTerminating(before.value())) {
            throw new Refusal(
                    target + " was already terminating at revision " + revision + ". Choose an earlier point");
        }
        KeyValue current = now.get(target.key());
        Long created = current == null ? null : current.createRevision();
        NamespaceOrCrd.Presence presence = target.presence(current, before.value());
        if (created != null && created == before.createRevision() && presence != NamespaceOrCrd.Presence.TERMINATING) {
            throw new Refusal(target + " still exists as the object of revision " + revision
                    + ". To bring back single objects, use --prefix");
        }
        return switch (presence) {
            case MISSING -> null;
            case TERMINATING -> throw target.stillTerminating();
            case OTHER -> throw target.createdAnew(revision);
            case SAME -> created;
        };
    }

    /** Reads the target, its objects, and the other objects that have been deleted since and could have depended on them. */
    private Inventory readOld(Consumer<KeyValue> values) {
        Predicate<KeyValue> isGone = goneFrom(Inventory.keys(target.registry(), now));
        return Inventory.read(
                target.registry(),
                then,
                (key, entry) -> {
                    if (entry.lease() != 0 || key.is("events")) {
                        if (target.contains(key)) {
                            count(key, Outcome.SKIP);
                        }
                        return false;
                    }
                    boolean mayDepend = !target.isNamespace() || key.namespace().isEmpty();
                    return target.contains(key) || (mayDepend && isGone.test(entry));
                },
                values);
    }

    /** Tells for old keys, in their order, whether they have been deleted since. They may exist again. */
    private static Predicate<KeyValue> goneFrom(Iterator<KeyValue> current) {
        return new Predicate<>() {
            private @Nullable KeyValue next;

            @Override
            public boolean test(KeyValue old) {
                while ((next == null || Keys.compare(next.key(), old.key()) < 0) && current.hasNext()) {
                    next = current.next();
                }
                return next == null
                        || Keys.compare(next.key(), old.key()) != 0
                        || next.createRevision() != old.createRevision();
            }
        };
    }

    /** Reads what is now in the place of some objects, and of their owners, namespaces, CRDs and references. */
    private Inventory readCurrent(List<StoredObject> objects) {
        Set<ObjectKey> wanted = new HashSet<>();
        for (StoredObject object : objects) {
            wanted.add(object.key());
            wanted.add(ObjectKey.clusterWide(ObjectKey.NAMESPACES, object.key().namespace()));
            wanted.add(ObjectKey.clusterWide(ObjectKey.CRDS, object.key().resource()));
            object.owners().forEach(owner -> Inventory.placesOf(object, owner).forEach(wanted::add));
            object.references().stream()
                    .filter(reference ->
                            reference.tie() != References.Tie.USES) // those count only if they are old objects
                    .forEach(reference -> wanted.add(reference.key()));
        }
        return Inventory.read(
                target.registry(),
                now,
                (key, _) -> wanted.contains(key) || wanted.contains(Inventory.withoutResource(key)),
                _ -> {});
    }

    private UndoPlan plan(Inventory old, @Nullable Long backSince) {
        StoredObject root = old.get(target.object());
        if (root == null) {
            throw new Refusal(target + " has changed while the plan was made. Run the command again");
        }
        Dependencies dependencies = new Dependencies(target, root, old);
        List<StoredObject> deleted =
                old.all().stream().filter(dependencies::isDeletedWithTarget).toList();
        Inventory current = readCurrent(List.copyOf(old.all()));
        ObjectOutcomes outcomes = new ObjectOutcomes(target, old, current, dependencies, now, backSince, time);
        outcomes.decide(root, deleted);
        deleted.forEach(each -> count(each.key(), outcomes.isBroken(each) ? Outcome.LOST : outcomes.of(each)));

        List<StoredObject> returning = deleted.stream()
                .filter(each -> outcomes.of(each) == Outcome.RESTORE && !each.equals(root))
                .toList();
        List<List<List<StoredObject>>> stages = new ArrayList<>(dependencies.stages(
                returning.stream().filter(each -> !dependencies.isLate(each)).toList()));
        Integer targetStage = null;
        if (backSince == null) {
            targetStage = stages.size();
            stages.add(List.of(List.of(root)));
        }
        stages.addAll(dependencies.stages(
                returning.stream().filter(dependencies::isLate).toList()));
        return new UndoPlan(
                stages.stream().map(this::keysOf).toList(),
                targetStage,
                counts,
                outcomes.losses(),
                Warnings.of(target, stages, old, current, dependencies, outcomes));
    }

    private UndoPlan.Stage keysOf(List<List<StoredObject>> groups) {
        return new UndoPlan.Stage(groups.stream()
                .map(group -> group.stream()
                        .map(each -> target.registry().keyOf(each.key()))
                        .toList())
                .toList());
    }

    private void count(ObjectKey key, Outcome outcome) {
        counts.computeIfAbsent(key.resource(), _ -> new EnumMap<>(Outcome.class))
                .merge(outcome, 1L, Long::sum);
    }
}
