package dev.paxoskv.node.data.recovery;

import dev.paxoskv.node.data.codec.StandingCodec;
import dev.paxoskv.node.data.storage.HeldDirectory;
import dev.paxoskv.node.data.storage.HistoryFile;
import dev.paxoskv.node.data.storage.OfflineLog;
import dev.paxoskv.node.data.storage.StorageEngine;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Configurations;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Advice;
import dev.paxoskv.node.paxos.standing.Exclusion;
import dev.paxoskv.node.paxos.standing.OtherClusters;
import dev.paxoskv.node.paxos.standing.Standing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The evidence for and against the member of a stopped node. */
public final class SavedStanding {
    private SavedStanding() {}

    /** Lets the first member of a new cluster tell the members of an old one that they are replaced. */
    static void replaces(Path directory, Created founded, ClusterId old) {
        List<String> others = founded.origin().members().stream()
                .map(Member::peerAddress)
                .filter(address -> !ListedPeer.same(address, founded.peerAddress()))
                .toList();
        Standing.State state = Standing.State.replacing(new OtherClusters.Predecessor(old, others));
        try {
            new HistoryFile(directory).write(StandingCodec.encode(founded.member(), state));
        } catch (IOException failure) {
            throw new StorageException(
                    "Cannot write to " + directory + ": " + failure + ". Check the free space, then try again.",
                    failure);
        }
    }

    /** Returns the cluster that the one of this member replaces. */
    public static Optional<ClusterId> replaced(Path directory, MemberId member) {
        return of(directory, member).others().replaced();
    }

    /** Whether another member has shown this one that it lacks data, so that it does not vote. */
    public static boolean isRolledBack(Path directory, MemberId member) {
        return of(directory, member).journal().rolledBack();
    }

    /** Returns the evidence with which the node would start. Like the node, it takes an unreadable file for an empty one. */
    public static Standing.State of(Path directory, MemberId member) {
        try {
            return StandingCodec.decode(member, new HistoryFile(directory).read());
        } catch (IOException _) {
            return Standing.State.empty();
        }
    }

    /** Checks a reason for which an exclusion must stay, and throws if it holds. */
    public interface Objection {
        /**
         * Looks for a node of a cluster that serves.
         *
         * @param addresses where to look
         * @param advice what to do instead of a readmission
         */
        void ifServing(ClusterId cluster, List<String> addresses, String advice);
    }

    /**
     * Ends the cause of the exclusion on request. Returns why the node would not serve after a start, also if that is another
     * cause behind the first one.
     *
     * @throws StorageException if the directory is in use or has no cluster, or if the member was removed
     */
    public static Optional<String> readmit(Path directory, StorageEngine engine, boolean overrules, Objection objection)
            throws IOException {
        try (HeldDirectory held = engine.hold(directory)) {
            if (held.content() != HeldDirectory.Content.DATA) {
                throw withoutCluster(directory);
            }
            try (OfflineLog data = held.read()) {
                Genesis genesis = data.genesis().orElseThrow(() -> withoutCluster(directory));
                Configuration latest = Configurations.of(
                                genesis, data.recovered().configurations())
                        .latest();

                HistoryFile file = new HistoryFile(directory);
                Standing.State saved = StandingCodec.decode(data.member(), file.read());
                Optional<Exclusion> found = judge(data.member(), saved, latest);
                if (overrules && found.isPresent()) {
                    switch (found.get().cause()) {
                        case REMOVED ->
                            throw new StorageException(found.get().text() + ". A removal cannot be taken back");
                        case SECOND_CLUSTER ->
                            saved.others()
                                    .rivals()
                                    .forEach(rival -> objection.ifServing(
                                            rival.cluster(), rival.addresses(), Advice.rivalServes()));
                        case ROLLED_BACK, DIVERGED ->
                            objection.ifServing(
                                    genesis.cluster(),
                                    latest.members().stream()
                                            .map(Member::peerAddress)
                                            .toList(),
                                    Advice.replacement(data.member()));
                        default -> {} // the members decide again at the next start, and no write depends on it
                    }
                    saved = saved.readmitted(found.get().cause());
                    file.write(StandingCodec.encode(data.member(), saved));
                }
                return judge(data.member(), saved, latest).map(Exclusion::text);
            }
        }
    }

    private static Optional<Exclusion> judge(MemberId member, Standing.State saved, Configuration latest) {
        Standing standing = new Standing(member, saved, 0, 0);
        standing.configured(List.of(latest));
        return Optional.ofNullable(standing.verdict().exclusion());
    }

    private static StorageException withoutCluster(Path directory) {
        return new StorageException(directory.toAbsolutePath() + " has no data of a member; check the path");
    }
}
