package dev.paxoskv.node.server.undo;

import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.data.undo.Cut;
import dev.paxoskv.node.data.undo.ErasureFile;
import dev.paxoskv.node.data.undo.SegmentFile;
import dev.paxoskv.node.data.undo.UndoFiles;
import dev.paxoskv.node.data.undo.UnreadableSegmentException;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.server.replica.request.Failures;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.replica.space.Expendable;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.undo.Erasures;
import dev.paxoskv.node.undo.History;
import dev.paxoskv.node.undo.MissingHistoryException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jboss.logging.Logger;

/**
 * The undo history of a member: the previous values of the keys that have changed, beyond compactions. It is no part of the
 * replicated state, and no failure of it stops the member. Thread-safe.
 */
public final class UndoHistory implements Expendable, AutoCloseable {
    private static final Logger LOG = Logger.getLogger(UndoHistory.class);

    private static final String TASK = "undo history";
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration END_LIMIT = Duration.ofSeconds(3);

    /** It takes at most this fraction of the space that the data leaves free. */
    private static final int SHARE_OF_FREE_SPACE = 4;

    /** An erasure stays apart from the others for this long after the retention, because the clocks of members differ. */
    private static final Duration ERASURE_MARGIN = Duration.ofDays(1);

    private final UndoOptions options;
    private final Surroundings around;
    private final UndoFiles files;
    private final ErasureFile erasures;
    private final Executor answers;
    private final Keeper keeper;
    private final Exchanges exchanges;
    private final PeriodicTasks worker = new PeriodicTasks("undo-history");
    private volatile long room;
    private volatile boolean isLoaded;

    /**
     * Creates a history that has not read its segments yet. From now on, the store keeps its changes for it.
     *
     * @param answers runs short work for other members that may wait for the disk
     */
    public UndoHistory(Disk disk, ClusterId cluster, UndoOptions options, Surroundings around, Executor answers) {
        this.options = options;
        this.around = around;
        this.answers = answers;
        room = options.maxBytes();
        files = new UndoFiles(disk, cluster.value(), around.nanoTime());
        erasures = new ErasureFile(disk, cluster.value());
        keeper = new Keeper(options, around, files, erasures, () -> room, this::requireOpen);
        exchanges = new Exchanges(around, erasures, answers);
        if (options.isOn()) {
            around.released().accept(0);
        }
    }

    /** Works in the background, until it is closed. */
    public void start() {
        worker.every(TASK, Duration.ZERO, INTERVAL, () -> {
            try {
                while (step()) {
                    requireOpen();
                }
            } catch (CancellationException _) {
                // the store keeps what is not recorded
            }
        });
    }

    private void requireOpen() {
        if (worker.isClosed()) {
            throw new CancellationException();
        }
    }

    /** Does some work, and returns whether more is due. Only one thread may call it. */
    boolean step() {
        if (!isLoaded) {
            try {
                files.load();
            } catch (IOException e) {
                LOG.warnf("cannot read the undo history: %s", Causes.of(e));
            }
            isLoaded = true;
        }
        if (erasures.isLost()) {
            var _ = exchanges.withMajority();
        }
        return keeper.step();
    }

    @Override
    public long bytes() {
        return files.bytes();
    }

    @Override
    public void yieldTo(long freeBytes) {
        room = Math.clamp(freeBytes / SHARE_OF_FREE_SPACE, 0, options.maxBytes());
        files.shrinkTo(room);
    }

    /**
     * Returns the history for one reader, who may serve compacted values only after {@link #learnErasures}. Pass the failures of
     * its reads to {@link #explain}.
     *
     * @param beforeRead can end a long scan with an exception
     */
    public History history(ReadView view, Runnable beforeRead) {
        return new History(view.kept(), files.read(beforeRead), erasures.known());
    }

    /** Reads all files in the background, and replaces the damaged ones. */
    public void scrub() {
        keeper.scrub();
    }

    /** Whether older changes may still arrive: it is reading its files, or is copying those of others. */
    public boolean isIncomplete() {
        return !isLoaded || (options.isOn() && keeper.copier().isBehind());
    }

    /** Completes with the error for a client if another attempt or member can succeed, and otherwise with the failure itself. */
    public CompletableFuture<Throwable> explain(Throwable failure) {
        if (failure instanceof UnreadableSegmentException unreadable) {
            return CompletableFuture.supplyAsync(
                    () -> {
                        keeper.drop(unreadable);
                        return Failures.notServing("this member cannot read a file of its undo history");
                    },
                    answers);
        }
        if (!(failure instanceof MissingHistoryException missing)) {
            return CompletableFuture.completedFuture(failure);
        }
        return exchanges.withAll().thenApply(responses -> {
            Optional<String> holder = responses.stream()
                    .filter(each -> each.has(missing))
                    .map(each -> each.member().name())
                    .findFirst();
            if (holder.isPresent()) {
                keeper.copier().hurry();
                return Failures.notServing(
                        "this member lacks that part of the undo history, which " + holder.get() + " has");
            }
            return isLoaded ? failure : incomplete();
        });
    }

    /** The error for a request that needs the whole history while it is {@linkplain #isIncomplete incomplete}. */
    public static RequestException incomplete() {
        return Failures.notServing("this member is still loading its undo history");
    }

    /** How far back a history of this member reaches. */
    public Reach reach(History history) {
        Cut cut = files.cut();
        Cut.Cause cause = cut.revision() >= history.oldest() ? cut.cause() : Cut.Cause.UNRECORDED;
        return Reach.of(history, options.isOn() ? cause : Cut.Cause.OFF, files.bytes());
    }

    /** The same for the newest state; empty while the member has none. */
    public Optional<Reach> reach() {
        ReadView view = isLoaded ? around.state().get() : null;
        return view == null ? Optional.empty() : Optional.of(reach(history(view, () -> {})));
    }

    /** Completes when this member knows all erasures that were acknowledged before the call. */
    public CompletableFuture<Void> learnErasures() {
        return exchanges.withMajority().thenAccept(isReached -> {
            if (!isReached) {
                throw Failures.notServing(
                        erasures.isLost()
                                ? "the file undo-history/erasures of this member is damaged, and no majority of the members can replace it. Stop the member, delete the file, start it, and repeat your erasures"
                                : "this member cannot ask a majority of the members which old values are erased");
            }
        });
    }

    /** Completes with whether a member has changes that no other one has, and that one of them is about to copy. */
    public CompletableFuture<Boolean> isOnlyAt(MemberId leaving) {
        return exchanges.withAll().thenApply(responses -> {
            Map<MemberId, Messages.Answer> all = new HashMap<>(Map.of(around.self(), answer(false, new byte[0])));
            responses.forEach(each -> all.compute(each.member().id(), (_, _) -> each.answer()));
            Messages.Answer its = all.remove(leaving);
            keeper.copier().hurry();
            return its != null
                    && its.oldest() != Long.MAX_VALUE
                    && all.values().stream().allMatch(other -> other.oldest() > its.oldest())
                    && all.values().stream().anyMatch(Messages.Answer::wantsMore);
        });
    }

    /**
     * Erases the old values of some keys up to a revision. Fails unless a majority of the voters has stored that.
     *
     * @return the names of the members that have not stored it yet
     */
    public CompletableFuture<List<String>> erase(KeyRange keys, long revision) {
        return CompletableFuture.supplyAsync(() -> erasures.add(withRoomFor(keys, revision)), answers)
                .thenCompose(isDurable -> exchanges.withAll().thenApply(responses -> {
                    Set<MemberId> stored = new HashSet<>(isDurable ? List.of(around.self()) : List.of());
                    responses.stream()
                            .filter(Exchanges.Response::hasStored)
                            .forEach(each -> stored.add(each.member().id()));
                    if (!exchanges.isMajority(stored)) {
                        throw new RequestException(
                                RequestException.Kind.UNKNOWN,
                                "only some members have erased the values: a majority must be running this release, and be able to write to its disks. Repeat the request");
                    }
                    return around.configuration().get().members().stream()
                            .filter(member -> !stored.contains(member.id()))
                            .map(Member::name)
                            .sorted()
                            .toList();
                }));
    }

    private Erasures withRoomFor(KeyRange keys, long revision) {
        long now = around.millis().getAsLong();
        Erasures all = erasures.known().and(Erasures.of(new Erasures.Erasure(keys, revision, now)));
        if (all.encode().length > Erasures.MAX_BYTES) {
            all = all.foldedBefore(
                    now - options.retention().plus(ERASURE_MARGIN).toMillis());
        }
        if (all.encode().length > Erasures.MAX_BYTES) {
            throw new TooManyErasuresException();
        }
        return all;
    }

    /** Whether the question of another member is for {@link #answer(byte[])}. */
    public static boolean isAsked(byte[] question) {
        return question.length > 0 && question[0] == Messages.MARK;
    }

    /** Answers another member. */
    public CompletableFuture<byte[]> answer(byte[] encoded) {
        return CompletableFuture.supplyAsync(
                () -> {
                    Messages.Question question = Messages.Question.decode(encoded);
                    return answer(erasures.add(question.erasures()), bytesFor(question))
                            .encode();
                },
                answers);
    }

    private Messages.Answer answer(boolean isDurable, byte[] bytes) {
        Optional<Reach> reach = reach();
        return new Messages.Answer(
                erasures.known(),
                isDurable,
                reach.map(Reach::revision).orElse(Long.MAX_VALUE),
                reach.map(Reach::millisOrNever).orElse(Long.MAX_VALUE),
                options.isOn() && keeper.copier().wantsMore(),
                bytes);
    }

    private byte[] bytesFor(Messages.Question question) {
        if (question.position() < 0) {
            return files.segments().reversed().stream()
                    .filter(file -> file.span().after() < question.before())
                    .findFirst()
                    .map(SegmentFile::trailer)
                    .orElse(new byte[0]);
        }
        try {
            return files.read(question.id(), question.position(), Messages.PART_BYTES);
        } catch (IOException _) {
            return new byte[0];
        }
    }

    /** Ends the work, and waits a short time for a step that has begun. The store keeps what is not recorded yet. */
    @Override
    public void close() {
        worker.closeAndWait(END_LIMIT);
    }
}
