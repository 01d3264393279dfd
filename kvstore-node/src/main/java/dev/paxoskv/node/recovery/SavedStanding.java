package dev.paxoskv.node.recovery;

import dev.paxoskv.node.codec.StandingCodec;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Configurations;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Exclusion;
import dev.paxoskv.node.paxos.standing.Standing;
import dev.paxoskv.node.storage.HeldDirectory;
import dev.paxoskv.node.storage.HistoryFile;
import dev.paxoskv.node.storage.OfflineLog;
import dev.paxoskv.node.storage.StorageEngine;
import dev.paxoskv.node.storage.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The evidence for and against the member of a stopped node. */
public final class SavedStanding {
    private SavedStanding() {}

    /** Lets the first member of a new cluster tell the members of an old one that they are replaced. */
    static void replaces(Path directory, MemberId founder, ClusterId old) {
        try {
            new HistoryFile(directory).write(StandingCodec.encode(founder, Standing.State.replacing(old)));
        } catch (IOException failure) {
            throw new StorageException(
                    "Cannot write to " + directory + ": " + failure + ". Check the free space, then try again.",
                    failure);
        }
    }

    /** Returns the cluster that the one of this member replaces. */
    public static Optional<ClusterId> replaced(Path directory, MemberId member) {
        return Optional.ofNullable(of(directory, member).others().replaced());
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

    /**
     * Ends the cause of the exclusion on request. Returns why the node would not serve after a start, also if that is another
     * cause behind the first one.
     *
     * @throws StorageException if the directory is in use or has no cluster, or if the member was removed
     */
    public static Optional<String> readmit(Path directory, StorageEngine engine, boolean overrules) throws IOException {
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
                    if (found.get().cause() == Exclusion.Cause.REMOVED) {
                        throw new StorageException(found.get().text() + ". A removal cannot be taken back");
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
