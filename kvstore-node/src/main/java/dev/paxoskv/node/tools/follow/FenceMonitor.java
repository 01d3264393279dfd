package dev.paxoskv.node.tools.follow;

import dev.paxoskv.etcd.MaintenanceGrpc;
import dev.paxoskv.etcd.StatusRequest;
import dev.paxoskv.etcd.StatusResponse;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import io.grpc.Context;
import java.time.Duration;
import java.util.List;

/**
 * Polls the status of each member of a fenced etcd, because a stopped one cannot tell whether it was disarmed. The status needs no
 * quorum. Unlike a watch, it does not count as a client, and does not delay a graceful stop. Thread-safe.
 */
final class FenceMonitor implements AutoCloseable {
    private static final Duration ROUND = Duration.ofMillis(10);
    private static final Duration RECONNECT = Duration.ofMillis(250);

    private final Context.CancellableContext requests = Context.ROOT.withCancellation();
    private volatile boolean isBroken;

    /** @param members each has the address of one member */
    FenceMonitor(List<Source> members, Stage copied) {
        for (Source member : members) {
            Thread.ofPlatform().daemon().name("fence-monitor").start(requests.wrap(() -> poll(member, copied)));
        }
    }

    boolean isBroken() {
        return isBroken;
    }

    private void poll(Source member, Stage copied) {
        boolean hadFence = false;
        while (!isBroken && !requests.isCancelled()) {
            try {
                StatusResponse status =
                        member.store().call(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
                if (status.getHeader().getClusterId() != member.clusterId()) {
                    return; // the switch has redirected the address
                }
                boolean hasFence = member.showsFence(status, copied.attempt());
                // a member that has never shown the fence may only be behind, so a quorum decides
                if (status.getHeader().getRevision() > copied.finalRevision()
                        || (!hasFence && (hadFence || !member.fences().contains(copied.attempt())))) {
                    isBroken = true;
                }
                hadFence = hasFence;
                TimeLimit.sleep(ROUND);
            } catch (FollowException | StoreFailure _) {
                hadFence = false; // after a restart, it may be behind again
                TimeLimit.sleep(RECONNECT);
            }
        }
    }

    @Override
    public void close() {
        requests.close();
    }
}
