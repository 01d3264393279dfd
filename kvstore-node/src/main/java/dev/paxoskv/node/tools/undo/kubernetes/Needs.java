package dev.paxoskv.node.tools.undo.kubernetes;

import dev.paxoskv.node.tools.undo.kubernetes.References.Reference;
import dev.paxoskv.node.tools.undo.kubernetes.References.Tie;
import dev.paxoskv.node.tools.undo.kubernetes.UndoPlan.Outcome;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks the {@link References} of an old object against the objects that exist or return. */
final class Needs {
    private final Inventory old;
    private final Inventory current;
    private final Function<StoredObject, Outcome> outcomes;

    Needs(Inventory old, Inventory current, Function<StoredObject, Outcome> outcomes) {
        this.old = old;
        this.current = current;
        this.outcomes = outcomes;
    }

    /** Returns why an object cannot have its node or its data again. */
    Optional<String> lostBinding(StoredObject object) {
        return tied(object, Set.of(Tie.BOUND))
                .flatMap(reference -> lostBinding(object, reference.key()).stream())
                .findFirst();
    }

    private Optional<String> lostBinding(StoredObject object, ObjectKey key) {
        StoredObject found = current.get(key);
        if (found == null || found.isTerminating()) {
            return Optional.of(
                    key.is(ObjectKey.NODES)
                            ? "its node " + key.name()
                                    + " is gone or being deleted, so Kubernetes would delete it again"
                            : "its data was deleted with its content " + key.name());
        }
        if (found.kindFields() instanceof KindFields.Content(String uid)
                && !uid.isEmpty()
                && !uid.equals(object.uid())) {
            return Optional.of("its content " + key.name() + " is now bound to another snapshot");
        }
        return found.kindFields() instanceof KindFields.Node node
                        && object.kindFields() instanceof KindFields.Workload pod
                ? node.evictions().stream()
                        .filter(taint -> pod.tolerations().stream().noneMatch(each -> each.tolerates(taint)))
                        .findFirst()
                        .map(taint -> "its node " + key.name() + " would evict it, because of the taint " + taint.key())
                : Optional.empty();
    }

    /** Returns what the node of a pod can allocate. */
    Map<String, BigDecimal> allocatable(StoredObject object) {
        return tied(object, Set.of(Tie.BOUND))
                .flatMap(reference -> Stream.ofNullable(current.get(reference.key())))
                .flatMap(found -> found.kindFields() instanceof KindFields.Node node
                        ? Stream.of(node.allocatable())
                        : Stream.<Map<String, BigDecimal>>empty())
                .findFirst()
                .orElse(Map.of());
    }

    /** Returns why Kubernetes would delete an object again. */
    Optional<String> collection(StoredObject object) {
        return tied(object, Set.of(Tie.COLLECTED))
                .filter(reference -> !isMet(reference))
                .findFirst()
                .map(reference -> "Kubernetes would delete it again, because " + reference.key()
                        + (current.get(reference.key()) == null
                                ? " does not return"
                                : " is not the object that it was"));
    }

    /** Returns the old objects that an object needs to work. What was missing before the deletion is no loss. */
    Stream<StoredObject> used(StoredObject object) {
        return tied(object, Set.of(Tie.USES, Tie.FOLLOWS))
                .flatMap(reference -> Stream.ofNullable(old.get(reference.key())));
    }

    /** Whether an object of this name exists, returns, or is created anew. */
    boolean willExist(ObjectKey key) {
        return isMet(new Reference(Tie.USES, key, ""));
    }

    private boolean isMet(Reference reference) {
        StoredObject found = current.get(reference.key());
        if (found != null) {
            return !found.isTerminating() && reference.admits(found);
        }
        StoredObject before = old.get(reference.key());
        return before != null
                && reference.admits(before)
                && switch (outcomes.apply(before)) {
                    case RESTORE, KEEP -> true;
                    case SKIP -> reference.tie() == Tie.USES;
                    case LOST -> false;
                };
    }

    private static Stream<Reference> tied(StoredObject object, Set<Tie> ties) {
        return object.references().stream().filter(each -> ties.contains(each.tie()));
    }
}
