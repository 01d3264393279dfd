package dev.paxoskv.node.tools.follow;

import dev.paxoskv.etcd.ApplyRevisionsRequest;
import dev.paxoskv.etcd.CopiedChange;
import dev.paxoskv.etcd.CopiedRevision;
import dev.paxoskv.etcd.FollowStatus;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import dev.paxoskv.node.tools.etcd.WatchConnection;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies etcd's revisions, many in each request. It skips what another follower has copied. After a failure of the cluster, it
 * keeps its batch and its place in etcd's history, so that etcd sends nothing again. A revision never reaches the cluster before
 * the changes of users that precede it. Used by one thread.
 */
public final class RevisionCopy implements AutoCloseable {
    private static final int BATCH_BYTES = 512 << 10;
    /** More than the fields around a revision, and around all of a request. */
    private static final int FRAMING_BYTES = 64;

    private static final int COMPARED_CHANGES = 128;
    /** The question for the users goes through etcd's log, so an idle etcd gets it less often. */
    private static final long IDLE_USERS_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Source source;
    private final Target target;
    private final SourceHistory history;
    private final UserCopy users;
    private final NavigableMap<Long, CopiedRevision> batch = new TreeMap<>();
    /** The revision that etcd has sent, and that is not in the batch yet. */
    private @Nullable Revision held;

    private long nextUsers = System.nanoTime();
    private long received;
    private long applied;
    private int batchBytes;
    private int requestBytes;

    public RevisionCopy(Source source, Target target, Duration silence, Path workDirectory, Consumer<String> log) {
        this.source = source;
        this.target = target;
        try {
            WatchConnection.checkWorkDirectory(workDirectory);
        } catch (IOException e) {
            log.accept("warning: cannot use --work-dir, so a backlog may delay etcd's writes: " + Causes.of(e));
        }
        SourceSnapshots snapshots = new SourceSnapshots(source, workDirectory);
        history = new SourceHistory(source, snapshots, silence, workDirectory, log);
        users = new UserCopy(source, target, snapshots, log);
    }

    /** Makes the copy fail where it would otherwise watch a long backlog. */
    public void requireSnapshots() {
        history.requireSnapshots();
    }

    /** Copies all that etcd had committed at the time of the call, and returns the revision that it had then. */
    long catchUp(Stage stage) {
        FollowStatus status = target.usableStatus();
        if (!Stage.of(status).equals(stage)) {
            throw Cutover.overtaken();
        }
        if (status.getRevision() < applied) {
            disconnect(); // the cluster was recovered from an older state
        }
        applied = status.getRevision();
        requestBytes = status.getMaxRequestBytes() - FRAMING_BYTES;
        long goal = source.revision();
        target.requireNotAhead(applied, goal);
        history.limitBacklog(goal - received);
        if (!history.isOpen() && batch.isEmpty()) {
            resume(stage, goal); // at once, because etcd may compact while the users are copied
        }
        if (goal > applied || System.nanoTime() - nextUsers >= 0) {
            users.catchUp(stage);
            nextUsers = System.nanoTime() + IDLE_USERS_NANOS;
        }
        copyUpTo(stage, goal);
        return goal;
    }

    /** Copies only the users and roles. */
    void catchUpUsers(Stage stage) {
        users.catchUp(stage);
    }

    private void copyUpTo(Stage stage, long goal) {
        // an idle watch is read too, to notice its end
        while (received < goal || (held == null ? history.hasMore() : held.number() <= goal)) {
            if (held != null) {
                accept(stage, held);
                held = null;
            } else if (history.isOpen()) {
                held = history.next();
            } else {
                flush(stage);
                resume(stage, goal);
            }
        }
        flush(stage);
    }

    /**
     * Watches from the last copied revision, and not from the next one. If etcd has compacted exactly the first revision of a
     * watch, some versions omit its deletions without an error.
     */
    private void resume(Stage stage, long goal) {
        while (source.hasCompacted(applied)) {
            long lost = applied;
            applied = target.status().getRevision();
            if (applied == lost) {
                throw target.giveUp("etcd has compacted revision " + lost + ", at which the copy ends", List.of());
            }
        }
        received = applied;
        if (stage.isFollowing()) {
            history.open(applied, goal);
        } else {
            history.watchFrom(applied); // a fenced etcd has no writes to delay
        }
    }

    /** May be repeated after a failure. */
    private void accept(Stage stage, Revision revision) {
        if (revision.number() == received) {
            flush(stage);
            compare(revision);
            return;
        }
        if (revision.number() != received + 1) {
            throw target.giveUp("etcd sent revision " + revision.number() + " after " + received, List.of());
        }
        if (revision.number() > applied) {
            requireShortKeys(stage, revision);
            try {
                add(
                        stage,
                        revision.number(),
                        CopiedRevision.newBuilder()
                                .addAllChanges(changes(stage, revision))
                                .build());
            } catch (Target.AlreadyCopied _) {
                applied = Math.max(applied, revision.number());
            }
        }
        received = revision.number();
    }

    private void requireShortKeys(Stage stage, Revision revision) {
        int limit = Limits.DEFAULT.maxKeyBytes();
        if (revision.changes().stream()
                .anyMatch(change -> change.put() != null && change.key().size() > limit)) {
            flush(stage);
            throw target.giveUp(
                    "revision " + revision.number() + " has a key of more than " + limit + " bytes",
                    List.of("First delete that key in etcd, and compact etcd"));
        }
    }

    private void compare(Revision copied) {
        if (copied.number() < target.status().getCompactRevision()) {
            return;
        }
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

    private void add(Stage stage, long number, CopiedRevision revision) {
        int bytes = revision.getSerializedSize() + FRAMING_BYTES;
        if (batchBytes + bytes > Math.min(BATCH_BYTES, requestBytes)) {
            flush(stage);
        }
        if (bytes > requestBytes) {
            throw new FollowException(
                    Kind.FAILED,
                    "revision " + number + " has " + bytes
                            + " bytes, and the cluster accepts " + requestBytes
                            + ". " + Target.RAISE_LIMIT);
        }
        batch.put(number, revision);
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
            if (failure.says(ErrorCode.VALUE_TOO_LARGE.message())) {
                throw new FollowException(
                        Kind.FAILED,
                        "revision " + (applied + 1) + " is too large for the cluster. " + Target.RAISE_LIMIT);
            }
            if (!failure.says(ErrorCode.COPY_DIFFERS.message())) {
                throw failure;
            }
            throw target.giveUp("the cluster cannot apply a revision after " + applied, List.of(failure.getMessage()));
        }
        batch.clear();
        batchBytes = 0;
    }

    /** Ends the watch until the next call, and forgets what the cluster has not got. */
    void disconnect() {
        history.disconnect();
        held = null;
        batch.clear();
        batchBytes = 0;
    }

    @Override
    public void close() {
        history.close();
    }
}
