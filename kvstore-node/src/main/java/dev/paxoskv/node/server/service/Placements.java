package dev.paxoskv.node.server.service;

import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.client.internal.wire.MemberStatus;
import dev.paxoskv.client.internal.wire.Placed;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.model.Placement;
import dev.paxoskv.node.paxos.preference.LeaderPreference;
import dev.paxoskv.node.server.insight.ClusterStatus;
import dev.paxoskv.node.server.replica.ClusterAdmin;
import dev.paxoskv.node.server.replica.ClusterView;
import dev.paxoskv.node.server.service.members.AdminException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/** Keeps the placement of this member, remembers those of the others, and drives {@link LeaderPreference}. Thread-safe. */
public final class Placements {
    private static final Logger LOG = Logger.getLogger(Placements.class);

    private final Access access;
    private final ClusterAdmin cluster;
    private final long started = System.nanoTime();
    private final LeaderPreference preference = new LeaderPreference();
    private final Map<MemberId, Placed> known = new HashMap<>();

    Placements(Access access, ClusterAdmin cluster) {
        this.access = access;
        this.cluster = cluster;
    }

    /** The placement of this member. */
    public Placed own() {
        return access.meter().vitals().placement();
    }

    /**
     * Changes the placement of this member until its process ends, because the next one may run elsewhere.
     *
     * @param expected the member that the client means; {@link MemberId#NONE} for any
     */
    public synchronized Placed place(RequestContext request, Supplier<MemberId> expected, AdminWire.Place change) {
        access.administerNode(request, "place the member");
        MemberId self = access.node().status().member();
        MemberId meant = expected.get();
        if (!meant.equals(MemberId.NONE) && !meant.equals(self)) {
            throw new AdminException(
                    AdminException.Kind.NODE_MISMATCH,
                    "this node is member " + self + ", not " + meant + "; send the request to that member");
        }
        Placed before = own();
        try {
            access.meter()
                    .vitals()
                    .place(new Placement(
                            Objects.requireNonNullElse(change.zone(), before.zone()),
                            Objects.requireNonNullElse(change.host(), before.host()),
                            Objects.requireNonNullElse(change.leaderPriority(), (long) before.leaderPriority())));
        } catch (IllegalArgumentException invalid) {
            throw new AdminException(AdminException.Kind.INVALID, String.valueOf(invalid.getMessage()));
        }
        return own();
    }

    /** Returns the last placement that each of these members has reported. */
    synchronized Map<MemberId, Placed> remember(List<ClusterStatus.Reported> members) {
        known.keySet()
                .retainAll(members.stream().map(each -> each.member().id()).toList());
        for (ClusterStatus.Reported each : members) {
            MemberStatus status = each.status();
            if (status != null) {
                known.compute(each.member().id(), (_, _) -> status.placement());
            }
        }
        return Map.copyOf(known);
    }

    /** Transfers the leadership if that is due. Does not block. */
    synchronized void steer(ClusterStatus all) {
        ClusterView view = cluster.view();
        Map<MemberId, String> voters = new HashMap<>();
        List<LeaderPreference.Voter> serving = new ArrayList<>();
        for (ClusterStatus.Reported each : all.members()) {
            MemberId id = each.member().id();
            MemberStatus status = each.status();
            if (each.member().role() == Member.Role.VOTER) {
                voters.put(id, each.member().name());
                if (status != null && status.ready()) {
                    ClusterView.Progress progress = view.peers().get(id);
                    serving.add(new LeaderPreference.Voter(
                            id,
                            all.placements().getOrDefault(id, Placed.NOWHERE).leaderPriority(),
                            status.uptimeMillis(),
                            status.roundTrips().size(),
                            view.configCommitted() && progress != null && progress.keepsUp() && all.isSound(status)));
                }
            }
        }
        long now = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - started);
        preference
                .observe(now, view.node().member(), view.node().leader(), voters.keySet(), serving)
                .ifPresent(target -> {
                    var _ = cluster.transfer(target)
                            .whenComplete((outcome, failure) -> LOG.infof(
                                    "transferring the leadership to %s, because it has a higher leader priority: %s",
                                    voters.get(target), failure == null ? outcome : failure.getMessage()));
                });
    }
}
