package dev.paxoskv.node.tools.undo.kubernetes;

import dev.paxoskv.node.tools.undo.kubernetes.Allocations.Allocation;
import dev.paxoskv.node.tools.undo.kubernetes.Allocations.Share;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Which objects of one resource have which {@link Allocations}. */
final class Holders {
    private final Predicate<String> isWanted;
    private final Map<String, Map<ObjectKey, Share>> shares = new HashMap<>();
    private @Nullable ObjectKey unreadable;

    /** @param isWanted selects the names of the allocations that will be asked for */
    Holders(Predicate<String> isWanted) {
        this.isWanted = isWanted;
    }

    void add(StoredObject object) {
        if (!object.isReadable()) {
            unreadable = object.key();
        }
        for (Allocation each : object.allocations()) {
            if (isWanted.test(each.name())) {
                shares.computeIfAbsent(each.name(), _ -> new LinkedHashMap<>()).put(object.key(), each.share());
            }
        }
    }

    /**
     * Returns why an object cannot have its allocations again.
     *
     * @param allocatable of its node; a resource that is missing there has no limit
     */
    Optional<String> conflict(StoredObject object, Map<String, BigDecimal> allocatable) {
        return object.allocations().stream()
                .flatMap(each -> conflict(object.key(), each, allocatable).stream())
                .findFirst();
    }

    private Optional<String> conflict(ObjectKey key, Allocation wanted, Map<String, BigDecimal> allocatable) {
        Map<ObjectKey, Share> others = new LinkedHashMap<>(shares.getOrDefault(wanted.name(), Map.of()));
        others.remove(key);
        String its = "its " + wanted.name();
        if (wanted.share() instanceof Share.Amount own) {
            BigDecimal limit = allocatable.get(own.resource());
            BigDecimal sum = others.values().stream()
                    .map(share -> share instanceof Share.Amount other ? other.amount() : BigDecimal.ZERO)
                    .reduce(own.amount(), BigDecimal::add);
            return limit != null && sum.compareTo(limit) > 0
                    ? Optional.of(its + " does not fit beside the other pods of that node. " + wanted.remedy())
                    : Optional.empty();
        }
        return others.entrySet().stream()
                .filter(other -> wanted.share() instanceof Share.Whole || other.getValue() instanceof Share.Whole)
                .findFirst()
                .map(other -> its + " now belongs to " + other.getKey() + ". " + wanted.remedy())
                .or(() -> Optional.ofNullable(unreadable)
                        .map(holder -> its + " may belong to " + holder + ", which is encrypted or unreadable"));
    }
}
