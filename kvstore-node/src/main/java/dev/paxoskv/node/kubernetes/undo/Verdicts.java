package dev.paxoskv.node.kubernetes.undo;

import dev.paxoskv.node.kubernetes.undo.UndoPlan.Outcome;
import dev.paxoskv.node.shell.ShellWord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides which of the deleted objects return. */
final class Verdicts {
    private final Target target;
    private final Inventory old;
    private final Inventory current;
    private final Dependencies dependencies;
    private final State now;
    private final Hazards hazards;
    private final long backSince;

    private final Map<StoredObject, Outcome> outcomes = new HashMap<>();
    private final List<String> losses = new ArrayList<>();

    /** The number of the newest revision of each workload. */
    private final Map<StoredObject, Long> newest = new HashMap<>();

    /** @param backSince the revision at which the target has returned; 0 if it is missing */
    Verdicts(Target target, Inventory old, Inventory current, Dependencies dependencies, State now, long backSince) {
        this.target = target;
        this.old = old;
        this.current = current;
        this.dependencies = dependencies;
        this.now = now;
        this.hazards = new Hazards(target, now);
        this.backSince = backSince;
        for (StoredObject each : old.all()) {
            if (each.details() instanceof Details.Revision(long number)) {
                old.ownersOf(each).forEach(owner -> newest.merge(owner, number, Math::max));
            }
        }
    }

    /** Throws a {@link Refusal} if the target itself cannot return. */
    void decide(StoredObject root, List<StoredObject> deleted) {
        if (backSince == 0 && !root.owners().isEmpty() && !hasLivingOwner(root)) {
            throw new Refusal("the garbage collector would delete " + target + " again, because its owner "
                    + root.owners().getFirst() + " is gone. Bring that back first");
        }
        outcomes.put(root, backSince == 0 ? Outcome.RESTORE : Outcome.KEEP);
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
        List<String> data = new ArrayList<>();
        for (StoredObject each : others) {
            if (of(each) == Outcome.RESTORE) {
                hazards.lostVolume(each)
                        .ifPresent(reason -> data.add("the data of " + each.key() + ": " + reason
                                + ". The claim returns as Lost, and its pods wait until you replace it"));
            }
        }
        losses.addAll(0, data);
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
        if (isRecreated(object)) {
            return Outcome.SKIP;
        }
        return obstacle(object)
                .or(() -> missingContainer(object))
                .or(() -> hazards.of(object))
                .or(() -> missedItsTurn(object))
                .map(reason -> lose(object, reason))
                .orElse(Outcome.RESTORE);
    }

    private boolean isRecreated(StoredObject object) {
        if (object.details() instanceof Details.Revision(long number)) {
            // After the target, the controller of a workload creates its current revision before the plan could.
            return old.ownersOf(object).stream()
                    .anyMatch(owner -> dependencies.isLate(owner)
                            && owner.details() instanceof Details.Workload workload
                            && !workload.isPaused()
                            && newest.getOrDefault(owner, 0L) == number);
        }
        ObjectKey key = object.key();
        StoredObject service = key.is("endpoints") ? old.get(key.sibling(ObjectKey.SERVICES, key.name())) : null;
        return object.details() instanceof Details.Recreated
                || (service != null && service.details() instanceof Details.Service details && details.hasSelector());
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
        } else if (!object.isReadable() && (key.is(ObjectKey.PODS) || key.is(ObjectKey.SERVICES))) {
            reason = "it is encrypted or unreadable, so its " + (key.is(ObjectKey.PODS) ? "controller" : "address")
                    + " is unknown";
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
                && definition.details() instanceof Details.Definition details
                && object.isReadable()
                && (!details.versions().contains(object.version())
                        || details.isNamespaced() == key.namespace().isEmpty())) {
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
        if (backSince == 0) {
            return Optional.empty();
        }
        if (now.deletionOf(target.registry().keyOf(object.key())) > backSince) {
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
        return Outcome.RESTORE;
    }

    private boolean hasLivingOwner(StoredObject object) {
        return current.ownersOf(object).stream().anyMatch(owner -> !owner.isTerminating());
    }

    private Outcome lose(StoredObject object, String reason) {
        losses.add(object.key() + ": " + reason);
        return Outcome.LOST;
    }
}
