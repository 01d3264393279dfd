package dev.paxoskv.node.tools.undo.kubernetes;

import dev.paxoskv.node.tools.undo.kubernetes.UndoPlan.Warning;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Says what may surprise the user of a plan. Objects with the same warning share a line. */
final class Warnings {
    private Warnings() {}

    static List<Warning> of(
            NamespaceOrCrd target,
            List<List<List<StoredObject>>> stages,
            Inventory old,
            Inventory current,
            Dependencies dependencies,
            ObjectOutcomes outcomes) {
        List<List<StoredObject>> groups = stages.stream().flatMap(List::stream).toList();
        List<Warning> lines = new ArrayList<>();
        if (!target.isNamespace() && groups.stream().flatMap(List::stream).anyMatch(dependencies::isLate)) {
            lines.add(new Warning(
                    List.of(),
                    "stop the operator of " + target + " until this command has ended. Otherwise it can create new"
                            + " Secrets and empty volumes before the old ones return",
                    false));
        }
        lines.addAll(describe(
                groups.stream()
                        .filter(group -> group.size() > 1)
                        .map(List::getFirst)
                        .filter(first -> !first.owners().isEmpty()),
                _ -> Stream.of(
                        "returns together with objects that it owns. Restart kube-controller-manager first, because"
                                + " its garbage collector remembers deleted owners, and could delete these again"),
                false));
        lines.addAll(describe(groups.stream().flatMap(List::stream), each -> ofReturning(each, outcomes), false));
        lines.addAll(describe(
                old.all().stream().filter(each -> !(isReplaced(each, current) && outcomes.isRecreated(each))),
                each -> ofOthers(target, each, current, dependencies),
                true));
        return lines;
    }

    private static Stream<String> ofReturning(StoredObject object, ObjectOutcomes outcomes) {
        Stream.Builder<String> found = Stream.builder();
        if (!object.isReadable()) {
            found.add(
                    "encrypted or unreadable, and returns unchecked. If it has an owner or a service account that does"
                            + " not return before it, or was already being deleted, Kubernetes deletes it again");
        }
        if (outcomes.hazards().hasUnreadableVolume(object)
                || (!object.isReadable() && object.key().is(ObjectKey.CLAIMS))) {
            found.add("the plan cannot check whether its volume still has the data");
        }
        if (!object.finalizer().isEmpty()) {
            found.add("what the finalizer " + object.finalizer() + " has removed does not return");
        }
        if (object.kindFields() instanceof KindFields.Workload workload
                && workload.run() instanceof Run.Unfinished
                && !outcomes.isBroken(object)) {
            found.add("was not finished, and runs again");
        }
        if (object.kindFields() instanceof KindFields.Service service && service.hasLoadBalancer()) {
            found.add("its load balancer does not return. A new one can have another address");
        }
        if (object.allocations().stream().anyMatch(each -> each.kind() == Allocations.Kind.NODE_PORT)) {
            found.add("the API server takes up to three minutes to reserve its node port again. Create no Service with"
                    + " a node port until then");
        }
        return found.build();
    }

    private static Stream<String> ofOthers(
            NamespaceOrCrd target, StoredObject object, Inventory current, Dependencies dependencies) {
        StoredObject existing = current.get(object.key());
        if (!dependencies.isDeletedWithTarget(object)) {
            return existing == null && !object.isReadable()
                    ? Stream.of(
                            "deleted too, but encrypted or unreadable, so the plan cannot tell whether that was because of "
                                    + target + ". If you need it, revert its key afterwards")
                    : Stream.of();
        }
        if (existing != null && existing.isTerminating()) {
            return Stream.of("is still being deleted, and is left as it is");
        }
        return isReplaced(object, current) ? Stream.of("was created anew, and is left as it is") : Stream.of();
    }

    private static boolean isReplaced(StoredObject object, Inventory current) {
        StoredObject existing = current.get(object.key());
        return existing != null && existing.isReadable() && !existing.isSameAs(object);
    }

    private static List<Warning> describe(
            Stream<StoredObject> objects, Function<StoredObject, Stream<String>> warnings, boolean areOmissions) {
        Map<String, List<ObjectKey>> affected = new TreeMap<>();
        objects.forEach(object -> warnings.apply(object)
                .forEach(text ->
                        affected.computeIfAbsent(text, _ -> new ArrayList<>()).add(object.key())));
        return affected.entrySet().stream()
                .map(each -> new Warning(each.getValue(), each.getKey(), areOmissions))
                .toList();
    }
}
