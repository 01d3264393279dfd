package dev.paxoskv.client.internal.http;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses one member after the other for a request that cannot be hedged: a write or a watch. It hedges a check for readiness
 * instead, because a write to a member that hangs would have an unknown outcome. Used by one thread.
 */
final class Round {
    private final RestClient client;
    private final Rejections rejections;
    private final Set<Route> tried = new HashSet<>();
    private boolean chosen;
    private boolean ready;
    private boolean anyReady;

    Round(RestClient client, Rejections rejections) {
        this.client = client;
        this.rejections = rejections;
    }

    /**
     * Returns the next member, or null at the end of the round. One that is not ready comes last, since it waits for a leader.
     *
     * @param repeats whether another round follows, which is better than waiting for members that hang or are cut off
     */
    @Nullable Route next(Deadline deadline, boolean repeats) {
        boolean single = client.routes().isSingle();
        List<Route> left = untried();
        if (left.isEmpty() || client.isStopped() || deadline.left() <= 0) {
            return null;
        }
        ready = false;
        Route route = single || client.routes().isFresh(left.get(0)) ? left.get(0) : probe(deadline, repeats && chosen);
        if (route == null || client.isStopped() || deadline.left() <= 0) {
            return null;
        }
        chosen = true;
        tried.add(route);
        return route;
    }

    /** A member that has sent a write back can still keep it until it has a leader, if no other member is ready. */
    void keepAsLastResort(Route route) {
        tried.remove(route);
        chosen = false;
    }

    /** Whether the last choice has just said that it is ready. */
    boolean isReady() {
        return ready;
    }

    private List<Route> untried() {
        return client.routes().all().stream()
                .filter(route -> !tried.contains(route))
                .toList();
    }

    private @Nullable Route probe(Deadline deadline, boolean hurries) {
        Route unready = null;
        try (Race race = new Race(client, () -> ClusterCalls.NODE_READY, deadline, this::untried)) {
            if (hurries) {
                race.hurry();
            }
            for (Attempt attempt = race.next(); attempt != null; attempt = race.next()) {
                try {
                    ready = attempt.get().status() != 503; // any other status can be that of a proxy without this path
                    if (ready) {
                        anyReady = true;
                        return attempt.route();
                    }
                    unready = unready == null ? attempt.route() : unready;
                    race.hurry();
                } catch (IOException e) {
                    tried.add(attempt.route());
                    rejections.add(attempt.route(), e);
                }
            }
        }
        return hurries && anyReady ? null : unready;
    }
}
