package dev.paxoskv.node.tools.undo;

import dev.paxoskv.node.platform.input.RevisionRange;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.undo.Batches;
import dev.paxoskv.node.undo.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes the steps of a plan, and records in its file which revisions they have made, so that exactly those can be undone. */
public record RecordedWrites(ClusterKeys cluster, PlanFile plan) implements Batches.Store {

    @Override
    public boolean write(List<Step> steps) {
        OptionalLong revision = cluster.commit(steps);
        (revision.isPresent() ? revision : earlierAttempt(steps)).ifPresent(plan::addRevision);
        return revision.isPresent();
    }

    /**
     * Finds the revision of a transaction whose answer was lost. It has left no step possible, and is the only change that has
     * given keys their planned values.
     */
    private OptionalLong earlierAttempt(List<Step> steps) {
        Set<Long> revisions = new HashSet<>();
        for (Step step : steps) {
            KeyValue now = cluster.read(step.key());
            if (step.isPossibleFrom(now)) {
                return OptionalLong.empty();
            }
            if (step.isReachedBy(now)) {
                revisions.add(
                        now != null
                                ? now.modRevision()
                                : cluster.lastChange(step.key(), null).revision());
            }
        }
        revisions.remove(0L);
        return revisions.size() == 1 ? OptionalLong.of(revisions.iterator().next()) : OptionalLong.empty();
    }

    @Override
    public @Nullable KeyValue read(byte[] key) {
        return cluster.read(key);
    }

    /**
     * Joins revisions to as few ranges as possible that contain no other change of a prefix.
     *
     * @return the newest range first
     */
    public static List<RevisionRange> ranges(ClusterKeys cluster, String prefix, NavigableSet<Long> own) {
        if (own.isEmpty()) {
            return List.of();
        }
        Set<Long> beforeOthers = new HashSet<>();
        boolean isKnown = own.last() - own.first() < own.size()
                || cluster.revisionsOf(prefix, own.first(), own.last(), revision -> {
                    if (!own.contains(revision)) {
                        beforeOthers.add(own.floor(revision));
                    }
                });
        List<RevisionRange> ranges = new ArrayList<>();
        long first = own.first();
        for (long revision : own) {
            Long next = own.higher(revision);
            if (next == null || (isKnown ? beforeOthers.contains(revision) : next != revision + 1)) {
                ranges.add(new RevisionRange(first, revision));
                first = Objects.requireNonNullElse(next, first);
            }
        }
        return ranges.reversed();
    }
}
