package dev.paxoskv.operator.observe;

import dev.paxoskv.operator.admin.NodeAddress;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import io.javaoperatorsdk.operator.processing.event.Event;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Starts a reconciliation when a member of a stable cluster fails. If its Kubernetes node has died, no object changes for
 * most of a minute. The checks cost the API server nothing, and their results reach no decision.
 *
 * <p>Thread-safe.
 */
public final class MemberPulse extends AbstractEventSource<Void, PaxosKVCluster> {

    private final Observer observer;
    private final Duration interval;
    private final Map<ResourceID, Thread> watchers = new ConcurrentHashMap<>();

    public MemberPulse(Observer observer, Duration interval) {
        super(Void.class);
        this.observer = observer;
        this.interval = interval;
    }

    @Override
    public Set<Void> getSecondaryResources(PaxosKVCluster cluster) {
        return Set.of();
    }

    /** Checks the members of a cluster for a time, instead of those of an earlier call. */
    public void watch(ResourceID cluster, Collection<NodeAddress> members, Duration time) {
        List<NodeAddress> copy = List.copyOf(members);
        long checks = time.dividedBy(interval);
        Thread watcher = Thread.ofVirtual().name("member-pulse").unstarted(() -> check(cluster, copy, checks));
        watchers.put(cluster, watcher);
        watcher.start();
    }

    private void check(ResourceID cluster, List<NodeAddress> members, long checks) {
        try {
            // The next reconciliation takes the place of the last check.
            for (long check = 1; check < checks; check++) {
                Thread.sleep(interval);
                if (!isRunning() || !Thread.currentThread().equals(watchers.get(cluster))) {
                    return;
                }
                if (!observer.areReady(members)) {
                    getEventHandler().handleEvent(new Event(cluster));
                    return;
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            watchers.remove(cluster, Thread.currentThread());
        }
    }
}
