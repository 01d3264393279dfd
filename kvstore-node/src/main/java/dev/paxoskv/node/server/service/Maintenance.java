package dev.paxoskv.node.server.service;

import dev.paxoskv.node.data.snapshot.Rope;
import dev.paxoskv.node.data.snapshot.SnapshotFormat;
import dev.paxoskv.node.data.snapshot.SnapshotStream;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.admission.CallMemory;
import dev.paxoskv.node.server.replica.NodeAdmin;
import dev.paxoskv.node.server.replica.NodeAdmin.NodeIdentity;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.SnapshotService;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Reply;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The store as a whole, and this node. */
public final class Maintenance {
    private final Access access;
    private final ProbeReads probes;
    private final SnapshotService snapshots;
    private final NodeAdmin node;
    private final Overview overview;
    private volatile Instant snapshotSent = Instant.EPOCH;
    private volatile @Nullable TimeFile snapshotFile;

    Maintenance(Access access, SnapshotService snapshots, NodeAdmin node, Overview overview) {
        this.overview = overview;
        this.access = access;
        probes = new ProbeReads(access.node(), Duration.ofNanos(access.turns().timeoutNanos()));
        this.snapshots = snapshots;
        this.node = node;
    }

    /** A snapshot in the format of its file. The caller closes the bytes. */
    public record Snapshot(ClusterId cluster, long revision, Parts<SnapshotPart> bytes) {}

    /**
     * A part of a snapshot.
     *
     * @param remainingBytes an estimate of the size of all later parts; 0 only in the last one
     */
    public record SnapshotPart(Rope bytes, long remainingBytes) {}

    /**
     * The hash of all keys at a revision.
     *
     * @param storeRevision the newest revision of the state that was read
     */
    public record Hash(long value, long revision, long compactRevision, long storeRevision) {}

    /** The status of this node. Needs no other node. */
    public NodeStatus status(RequestContext request) {
        access.rights(request).requireLogin();
        return access.node().status();
    }

    /** The same for a request that only administrators may send. */
    public NodeStatus statusForAdministrator(RequestContext request) {
        access.rights(request).requireAdministrator();
        return access.node().status();
    }

    /** Asks all members whether they lack space. Only a member itself knows its alarm of the data quota. Needs no quorum. */
    public CompletableFuture<List<MemberId>> membersWithoutSpace(RequestContext request, Duration wait) {
        access.rights(request).requireLogin();
        return overview.withoutSpace(wait);
    }

    /** Ends a member's alarm of the data quota, and completes with whether there was one. */
    public CompletableFuture<Boolean> disarm(RequestContext request, MemberId member) {
        access.rights(request).requireAdministrator();
        return overview.disarm(request, member);
    }

    /** The identity and the addresses of this node. */
    public NodeIdentity identity(RequestContext request) {
        access.rights(request).requireLogin();
        return node.identity();
    }

    /** Completes with whether this node can read within the timeout of requests. Needs no login, and reveals no data. */
    public CompletableFuture<Boolean> probe(Consistency consistency) {
        return probes.read(consistency);
    }

    /** Deletes the history below a revision, and completes with the revision of the store. The space is freed later. */
    public CompletableFuture<Long> compact(RequestContext request, long revision) {
        return access.write(request, new Compact(revision), Reply.class).thenApply(Reply::revision);
    }

    /** Takes a linearizable snapshot, whose format is not newer than the given one. */
    public CompletableFuture<Snapshot> snapshot(RequestContext request, SnapshotFormat newest) {
        return access.administer(request, "read a snapshot").thenCompose(_ -> capture(request, newest));
    }

    /**
     * The same, but a node whose files are missing returns its last state, and decides with the users of that state. A regular
     * backup must not get it, because the other members may have gone on.
     */
    public CompletableFuture<Snapshot> rescue(RequestContext request, SnapshotFormat newest) {
        if (!access.node().lacksFiles()) {
            return snapshot(request, newest);
        }
        request.audit().administers("rescue a snapshot");
        access.rights(request).requireAdministrator();
        return capture(request, newest);
    }

    private CompletableFuture<Snapshot> capture(RequestContext request, SnapshotFormat newest) {
        return request.await(snapshots.snapshot()).thenApply(handle -> {
            SnapshotStream stream = new SnapshotStream(handle, newest);
            long expectedBytes = usedBytes(access.node().status());
            return new Snapshot(
                    handle.header().genesis().cluster(),
                    handle.header().revision(),
                    Parts.readingAhead(
                            access,
                            request.withoutClass(),
                            CallMemory.LARGEST_PART,
                            () -> nextPart(stream, expectedBytes),
                            handle::close));
        });
    }

    private Optional<SnapshotPart> nextPart(SnapshotStream stream, long expectedBytes) {
        Rope part = stream.next();
        if (part == null) {
            return Optional.empty();
        }
        long remainingBytes = stream.remainingBytes(expectedBytes);
        if (remainingBytes == 0) {
            snapshotSent = Instant.now();
            Optional.ofNullable(snapshotFile).ifPresent(file -> file.write(snapshotSent));
        }
        return Optional.of(new SnapshotPart(part, remainingBytes));
    }

    /** When a client last read a snapshot to its end; the start of 1970 if none has. */
    public Instant snapshotSent() {
        return snapshotSent;
    }

    /** Keeps that time in a file, so that it outlasts a restart. */
    public void rememberSnapshotIn(Path path) {
        TimeFile file = new TimeFile(path);
        file.read().ifPresent(time -> snapshotSent = time);
        snapshotFile = file;
    }

    /** The size of a node's data, or of its directory until the data was measured. */
    public static long usedBytes(NodeStatus status) {
        return status.space().usedBytes() > 0 ? status.space().usedBytes() : status.storedBytes();
    }

    /**
     * Hashes the whole store, to compare nodes. Those with the same compacted revision have the same hash.
     *
     * @param asked the revision; 0 or less for the current one
     */
    public CompletableFuture<Hash> hash(RequestContext request, Consistency consistency, long asked) {
        return access.state(request, consistency).thenCompose(view -> {
            view.authorization().requireAdministrator();
            if (asked > view.revision() && consistency == Consistency.STALE) {
                return hash(request, Consistency.LINEARIZABLE, asked); // the client may have it from another member
            }
            long revision = PointsInTime.readable(view, asked <= 0 ? view.revision() : asked);
            return access.hashes()
                    .run(
                            request,
                            () -> new Hash(
                                    view.hash(revision, request::requireClient),
                                    revision,
                                    view.compactRevision(),
                                    view.revision()));
        });
    }

    /** Starts to read all stored data of this node, to find damage. */
    public void scrub(RequestContext request) {
        access.administerNode(request, "start a scrub");
        node.scrub();
    }

    /**
     * Forms a cluster with this node as its only member. Blocks until the cluster is durable. The ids can throw if they
     * are invalid: a client without the permission is not told why.
     */
    public NodeAdmin.Bootstrap bootstrap(
            RequestContext request, Supplier<ClusterId> cluster, Supplier<MemberId> member) {
        access.administerNode(request, "form a cluster");
        return node.bootstrap(cluster.get(), member.get());
    }
}
