package dev.paxoskv.node.data.recovery;

import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshot;
import dev.paxoskv.node.data.storage.HeldDirectory;
import dev.paxoskv.node.data.storage.StorageEngine;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.paxos.model.ClusterId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Restores a snapshot into an empty directory, which becomes the data directory of a new cluster's first member. If it is
 * interrupted, the directory is either complete, or no node starts on it. Run it again with the same cluster id to complete
 * it, or to find that it is complete.
 *
 * <p>The new cluster has one member, and others join with empty disks. Restoring one file into several directories as one
 * cluster would need a genesis with the ids of all members, before any of them exists.
 */
public final class Restore {
    private Restore() {}

    /**
     * Restores.
     *
     * @param snapshot the snapshot; not read if everything is done already
     * @param engine the storage engine of the directory
     * @param directory where; missing, empty, or left by an earlier run
     * @param founder the new cluster's only member
     * @param cluster the new cluster's id
     * @param bump raises the revision
     * @param continuation whether the leases stay
     * @return the new cluster
     * @throws dev.paxoskv.node.data.snapshot.SnapshotException if the snapshot is damaged, or not for this build
     * @throws StorageException if the directory holds anything else, or cannot be written
     * @throws E if the snapshot cannot be read
     */
    public static <E extends Exception> RestoreResult run(
            SnapshotOrigin<E> snapshot,
            StorageEngine engine,
            Path directory,
            FirstMember founder,
            ClusterId cluster,
            RevisionBump bump,
            Continuation continuation)
            throws E {
        return run(engine, directory, cluster, (Builder<E>) held -> {
            boolean wasEmpty = held.content() == HeldDirectory.Content.EMPTY;
            AtomicBoolean refused = new AtomicBoolean();
            SnapshotOrigin<E> checked = sink -> snapshot.readInto(sink.after(header -> {
                refused.set(true);
                snapshot.check(header);
                refused.set(false);
            }));
            try {
                return Replacement.build(held, engine, founder, cluster, bump, continuation, checked);
            } finally {
                if (wasEmpty && refused.get()) {
                    held.abandonReplacement();
                }
            }
        });
    }

    /**
     * Restores a snapshot of etcd in the same way.
     *
     * @param snapshot not read if everything is done already
     * @throws IOException if it cannot be read
     */
    public static RestoreResult fromEtcd(
            EtcdSnapshot snapshot,
            StorageEngine engine,
            Path directory,
            FirstMember founder,
            ClusterId cluster,
            RevisionBump bump,
            Continuation continuation)
            throws IOException {
        return run(engine, directory, cluster, (Builder<IOException>)
                held -> Replacement.build(held, engine, founder, cluster, bump, continuation, snapshot));
    }

    /** The same for a cluster that follows that etcd until a cut-over. */
    public static RestoreResult following(
            EtcdSnapshot snapshot, StorageEngine engine, Path directory, FirstMember founder, ClusterId cluster)
            throws IOException {
        return run(engine, directory, cluster, (Builder<IOException>) held ->
                Replacement.build(held, engine, founder, cluster, RevisionBump.NONE, Continuation.FOLLOWING, snapshot));
    }

    /**
     * Returns the cluster if an earlier run has done everything.
     *
     * @throws StorageException if the directory holds anything else, or cannot be written
     */
    public static Optional<AlreadyCreated> earlier(StorageEngine engine, Path directory, ClusterId cluster) {
        try (HeldDirectory held = engine.hold(directory)) {
            return earlier(held, directory, cluster);
        }
    }

    private static Optional<AlreadyCreated> earlier(HeldDirectory held, Path directory, ClusterId cluster) {
        Optional<AlreadyCreated> there = AlreadyCreated.in(held);
        Optional<AlreadyCreated> done = there.filter(data -> data.isOf(cluster));
        if (done.isEmpty()) {
            requireNoData(held, directory, there);
        } else {
            held.abandonReplacement();
        }
        return done;
    }

    private interface Builder<E extends Exception> {
        Created build(HeldDirectory held) throws E;
    }

    private static <E extends Exception> RestoreResult run(
            StorageEngine engine, Path directory, ClusterId cluster, Builder<E> builder) throws E {
        try (HeldDirectory held = engine.hold(directory)) {
            Optional<AlreadyCreated> done = earlier(held, directory, cluster);
            if (done.isPresent()) {
                return done.get();
            }
            Created founded = builder.build(held);
            held.replace();
            return founded;
        }
    }

    private static void requireNoData(HeldDirectory held, Path directory, Optional<AlreadyCreated> there) {
        if (there.isPresent() && there.get().interrupted()) {
            throw new StorageException(directory.toAbsolutePath()
                    + " contains the new cluster " + there.get().genesis().cluster()
                    + " of an earlier, interrupted restore, which is complete now."
                    + " Start a node with this directory, or choose an empty one.");
        }
        if (held.content() == HeldDirectory.Content.DATA) {
            throw new StorageException(directory.toAbsolutePath() + " contains the data of a node"
                    + there.map(data -> " of cluster " + data.genesis().cluster())
                            .orElse("")
                    + ". Choose an empty directory; nothing was changed.");
        }
    }
}
