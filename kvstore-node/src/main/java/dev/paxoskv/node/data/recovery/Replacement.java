package dev.paxoskv.node.data.recovery;

import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshot;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSummary;
import dev.paxoskv.node.data.storage.HeldDirectory;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageEngine;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.statemachine.command.Limits;
import java.io.IOException;
import java.nio.file.Path;

/** Builds the data of a new cluster's only member next to the existing data of a directory. */
final class Replacement {
    /** The slot of a state that has none. Not 0: members that join would begin with an empty state there. */
    private static final long FIRST_SLOT = 1;

    private Replacement() {}

    /** Builds the data, ready for {@link HeldDirectory#replace()}; deletes it if that fails. */
    static <E extends Exception> Created build(
            HeldDirectory held,
            StorageEngine engine,
            FirstMember founder,
            ClusterId cluster,
            RevisionBump bump,
            Continuation continuation,
            SnapshotOrigin<E> origin)
            throws E {
        return buildWith(held, engine, founder, cluster, bump, continuation, (Content<E>) foundation -> {
            origin.readInto(foundation);
            return foundation.complete();
        });
    }

    /** The same with a snapshot of etcd. */
    static Created build(
            HeldDirectory held,
            StorageEngine engine,
            FirstMember founder,
            ClusterId cluster,
            RevisionBump bump,
            Continuation continuation,
            EtcdSnapshot snapshot)
            throws IOException {
        return buildWith(held, engine, founder, cluster, bump, continuation, (Content<IOException>) foundation -> {
            EtcdSummary read = snapshot.readInto(foundation.beginImport(), Limits.DEFAULT, FIRST_SLOT);
            return foundation.complete(read, FIRST_SLOT);
        });
    }

    /** Fills a foundation and completes it. */
    private interface Content<E extends Exception> {
        Created fill(ClusterCreator foundation) throws E;
    }

    private static <E extends Exception> Created buildWith(
            HeldDirectory held,
            StorageEngine engine,
            FirstMember founder,
            ClusterId cluster,
            RevisionBump bump,
            Continuation continuation,
            Content<E> content)
            throws E {
        boolean built = false;
        try {
            Created founded;
            Path building = held.beginReplacement();
            try (NodeStorage fresh = engine.open(building, StorageOptions.withoutLog());
                    ClusterCreator foundation = new ClusterCreator(fresh, founder, cluster, bump, continuation)) {
                fresh.space().stopWaiting(); // on a full volume, the command must fail
                founded = content.fill(foundation);
            }
            if (founder.replaces() != null) {
                SavedStanding.replaces(building, founded, founder.replaces());
            }
            built = true;
            return founded;
        } finally {
            if (!built) {
                giveUp(held);
            }
        }
    }

    /** Frees the space. A directory without data stays unfinished, or a node would found an empty cluster in it. */
    private static void giveUp(HeldDirectory held) {
        if (held.content() == HeldDirectory.Content.UNFINISHED) {
            held.beginReplacement();
        } else {
            held.abandonReplacement();
        }
    }
}
