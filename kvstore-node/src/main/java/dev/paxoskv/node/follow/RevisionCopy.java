package dev.paxoskv.node.follow;

import dev.paxoskv.etcd.ApplyRevisionsRequest;
import dev.paxoskv.etcd.CopiedChange;
import dev.paxoskv.etcd.CopiedRevision;
import dev.paxoskv.etcd.FollowStatus;
import dev.paxoskv.node.etcdclient.StoreFailure;
import dev.paxoskv.node.follow.FollowException.Kind;
import dev.paxoskv.node.network.Sockets;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import io.netty.channel.EventLoopGroup;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Copies etcd's revisions, many in each request. After a failure it continues at the cluster's revision, and it skips what
 * another follower has copied. Used by one thread.
 */
public final class RevisionCopy implements AutoCloseable {
    private static final int BATCH_BYTES = 512 << 10;
    /** More than the fields around a revision, and around all of a request. */
    private static final int FRAMING_BYTES = 64;

    private static final int COMPARED_CHANGES = 128;

    private final Source source;
    private final Target target;
    private final Duration silence;
    private final EventLoopGroup threads = Sockets.eventLoops(1, "watch-io");
    private final NavigableMap<Long, CopiedRevision> batch = new TreeMap<>();
    private @Nullable RevisionFeed feed;
    private long received;
    private long applied;
    private int batchBytes;
    private int requestBytes;

    public RevisionCopy(Source source, Target target, Duration silence) {
        this.source = source;
        this.target = target;
        this.silence = silence;
    }

    /** Copies all that etcd had committed at the time of the call, and returns the revision that it had then. */
    long catchUp(Stage stage) {
        try {
            FollowStatus status = target.usableStatus();
            if (!Stage.of(status).equals(stage)) {
                throw Cutover.overtaken();
            }
            applied = status.getRevision();
            requestBytes = status.getMaxRequestBytes() - FRAMING_BYTES;
            long goal = source.revision();
            if (goal < applied) {
                throw target.giveUp("etcd has gone back from revision " + applied + " to " + goal, List.of());
            }
            RevisionFeed open = feed != null ? feed : resume();
            // an idle watch is read too, to notice its end
            while (received < goal || (received == goal && open.hasMore())) {
                Revision next = open.next();
                if (next != null) {
                    accept(stage, next);
                }
            }
            flush(stage);
            return goal;
        } catch (RuntimeException failure) {
            disconnect();
            throw failure;
        }
    }

    /**
     * Watches from the last copied revision, and not from the next one. If etcd has compacted exactly the first revision of a
     * watch, some versions omit its deletions without an error.
     */
    private RevisionFeed resume() {
        while (source.hasCompacted(applied)) {
            long lost = applied;
            applied = target.status().getRevision();
            if (applied == lost) {
                throw target.giveUp("etcd has compacted revision " + lost + ", at which the copy ends", List.of());
            }
        }
        received = applied;
        RevisionFeed opened =
                source.atCurrentMember(member -> new RevisionFeed(source, member, applied, threads, silence));
        feed = opened;
        var _ = opened.next(); // the confirmation
        return opened;
    }

    private void accept(Stage stage, Revision revision) {
        if (revision.number() == received) {
            compare(revision);
            return;
        }
        if (revision.number() != received + 1) {
            throw target.giveUp("etcd sent revision " + revision.number() + " after " + received, List.of());
        }
        received = revision.number();
        if (received > applied) {
            try {
                add(
                        stage,
                        CopiedRevision.newBuilder()
                                .addAllChanges(changes(stage, revision))
                                .build());
            } catch (Target.AlreadyCopied _) {
                applied = Math.max(applied, received);
            }
        }
    }

    private void compare(Revision copied) {
        if (!copied.changes().stream()
                .limit(COMPARED_CHANGES)
                .allMatch(change -> Objects.equals(change.put(), target.get(change.key(), copied.number())))) {
            throw target.giveUp("revision " + copied.number() + " differs from that of etcd", List.of());
        }
    }

    private List<CopiedChange> changes(Stage stage, Revision revision) {
        if (!ShortForm.isWorthwhile(revision)) {
            return revision.changes().stream().map(Revision.Change::copied).toList();
        }
        flush(stage);
        return new ShortForm(revision, target.at(revision.number() - 1)).changes();
    }

    private void add(Stage stage, CopiedRevision revision) {
        int bytes = revision.getSerializedSize() + FRAMING_BYTES;
        if (batchBytes + bytes > Math.min(BATCH_BYTES, requestBytes)) {
            flush(stage);
        }
        if (bytes > requestBytes) {
            throw new FollowException(
                    Kind.FAILED,
                    "revision " + received + " has " + bytes
                            + " bytes, and the cluster accepts " + requestBytes
                            + ". Raise max-request-bytes on all nodes and"
                            + " repeat the command, or restore a new snapshot");
        }
        batch.put(received, revision);
        batchBytes += bytes;
    }

    private void flush(Stage stage) {
        try {
            while (batch.higherKey(applied) != null) {
                applied = target.apply(
                        stage,
                        source,
                        ApplyRevisionsRequest.newBuilder()
                                .setExpectedRevision(applied)
                                .addAllRevisions(batch.tailMap(applied, false).values()));
            }
        } catch (StoreFailure failure) {
            if (!failure.says(ErrorCode.COPY_DIFFERS.message())) {
                throw failure;
            }
            throw target.giveUp("the cluster cannot apply a revision after " + applied, List.of(failure.getMessage()));
        }
        batch.clear();
        batchBytes = 0;
    }

    /** Ends the watch until the next call, so that etcd keeps no backlog for it. */
    void disconnect() {
        if (feed != null) {
            feed.close();
            feed = null;
        }
        batch.clear();
        batchBytes = 0;
    }

    @Override
    public void close() {
        disconnect();
        var _ = threads.shutdownGracefully(100, 1000, TimeUnit.MILLISECONDS);
    }
}
