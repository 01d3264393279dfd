package dev.paxoskv.node.server.insight;

import dev.paxoskv.client.internal.wire.Alarm;
import dev.paxoskv.node.data.recovery.KeptData;
import dev.paxoskv.node.data.recovery.KeptData.Role;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Says which writes a recovery has discarded, and where they are, for as long as a member keeps the old data. */
final class RecoveryNotices {
    private static final String DISCARDED = "recovery_discarded_writes";
    private static final String KEPT = "recovery_kept_data";
    private static final String HOW_TO_READ =
            "To read an old data directory, run 'paxoskv recover' on a copy of it, with"
                    + " --name, new addresses and --replaces none, and start a node on the copy.";

    private RecoveryNotices() {}

    static Stream<Alarm> of(List<HostReport.Received> reports) {
        List<KeptData> all =
                reports.stream().flatMap(each -> each.report().kept().stream()).toList();
        return reports.stream()
                .flatMap(each -> each.report().kept().stream().map(kept -> of(each.member(), kept, all)));
    }

    private static Alarm of(String member, KeptData kept, List<KeptData> all) {
        String where = kept.directory() + " on " + member;
        String action = HOW_TO_READ + " This notice ends when you move " + where + " away.";
        String origin = "This cluster was recovered from log index %d of cluster %s, whose data is kept in %s."
                .formatted(kept.logIndex(), kept.cluster(), where);
        String elsewhere = " in the old data directories of the other members.";
        OptionalLong continuedFrom = continuedFrom(kept, all);
        return switch (kept.role()) {
            case SURVIVOR ->
                Alarm.warning(KEPT, origin + " If that cluster had later writes, they are only" + elsewhere, action);
            case INCOMPLETE_SURVIVOR ->
                Alarm.warning(
                        DISCARDED,
                        origin + " That data was incomplete, so the recovery has discarded writes. They are"
                                + elsewhere,
                        action);
            case RESTORED ->
                Alarm.warning(
                        DISCARDED,
                        "A restore has replaced cluster %s. The writes that it acknowledged after the backup are only"
                                        .formatted(kept.cluster())
                                + " in the old data directories of its members.",
                        HOW_TO_READ + " This notice ends when you remove the file " + kept.file() + " on " + member
                                + ".");
            case INVITED, UNKNOWN ->
                continuedFrom.isPresent() && kept.logIndex() > continuedFrom.getAsLong()
                        ? Alarm.warning(
                                DISCARDED,
                                "A recovery has discarded the writes from log index %d to %d of cluster %s. They are in %s."
                                        .formatted(
                                                continuedFrom.getAsLong() + 1, kept.logIndex(), kept.cluster(), where),
                                action)
                        : Alarm.warning(
                                KEPT,
                                "The data from before a recovery is kept in " + where
                                        + ". It may have writes that this cluster lacks.",
                                action);
        };
    }

    /** The log index from which the successor of this data's cluster has continued, if its survivor has reported it. */
    private static OptionalLong continuedFrom(KeptData kept, List<KeptData> all) {
        return all.stream()
                .filter(each -> each.role() == Role.SURVIVOR || each.role() == Role.INCOMPLETE_SURVIVOR)
                .filter(each -> each.cluster().equals(kept.cluster()))
                .mapToLong(KeptData::logIndex)
                .min();
    }
}
