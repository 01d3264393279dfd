package dev.paxoskv.node.server.service.lock;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/** The places that this node has most recently reported as first to their clients. Any thread may call. */
final class Grants {
    private static final int REMEMBERED = 1024;

    private final SequencedSet<Place> places = new LinkedHashSet<>();

    private record Place(long lease, long createRevision) {}

    synchronized void add(Claim claim) {
        places.addLast(new Place(claim.lease(), claim.createRevision()));
        if (places.size() > REMEMBERED) {
            places.removeFirst();
        }
    }

    synchronized boolean contains(Claim claim) {
        return places.contains(new Place(claim.lease(), claim.createRevision()));
    }
}
