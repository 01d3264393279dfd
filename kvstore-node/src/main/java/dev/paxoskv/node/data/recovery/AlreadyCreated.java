package dev.paxoskv.node.data.recovery;

import dev.paxoskv.node.data.storage.HeldDirectory;
import dev.paxoskv.node.data.storage.HeldDirectory.Content;
import dev.paxoskv.node.data.storage.OfflineLog;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.Optional;

/**
 * A cluster that an earlier run of the same command has founded. A caller that chooses the new cluster's id once can repeat
 * the command until it succeeds. The data appears in the directory in one step, so if the directory belongs to that cluster,
 * everything is complete.
 *
 * @param genesis the genesis of the cluster
 * @param member the directory's member
 * @param interrupted whether this call completed the interrupted earlier run
 */
public record AlreadyCreated(Genesis genesis, MemberId member, boolean interrupted) implements RestoreResult {

    /** Returns the cluster of a directory, with any id. First completes an interrupted replacement of the data. */
    static Optional<AlreadyCreated> in(HeldDirectory held) {
        boolean interrupted = held.content() == Content.HALF_REPLACED;
        if (interrupted) {
            held.replace();
        }
        if (held.content() != Content.DATA) {
            return Optional.empty();
        }
        try (OfflineLog log = held.read()) {
            return log.genesis().map(genesis -> new AlreadyCreated(genesis, log.member(), interrupted));
        }
    }

    boolean isOf(ClusterId cluster) {
        return genesis.cluster().equals(cluster);
    }
}
