package dev.paxoskv.operator.backup;

import dev.paxoskv.operator.backup.ScheduleAction.Delete;
import dev.paxoskv.operator.backup.ScheduleAction.Skip;
import dev.paxoskv.operator.backup.ScheduleAction.Start;
import dev.paxoskv.operator.backup.ScheduleAction.Wait;
import dev.paxoskv.operator.backup.ScheduleObservation.BackupView;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides on the next action for a schedule: it starts due backups first, and then deletes expired ones.
 *
 * <p>After missed times, the operator creates only the latest backup. It starts no backup while another one of the schedule
 * is active. It never deletes the newest successful backup of a cluster id, because the later backups of a cluster that
 * was created again, or restored, may lack its data.
 */
public final class SchedulePlanner {

    private SchedulePlanner() {}

    /** Decides on the next action. */
    public static ScheduleAction decide(ScheduleObservation seen) {
        return due(seen)
                .or(() -> expired(seen))
                .orElseGet(() -> new Wait(seen.times().after(seen.now()).orElse(null)));
    }

    private static Optional<ScheduleAction> due(ScheduleObservation seen) {
        Instant due = seen.times().latest(seen.now()).orElse(Instant.MIN);
        if (!due.isAfter(seen.since())) {
            return Optional.empty();
        }
        if (seen.suspended()) {
            return Optional.of(new Skip(due, "the schedule is suspended"));
        }
        if (seen.patience() != null && due.plus(seen.patience()).isBefore(seen.now())) {
            return Optional.of(new Skip(due, "it could not start within startingDeadline"));
        }
        boolean busy = inState(seen, BackupView.State.ACTIVE).findAny().isPresent();
        return busy ? Optional.empty() : Optional.of(new Start(due));
    }

    private static Stream<BackupView> inState(ScheduleObservation seen, BackupView.State state) {
        return seen.backups().stream()
                .filter(backup -> backup.state() == state && !backup.terminating())
                .sorted(Comparator.comparing(BackupView::due).reversed());
    }

    private static Optional<ScheduleAction> expired(ScheduleObservation seen) {
        List<BackupView> saved = inState(seen, BackupView.State.SAVED).toList();
        Stream<ScheduleAction> old = IntStream.range(1, saved.size())
                .filter(index -> isExpired(seen, index, saved.get(index)) && hasSuccessor(saved, index))
                .mapToObj(saved::get)
                .map(backup -> new Delete(backup.name(), backup.uid(), "the retention keeps only newer ones"));
        Stream<ScheduleAction> failed = inState(seen, BackupView.State.FAILED)
                .skip(seen.keepFailed())
                .map(backup -> new Delete(backup.name(), backup.uid(), "the retention keeps only newer failed ones"));
        return Stream.concat(old, failed).findFirst();
    }

    private static boolean hasSuccessor(List<BackupView> newestFirst, int index) {
        String cluster = newestFirst.get(index).clusterId();
        return newestFirst.subList(0, index).stream().anyMatch(newer -> Objects.equals(newer.clusterId(), cluster));
    }

    private static boolean isExpired(ScheduleObservation seen, int index, BackupView backup) {
        boolean tooMany = seen.keepCount() != null && index >= seen.keepCount();
        boolean tooOld =
                seen.keepAge() != null && backup.due().plus(seen.keepAge()).isBefore(seen.now());
        return tooMany || tooOld;
    }
}
