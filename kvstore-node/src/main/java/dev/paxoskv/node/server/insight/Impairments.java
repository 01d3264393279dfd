package dev.paxoskv.node.server.insight;

import dev.paxoskv.client.internal.wire.Alarm;
import dev.paxoskv.node.paxos.model.Impairment;
import dev.paxoskv.node.paxos.model.Member;
import java.util.Optional;
import java.util.stream.Stream;

/** The alarms for the {@link Impairment} of a member. */
final class Impairments {
    private Impairments() {}

    /** A newer version may report an impairment that this one does not know. */
    static Optional<Alarm> of(ClusterStatus.Reported reported) {
        String name = reported.host() == null ? null : reported.host().report().impairment();
        return Stream.of(Impairment.values())
                .filter(known -> Vitals.lowerCase(known).equals(name))
                .findFirst()
                .map(impairment -> alarm(reported.member(), impairment));
    }

    private static Alarm alarm(Member member, Impairment impairment) {
        return switch (impairment) {
            case CUT_OFF ->
                alarm(member, "is cut off from the leader.", "Check the network between this member and the others.");
            case HUNG_DISK ->
                alarm(
                        member,
                        "has a disk that does not respond, so it does not vote.",
                        "Check its disk and the kernel log. If the disk does not recover, replace the member.");
            case RELAYED ->
                alarm(
                        member,
                        "has no link to the leader, so another member relays its requests.",
                        "Check the network between this member and the leader.");
            case BAD_LINKS ->
                alarm(
                        member,
                        "has links that lose or delay packets.",
                        "Check the network of this member, and its CPU.");
            case STANDSTILL ->
                alarm(
                        member,
                        "applies no writes, although other members do.",
                        "Check its CPU, its disk and its log. If this lasts, restart it.");
        };
    }

    private static Alarm alarm(Member member, String problem, String action) {
        return ClusterStatus.alarm(member, "impaired", problem, action);
    }
}
