package dev.paxoskv.node.tools.undo.kubernetes;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which old objects need which, and the order of writes that follows.
 *
 * <ul>
 *   <li>The garbage collector deletes an object whose owners are missing. It also remembers owners that it saw deleted,
 *       and trusts that memory when a dependent makes it check an owner that it has not seen yet. So each generation of
 *       objects is a stage of its own, and the collector gets time to see it.
 *   <li>Other controllers delete some objects in the same way, such as the token of a missing service account. So such
 *       {@link References} count like owners.
 *   <li>Before the target exists, no controller can create anything for it. So all objects precede it that can.
 *   <li>Once the target exists, a StatefulSet creates missing claims. So claims precede their users. Claims that belong
 *       to their StatefulSet share its transaction. If it has an owner itself and precedes the target, they follow it.
 *   <li>The owners of an encrypted object are unknown, so it waits as long as another object can be written. An
 *       encrypted Secret waits longest, because it can be the token of an encrypted service account.
 * </ul>
 */
final class Dependencies {
    private final Inventory old;
    private final StoredObject root;
    private final NavigableMap<String, StoredObject> claims = new TreeMap<>();
    private final Set<StoredObject> deleted;
    private final Set<StoredObject> late;

    Dependencies(NamespaceOrCrd target, StoredObject root, Inventory old) {
        this.old = old;
        this.root = root;
        old.all().stream()
                .filter(each -> each.key().is(ObjectKey.CLAIMS))
                .forEach(each ->
                        claims.put(each.key().namespace() + "/" + each.key().name(), each));
        deleted = closure(each -> each.equals(root) || target.contains(each.key()), this::parentsOf);
        late = closure(
                each -> deleted.contains(each) && !target.contains(each.key()),
                each -> Stream.concat(parentsOf(each).stream(), claimsOf(each).stream())
                        .toList());
    }

    /** Returns the objects with which Kubernetes deletes this one. */
    private List<StoredObject> parentsOf(StoredObject object) {
        Stream<StoredObject> named = object.references().stream()
                .filter(reference -> reference.tie().isLikeOwner())
                .flatMap(
                        reference -> Stream.ofNullable(old.get(reference.key())).filter(reference::admits));
        return Stream.concat(old.ownersOf(object).stream(), named).toList();
    }

    /** Returns some objects, and all that need one of them, directly or not. */
    private Set<StoredObject> closure(
            Predicate<StoredObject> isStart, Function<StoredObject, List<StoredObject>> needs) {
        Map<StoredObject, List<StoredObject>> neededBy = inverse(old.all(), needs);
        Set<StoredObject> found = new HashSet<>();
        Deque<StoredObject> open =
                new ArrayDeque<>(old.all().stream().filter(isStart).toList());
        while (!open.isEmpty()) {
            StoredObject next = open.remove();
            if (found.add(next)) {
                open.addAll(neededBy.getOrDefault(next, List.of()));
            }
        }
        return found;
    }

    private static Map<StoredObject, List<StoredObject>> inverse(
            Collection<StoredObject> objects, Function<StoredObject, List<StoredObject>> needs) {
        Map<StoredObject, List<StoredObject>> neededBy = new HashMap<>();
        for (StoredObject each : objects) {
            needs.apply(each)
                    .forEach(needed -> neededBy.computeIfAbsent(needed, _ -> new ArrayList<>())
                            .add(each));
        }
        return neededBy;
    }

    /** Whether the deletion of the target deletes an object too. */
    boolean isDeletedWithTarget(StoredObject object) {
        return deleted.contains(object);
    }

    /** Whether an object is written after the target. */
    boolean isLate(StoredObject object) {
        return late.contains(object) && !object.equals(root);
    }

    /** Returns the claims that a StatefulSet replaces with empty ones if they are missing. */
    List<StoredObject> replaceableClaimsOf(StoredObject object) {
        List<StoredObject> found = new ArrayList<>();
        if (object.kindFields() instanceof KindFields.Workload workload) {
            for (String prefix : workload.claimPrefixes()) {
                String start = object.key().namespace() + "/" + prefix;
                claims.subMap(start + '0', start + (char) ('9' + 1)).values().stream()
                        .filter(claim ->
                                workload.needsOrdinal(claim.key().name().substring(prefix.length())))
                        .forEach(found::add);
            }
        }
        return found;
    }

    private List<StoredObject> claimsOf(StoredObject object) {
        List<StoredObject> found = replaceableClaimsOf(object);
        object.references().stream()
                .filter(reference -> reference.key().is(ObjectKey.CLAIMS))
                .flatMap(reference -> Stream.ofNullable(old.get(reference.key())))
                .forEach(found::add);
        return found;
    }

    /** Orders objects that are all {@linkplain #isLate late}, or all not. Each stage is a list of groups. */
    List<List<List<StoredObject>>> stages(List<StoredObject> objects) {
        Map<StoredObject, List<StoredObject>> groups = groups(objects);
        Map<StoredObject, StoredObject> heads = new HashMap<>();
        groups.forEach((head, members) -> members.forEach(member -> heads.put(member, head)));
        Map<StoredObject, List<StoredObject>> neededBy = inverse(
                groups.keySet(),
                head -> groups.getOrDefault(head, List.of()).stream()
                        .flatMap(this::predecessors)
                        .flatMap(needed -> Stream.ofNullable(heads.get(needed)))
                        .filter(needed -> !needed.equals(head))
                        .toList());
        Map<StoredObject, Integer> waitsFor = new HashMap<>();
        neededBy.values().forEach(all -> all.forEach(head -> waitsFor.merge(head, 1, Integer::sum)));

        List<List<List<StoredObject>>> stages = new ArrayList<>();
        while (!groups.isEmpty()) {
            List<StoredObject> free = groups.keySet().stream()
                    .filter(head -> waitsFor.getOrDefault(head, 0) == 0)
                    .toList();
            int turn = free.stream().mapToInt(Dependencies::turnOf).min().orElse(0);
            List<StoredObject> ready =
                    free.stream().filter(head -> turnOf(head) == turn).toList();
            if (ready.isEmpty()) { // owners in a cycle, with their dependents
                stages.add(
                        List.of(groups.values().stream().flatMap(List::stream).toList()));
                break;
            }
            stages.add(ready.stream()
                    .map(head -> groups.getOrDefault(head, List.of()))
                    .toList());
            for (StoredObject head : ready) {
                groups.remove(head);
                neededBy.getOrDefault(head, List.of()).forEach(next -> waitsFor.merge(next, -1, Integer::sum));
            }
        }
        return stages;
    }

    private static int turnOf(StoredObject object) {
        return object.isReadable() ? 0 : object.key().is(ObjectKey.SECRETS) ? 2 : 1;
    }

    private Stream<StoredObject> predecessors(StoredObject object) {
        return Stream.concat(
                parentsOf(object).stream(), claimsOf(object).stream().filter(claim -> !owns(object, claim)));
    }

    private boolean owns(StoredObject owner, StoredObject dependent) {
        return old.ownersOf(dependent).contains(owner);
    }

    /** Returns the objects that share a transaction, by the first of them. */
    private Map<StoredObject, List<StoredObject>> groups(List<StoredObject> objects) {
        Map<StoredObject, List<StoredObject>> groups = new LinkedHashMap<>();
        objects.forEach(each -> groups.put(each, List.of(each)));
        for (StoredObject user : objects) {
            List<StoredObject> own = replaceableClaimsOf(user).stream()
                    .filter(claim -> groups.containsKey(claim) && owns(user, claim))
                    .toList();
            if (!own.isEmpty() && (isLate(user) || user.owners().isEmpty())) {
                own.forEach(groups::remove);
                groups.put(user, Stream.concat(Stream.of(user), own.stream()).toList());
            }
        }
        return groups;
    }
}
