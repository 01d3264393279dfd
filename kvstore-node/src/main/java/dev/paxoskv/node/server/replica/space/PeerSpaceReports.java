package dev.paxoskv.node.server.replica.space;

import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.peers.MemberSpace;
import dev.paxoskv.node.statemachine.command.RequestSize;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** The last reports of the other members about the space on their volumes. Thread-safe. */
final class PeerSpaceReports {
    /** A member without a report for this time is down or disconnected. Members report every second. */
    private static final long SILENCE_NANOS = Duration.ofSeconds(4).toNanos();

    private final LongSupplier nanoTime;
    private final Map<MemberId, Report> reports = new TreeMap<>();

    private record Report(MemberSpace space, long atNanos) {}

    PeerSpaceReports(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    synchronized void heard(MemberId from, MemberSpace space) {
        reports.put(from, new Report(space, nanoTime.getAsLong()));
    }

    /** Removes all other members: any client may connect, and members can be removed. */
    synchronized void retain(Collection<MemberId> members) {
        reports.keySet().retainAll(members);
    }

    /** The members that last reported that they are full. */
    synchronized List<MemberId> full() {
        return reports.entrySet().stream()
                .filter(report -> report.getValue().space().isFull())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns those of these members that are reachable and have space. */
    synchronized List<MemberId> withRoom(Collection<MemberId> members) {
        return members.stream().filter(this::hasRoom).toList();
    }

    private boolean hasRoom(MemberId member) {
        Report report = reports.get(member);
        return report != null && !report.space().isFull() && nanoTime.getAsLong() - report.atNanos() < SILENCE_NANOS;
    }

    /** Returns the smallest size of the data on one of these members; 0 if unknown. */
    synchronized long leastUsedBytes(Collection<MemberId> members) {
        return members.stream()
                .map(reports::get)
                .filter(report -> report != null && report.space().usedBytes() > 0)
                .mapToLong(report -> report.space().usedBytes())
                .min()
                .orElse(0);
    }

    /** Lowers a size to what each of these members last allowed. One that has never reported does not count. */
    synchronized RequestSize allowed(RequestSize size, Collection<MemberId> members) {
        return reports.entrySet().stream()
                .filter(report -> members.contains(report.getKey()))
                .map(report -> report.getValue().space())
                .map(space -> new RequestSize(space.requestBytes(), space.txnOperations()))
                .reduce(size, RequestSize::atMost);
    }
}
