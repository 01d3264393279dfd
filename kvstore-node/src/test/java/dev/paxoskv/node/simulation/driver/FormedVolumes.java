package dev.paxoskv.node.simulation.driver;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.SimulatedVolume;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** The data directories of a newly formed cluster. They are created once, and each simulation starts with copies. */
final class FormedVolumes {
    private static final int ALPHA = 256;
    private static final long TIME_LIMIT_NANOS = 60_000_000_000L;

    private static final Map<List<Integer>, List<Formed>> FORMED = new HashMap<>();

    /** A member and its volume. */
    record Formed(MemberId member, SimulatedVolume volume) {}

    private FormedVolumes() {}

    /** Returns the volumes of the founding members, then those of the spares, which know the genesis as joining nodes do. */
    static List<Formed> of(int founders, int spares) {
        return FORMED.computeIfAbsent(List.of(founders, spares), _ -> form(founders, spares));
    }

    /** The member on the host with this index, as a voter. */
    static Member member(MemberId id, int index) {
        return new Member(id, "n" + index, Member.Role.VOTER, "p" + index, "h" + index, "g" + index);
    }

    private static List<Formed> form(int founders, int spares) {
        Scheduler scheduler = new Scheduler(new SplittableRandom(1), 0);
        Jdk.use(scheduler);
        List<Formed> volumes = new ArrayList<>();
        boolean[] done = new boolean[1];
        scheduler.process(0).run(() -> {
            List<NodeStorage> storages = new ArrayList<>();
            List<Member> members = new ArrayList<>();
            for (int i = 0; i < founders + spares; i++) {
                SimulatedVolume volume = new SimulatedVolume((request, file) -> {});
                NodeStorage storage =
                        volume.open(new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, 1, StorageListener.NONE));
                storages.add(storage);
                volumes.add(new Formed(storage.member(), volume));
                members.add(member(storage.member(), i));
            }
            Genesis genesis = new Genesis(Host.CLUSTER, ALPHA, new Configuration(1, members.subList(0, founders)));
            storages.forEach(storage -> storage.form(genesis));
            storages.forEach(NodeStorage::close);
            done[0] = true;
        });
        if (!scheduler.runUntil(TIME_LIMIT_NANOS, () -> done[0])) {
            throw new IllegalStateException("the simulated cluster was not formed");
        }
        return volumes;
    }
}
