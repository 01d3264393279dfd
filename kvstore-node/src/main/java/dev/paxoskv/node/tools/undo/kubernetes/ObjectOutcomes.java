package dev.paxoskv.node.tools.undo.kubernetes;

import dev.paxoskv.node.shell.ShellWord;
import dev.paxoskv.node.tools.undo.kubernetes.Allocations.Allocation;
import dev.paxoskv.node.tools.undo.kubernetes.UndoPlan.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which of the deleted objects return, and which of these will not work. */
final class ObjectOutcomes {
    /** An object counts as restored only if it lasts this long after the plan. */
    private static final Duration LASTS = Duration.ofMinutes(2);

    /** What must be known of an object before it may return. */
    private static final Map<String, String> MUST_BE_READ =
            Map.of(ObjectKey.PODS, "controller", ObjectKey.SERVICES, "address", ObjectKey.RESOURCE_CLAIMS, "device");

    private final NamespaceOrCrd target;
    private final Inventory old;
    private final Inventory current;
    private final Dependencies dependencies;
    private final KeyReader now;
    private final Hazards hazards;
    private final Needs needs;
    private final @Nullable Long backSince;
    private final Instant horizon;

    private final Map<StoredObject, Outcome> outcomes = new HashMap<>();
    private final List<String> losses = new ArrayList<>();

    /** These are written, so that they hold their place until users supply what they lack. */
    private final Set<StoredObject> broken = new HashSet<>();

    /** The number of the newest revision of each workload. */
    private final Map<StoredObject, Long> newest = new HashMap<>();

    /** @param backSince the revision at which the target has returned; null if it is missing */
    ObjectOutcomes(
            NamespaceOrCrd target,
            Inventory old,
            Inventory current,
            Dependencies dependencies,
            KeyReader now,
            @Nullable Long backSince,
            Instant time) {
        this.target = target;
        this.old = old;
        this.current = current;
        this.dependencies = dependencies;
        this.now = now;
        Set<String> allocations = old.all().stream()
                .filter(each -> !(each.kindFields() instanceof KindFields.Recreated))
                .flatMap(each -> each.allocations().stream())
                .map(Allocation::name)
                .collect(Collectors.toSet());
        this.hazards = new Hazards(target, now, allocations::contains);
        this.needs = new Needs(old, current, each -> outcomes.getOrDefault(each, Outcome.LOST));
        this.backSince = backSince;
        this.horizon = time.plus(LASTS);
        for (StoredObject each : old.all()) {
            if (each.kindFields() instanceof KindFields.Revision(long number)) {
                old.ownersOf(each).forEach(owner -> newest.merge(owner, number, Math::max));
            }
        }
    }

    /** Throws a {@link Refusal} if the target itself cannot return. */
    void decide(StoredObject root, List<StoredObject> deleted) {
        if (backSince == null && !root.owners().isEmpty() && !hasLivingOwner(root)) {
            throw new Refusal("the garbage collector would delete " + target + " again, because its owner "
                    + root.owners().getFirst() + " is gone. Bring that back first");
        }
        outcomes.put(root, backSince == null ? Outcome.RESTORE : Outcome.KEEP);
        List<StoredObject> others =
                deleted.stream().filter(each -> !each.equals(root)).toList();
        others.forEach(each -> outcomes.put(each, onItsOwn(each)));
        for (boolean changed = true; changed; ) {
            changed = false;
            for (StoredObject each : others) {
                if (of(each) == Outcome.RESTORE) {
                    outcomes.put(each, givenTheOthers(each));
                    changed |= of(each) != Outcome.RESTORE;
                }
            }
        }
        findBroken(others.stream().filter(each -> of(each) == Outcome.RESTORE).toList());
    }

    /** Lost data comes first in the list. Workloads are checked last, because a broken claim stops their pods. */
    private void findBroken(List<StoredObject> returning) {
        List<String> data = new ArrayList<>();
        for (StoredObject each : returning) {
            hazards.lostVolume(each).ifPresent(reason -> {
                broken.add(each);
                data.add("the data of " + each.key() + ": " + reason
                        + ". The claim returns as Lost, and its pods wait until you replace it");
            });
        }
        losses.addAll(0, data);
        Map<Boolean, List<StoredObject>> isWorkload = returning.stream()
                .collect(Collectors.partitioningBy(each -> each.kindFields() instanceof KindFields.Workload));
        Stream.of(false, true)
                .flatMap(which -> isWorkload.getOrDefault(which, List.of()).stream())
                .filter(each -> !broken.contains(each))
                .forEachOrdered(each -> defect(each).ifPresent(reason -> {
                    broken.add(each);
                    losses.add(each.key() + " in working order: " + reason);
                }));
    }

    private Optional<String> defect(StoredObject object) {
        if (object.kindFields() instanceof KindFields.Workload workload
                && workload.run() instanceof Run.Unfinished(Instant deadline)
                && deadline.isBefore(horizon)) {
            return Optional.of("it is written back, but fails, because its activeDeadlineSeconds end at " + deadline);
        }
        List<ObjectKey> hosts = hazards.hostsOf(object);
        if (!hosts.isEmpty() && hosts.stream().allMatch(host -> old.get(host) != null && !needs.willExist(host))) {
            return Optional.of("it is written back, but its volume is on the deleted node "
                    + hosts.getFirst().name());
        }
        return Stream.concat(dependencies.replaceableClaimsOf(object).stream(), needs.used(object))
                .filter(used -> broken.contains(used) || !needs.willExist(used.key()))
                .findFirst()
                .map(used -> "it is written back, but does not work until you replace " + used.key());
    }

    /** Whether an object is written, and will not work. It counts as lost. */
    boolean isBroken(StoredObject object) {
        return broken.contains(object);
    }

    /** An object that was not deleted with the target is no part of the plan, and counts as lost. */
    Outcome of(StoredObject object) {
        return outcomes.getOrDefault(object, Outcome.LOST);
    }

    List<String> losses() {
        return List.copyOf(losses);
    }

    Hazards hazards() {
        return hazards;
    }

    private Outcome onItsOwn(StoredObject object) {
        if (current.get(object.key()) != null) {
            return Outcome.KEEP;
        }
        if (isRecreated(object) || expires(object)) {
            return Outcome.SKIP;
        }
        Optional<String> reason = obstacle(object)
                .or(() -> missingContainer(object))
                .or(() -> needs.lostBinding(object))
                .or(() -> unrepeatable(object))
                .or(() -> hazards.of(object, needs.allocatable(object)))
                .or(() -> missedItsTurn(object));
        if (reason.isPresent()) {
            return lose(object, reason.get());
        }
        hazards.reserve(object);
        return Outcome.RESTORE;
    }

    private boolean expires(StoredObject object) {
        return object.kindFields() instanceof KindFields.Workload workload
                && workload.run() instanceof Run.Finished(Instant expiry)
                && expiry.isBefore(horizon);
    }

    private static Optional<String> unrepeatable(StoredObject object) {
        return object.kindFields() instanceof KindFields.Workload workload
                        && workload.run() instanceof Run.Unrepeatable(String reason)
                ? Optional.of(reason + ". Create this pod anew")
                : Optional.empty();
    }

    /** Whether a controller creates an object anew, so that the plan does not write it. */
    boolean isRecreated(StoredObject object) {
        if (object.kindFields() instanceof KindFields.Mirror) {
            // Before the target, its controller fails to create it, and no pod would remind the controller later.
            return dependencies.isLate(object);
        }
        if (object.kindFields() instanceof KindFields.Revision(long number)) {
            // After the target, the controller of a workload creates its current revision before the plan could.
            return old.ownersOf(object).stream()
                    .anyMatch(owner -> dependencies.isLate(owner)
                            && owner.kindFields() instanceof KindFields.Workload workload
                            && !workload.isPaused()
                            && newest.getOrDefault(owner, 0L) == number);
        }
        ObjectKey key = object.key();
        StoredObject service = key.is("endpoints") ? old.get(key.sibling(ObjectKey.SERVICES, key.name())) : null;
        return object.kindFields() instanceof KindFields.Recreated
                || (service != null
                        && service.kindFields() instanceof KindFields.Service fields
                        && fields.hasSelector());
    }

    private Optional<String> obstacle(StoredObject object) {
        ObjectKey key = object.key();
        String reason;
        if (object.isTerminating()) {
            reason = "it was already being deleted. An earlier --to brings it back";
        } else if (key.is(ObjectKey.NAMESPACES) || key.is(ObjectKey.CRDS)) {
            reason = "it needs a command of its own. Afterwards, run revert "
                    + (key.is(ObjectKey.CRDS) ? "--crd " : "--namespace ") + key.name();
        } else if (key.is(ObjectKey.VOLUMES) || (target.isNamespace() && !target.contains(key))) {
            reason = "it is cluster-wide, and was collected with its owner. Afterwards, you can revert its key";
        } else if (!object.isReadable() && MUST_BE_READ.containsKey(key.resource())) {
            reason = "it is encrypted or unreadable, so its " + MUST_BE_READ.get(key.resource()) + " is unknown";
        } else {
            return Optional.empty();
        }
        return Optional.of(reason);
    }

    /** A group that had no CRD belongs to an aggregated API server. */
    private Optional<String> missingContainer(StoredObject object) {
        ObjectKey key = object.key();
        ObjectKey namespace = ObjectKey.clusterWide(ObjectKey.NAMESPACES, key.namespace());
        if (!key.namespace().isEmpty() && !isOpen(namespace)) {
            return Optional.of("its namespace is gone or terminating. If it was deleted later, first run revert"
                    + " --namespace " + ShellWord.of(key.namespace()));
        }
        ObjectKey crd = ObjectKey.clusterWide(ObjectKey.CRDS, key.resource());
        StoredObject definition = current.get(crd);
        if (key.hasGroup() && (definition != null || old.get(crd) != null) && !isOpen(crd)) {
            return Optional.of("its CRD is gone or terminating. If it was deleted later, first run revert --crd "
                    + ShellWord.of(crd.name()));
        }
        // One such object would make each list of its resource fail.
        if (definition != null
                && definition.kindFields() instanceof KindFields.Definition fields
                && object.isReadable()
                && (!fields.versions().contains(object.version())
                        || fields.isNamespaced() == key.namespace().isEmpty())) {
            return Optional.of("its CRD no longer has its version " + object.version() + ", or its scope");
        }
        return Optional.empty();
    }

    private boolean isOpen(ObjectKey container) {
        StoredObject found = current.get(container);
        return container.equals(target.object()) || (found != null && !found.isTerminating());
    }

    /** A second run must not undo what has happened since the first one. */
    private Optional<String> missedItsTurn(StoredObject object) {
        if (backSince == null) {
            return Optional.empty();
        }
        if (now.isDeletedAfter(target.registry().keyOf(object.key()), backSince)) {
            return Optional.of("it was deleted again after " + target + " had returned");
        }
        return dependencies.isLate(object)
                ? Optional.empty()
                : Optional.of(target + " is back without it. If you need it, revert its key");
    }

    private Outcome givenTheOthers(StoredObject object) {
        List<StoredObject> owners = old.ownersOf(object);
        if (!object.owners().isEmpty()
                && !hasLivingOwner(object)
                && owners.stream().noneMatch(owner -> of(owner) == Outcome.RESTORE)) {
            return owners.stream().anyMatch(owner -> of(owner) == Outcome.SKIP || isRecreated(owner))
                    ? Outcome.SKIP
                    : lose(object, "its owner " + object.owners().getFirst() + " does not return");
        }
        for (StoredObject claim : dependencies.replaceableClaimsOf(object)) {
            StoredObject existing = current.get(claim.key());
            boolean isKept = existing != null
                    && !existing.isTerminating()
                    && (existing.isSameAs(claim) || !existing.isReadable());
            if (!isKept && of(claim) != Outcome.RESTORE) {
                return lose(
                        object,
                        "it would start on an empty volume, because its claim "
                                + claim.key().name() + " does not return");
            }
        }
        return needs.collection(object).map(reason -> lose(object, reason)).orElse(Outcome.RESTORE);
    }

    private boolean hasLivingOwner(StoredObject object) {
        return current.ownersOf(object).stream().anyMatch(owner -> !owner.isTerminating());
    }

    private Outcome lose(StoredObject object, String reason) {
        losses.add(object.key() + ": " + reason);
        return Outcome.LOST;
    }
}
