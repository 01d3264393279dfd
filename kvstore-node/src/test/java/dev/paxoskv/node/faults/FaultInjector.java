package dev.paxoskv.node.faults;

import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.faults.FaultPlan.Step;
import java.util.List;

/** Injects and ends faults. Not thread-safe. */
final class FaultInjector {
    private final FaultCluster cluster;
    private final NodeNetwork network;

    FaultInjector(FaultCluster cluster, NodeNetwork network) {
        this.cluster = cluster;
        this.network = network;
    }

    /** Injects all faults of a step, and returns an action that ends them. */
    Runnable start(Step step) {
        Member leader = cluster.awaitLeader();
        List<Member> followers = others(leader);
        Member follower = followers.get(step.follower());
        Member other = followers.get((step.follower() + 1) % followers.size());
        List<Runnable> ends = step.kinds().stream()
                .map(kind -> start(kind, leader, follower, other, step.percent()))
                .toList();
        return () -> ends.forEach(Runnable::run);
    }

    private Runnable start(FaultKind kind, Member leader, Member follower, Member other, int percent) {
        return switch (kind) {
            case LEADER_KILLED -> kill(leader);
            case FOLLOWER_KILLED -> kill(follower);
            case ALL_KILLED -> killAll();
            case LEADER_STOPPED -> stop(leader);
            case FOLLOWER_STOPPED -> stop(follower);
            case LEADER_CUT_OFF -> {
                drop(leader, others(leader));
                yield drop(others(leader), leader);
            }
            case LEADER_NOT_HEARD -> drop(others(leader), leader);
            case LEADER_DEAF -> drop(leader, others(leader));
            case LINK_CUT -> {
                drop(leader, List.of(follower));
                yield drop(follower, List.of(leader));
            }
            case PACKET_LOSS -> losePackets(percent);
            case LEADER_DISK_HUNG -> freeze(leader);
            case FOLLOWER_DISK_HUNG -> freeze(follower);
            case LEADER_DISK_FULL -> fill(leader);
            case FOLLOWER_DISK_FULL -> fill(follower);
            case LEADERSHIP_TRANSFERRED -> {
                cluster.command("leader", "transfer", follower.name());
                yield this::nothing;
            }
            case LEADER_REPLACED -> {
                cluster.replace(leader);
                yield this::nothing;
            }
            case FOLLOWER_DISK_LOST -> {
                cluster.replaceLost(follower);
                yield this::nothing;
            }
            case ROLLING_RESTART -> restartEach();
            case OVERLOAD -> overload(other, follower);
        };
    }

    private List<Member> others(Member one) {
        return cluster.members().stream().filter(member -> !member.equals(one)).toList();
    }

    /** Ends a fault that ends by itself. */
    private void nothing() {}

    private static Runnable kill(Member member) {
        member.process().kill();
        return () -> member.process().start();
    }

    /** Restarts the nodes immediately, as after a power loss. */
    private Runnable killAll() {
        cluster.members().parallelStream().forEach(member -> member.process().kill());
        cluster.members().forEach(member -> member.process().start());
        return this::nothing;
    }

    private static Runnable stop(Member member) {
        member.process().pause();
        return () -> member.process().resume();
    }

    private Runnable drop(Member at, List<Member> from) {
        network.drop(at, from, 100);
        return network::heal;
    }

    private Runnable drop(List<Member> at, Member from) {
        at.forEach(member -> network.drop(member, List.of(from), 100));
        return network::heal;
    }

    private Runnable losePackets(int percent) {
        for (Member at : cluster.members()) {
            network.drop(at, others(at), percent);
        }
        return network::heal;
    }

    private Runnable freeze(Member member) {
        NodeDisk disk = cluster.disk(member);
        disk.freeze();
        return disk::thaw;
    }

    private Runnable fill(Member member) {
        NodeDisk disk = cluster.disk(member);
        disk.fill();
        return disk::free;
    }

    /** Restarts all members one by one. The leader transfers its leadership first. */
    private Runnable restartEach() {
        for (Member member : cluster.members()) {
            member.process().terminate();
            int exitCode = member.process().awaitEnd(FaultCluster.PATIENCE);
            if (exitCode != 0) {
                throw new IllegalStateException(member.name() + " ended with exit code " + exitCode + " after SIGTERM");
            }
            member.process().start();
            cluster.awaitReady();
        }
        return this::nothing;
    }

    private static Runnable overload(Member node, Member stopped) {
        Overload load = new Overload(node);
        Runnable resume = stop(stopped);
        Thread thread = Thread.ofVirtual().start(load);
        return () -> {
            resume.run();
            load.end();
            try {
                thread.join();
            } catch (InterruptedException interrupted) {
                throw new IllegalStateException("interrupted", interrupted);
            }
        };
    }
}
