package dev.paxoskv.node.paxos.preference;

import dev.paxoskv.node.paxos.PaxosNode;
import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.simulation.ScriptedCluster;
import dev.paxoskv.node.simulation.faults.Tamper;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A simulated cluster under writes, with all oracles, in which each process has a {@link LeaderPreference}. */
final class PreferringCluster {
    private static final long STEP_MILLIS = 10_000;

    /** The clock of the preference runs ten times as fast as that of the protocol, so that hours are cheap. */
    private static final int STEP_TICKS = 50;

    final ScriptedCluster script;
    final int[] priorities;
    int transfers;

    private final Map<Integer, Running> running = new TreeMap<>();
    private long now;

    private record Running(long since, LeaderPreference preference) {}

    /** Starts a cluster that the last node leads. */
    PreferringCluster(long seed, int... wanted) {
        script = new ScriptedCluster(wanted.length, 8, Tuning.defaults(), seed, Tamper.Factory.NONE);
        priorities = wanted.clone();
        script.run(200);
        script.transfer("first", 0, wanted.length - 1);
        script.run(100);
        for (int node = 0; node < wanted.length; node++) {
            running.put(node, new Running(0, new LeaderPreference()));
        }
    }

    void crash(int node) {
        if (running.remove(node) != null) {
            script.crash(node);
        }
    }

    void restart(int node) {
        crash(node);
        script.restart(node);
        running.put(node, new Running(now + 1, new LeaderPreference()));
    }

    /** Returns the leader after this time. */
    int run(int seconds) {
        for (long end = now + 1000L * seconds; now < end; ) {
            running.keySet().stream().findFirst().ifPresent(node -> script.put("put", node, "k" + now, "v"));
            script.run(STEP_TICKS);
            now += STEP_MILLIS;
            running.forEach(this::observe);
        }
        return script.leader();
    }

    private void observe(int node, Running process) {
        PaxosNode.Status status = script.status(node);
        List<MemberId> ids = IntStream.range(0, priorities.length)
                .mapToObj(each -> script.member(each).id())
                .toList();
        List<LeaderPreference.Voter> serving = new ArrayList<>();
        running.forEach((other, its) -> {
            PaxosNode.Progress progress = status.progress().get(ids.get(other));
            serving.add(new LeaderPreference.Voter(
                    ids.get(other),
                    priorities[other],
                    now - its.since(),
                    running.size() - 1,
                    progress != null && progress.keepsUp()));
        });
        process.preference()
                .observe(now, ids.get(node), status.leader(), ids, serving)
                .ifPresent(target -> {
                    transfers++;
                    script.transfer("preferred", node, ids.indexOf(target));
                });
    }
}
