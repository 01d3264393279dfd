package dev.paxoskv.client.internal.wire;

import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Where a member runs, and how much it should lead. An unknown zone or host is empty. */
public record Placed(String zone, String host, int leaderPriority) {
    public static final Placed NOWHERE = new Placed("", "", 0);

    /** Returns the place of the most voters, if the others are no quorum. Each voter has one element, which may be empty. */
    public static Optional<String> holdingQuorum(List<String> places) {
        return places.stream()
                .filter(place -> !place.isEmpty() && 2 * Collections.frequency(places, place) >= places.size())
                .findFirst();
    }
}
