package dev.paxoskv.node.server.service;

import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.admission.CallMemory;
import dev.paxoskv.node.server.fairness.Cost;
import dev.paxoskv.node.server.fairness.FlowId;
import dev.paxoskv.node.server.insight.Client;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.request.Limit;
import dev.paxoskv.node.server.service.audit.AuditedRequest;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Outcome;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.server.watch.WatchRequest;
import dev.paxoskv.node.statemachine.command.Denial;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.RequestClass;
import dev.paxoskv.node.statemachine.store.KeyRange;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A request of a client: who sent it, how long it may take, its entry in the audit log, and its timer. An adapter creates it
 * and passes it to each call of a service. It has no rights until {@link Logins} has identified the client. Thread-safe.
 */
public final class RequestContext {
    /** What {@code etcdctl endpoint health} and {@code paxoskv health} read. */
    private static final byte[] PROBED_KEY = "health".getBytes(StandardCharsets.UTF_8);

    private final AuditedRequest audit;
    private final RequestOutcome effects;
    private volatile Principal principal = Principal.ANONYMOUS;
    private volatile Executor thread = Runnable::run;
    private @Nullable Executor queue;
    private volatile @Nullable Recorder recorder;
    private volatile long started;
    private volatile long timeoutNanos = Long.MAX_VALUE;
    private volatile boolean canceled;
    private volatile boolean movable;
    private volatile boolean waitsOnPurpose;
    private volatile @Nullable CompletableFuture<?> awaited;
    private volatile @Nullable CompletableFuture<?> cancelable;
    private volatile @Nullable Scope scope;
    private volatile @Nullable SessionAttempt attempt;
    private volatile @Nullable BooleanSupplier tokenExpired;
    private volatile Runnable lastMessages = () -> {};

    // For statistics and turns. They are set before the work starts whose end reads them.
    private @Nullable Object address;
    private @Nullable CallMemory memory;
    private @Nullable String host;
    private @Nullable Meter meter;
    private @Nullable Operation operation;
    private byte @Nullable [] subject = Cost.firstKey(null);
    private boolean write;
    private boolean takesPieces;
    private long sentBytes;
    private long sentEntries;
    private long waitedNanos;

    /** A request without an entry in the audit log. See {@link Logins#begin}. */
    public RequestContext() {
        this(AuditedRequest.NONE);
    }

    RequestContext(AuditedRequest audit) {
        this(audit, new RequestOutcome());
    }

    private RequestContext(AuditedRequest audit, RequestOutcome effects) {
        this.audit = audit;
        this.effects = effects;
    }

    /** Another request of the same client, with its own timer and cancellation, such as a message of a stream. */
    public RequestContext next() {
        return sibling(new RequestOutcome());
    }

    /** For steps that count for the outcome of this request, but are not canceled with it. */
    RequestContext uncancelable() {
        return sibling(effects);
    }

    private RequestContext sibling(RequestOutcome outcome) {
        RequestContext next = new RequestContext(audit, outcome).on(thread);
        next.principal = principal;
        next.address = address;
        next.queue = queue;
        next.scope = scope;
        return next;
    }

    /** Sets the scope of the call. Watchers and streamed answers end with it. */
    public RequestContext within(Scope call) {
        scope = call;
        return this;
    }

    /** Says that the transport of a call with a scope copies each message or piece of one before it returns. */
    public void allowPieces() {
        takesPieces = true;
    }

    boolean takesPieces() {
        return takesPieces;
    }

    /** The scope of the call. If it has none, the caller must close what the services return. */
    public Scope scope() {
        return Objects.requireNonNullElseGet(scope, Scope::new);
    }

    /** Tells whether the token of the client has expired; null if it has none with a fixed end. */
    public @Nullable BooleanSupplier tokenExpired() {
        return tokenExpired;
    }

    void tokenExpires(@Nullable BooleanSupplier expired) {
        tokenExpired = expired;
    }

    /** Sets the thread for short reads and for answers, so that they do not run on the thread of the protocol. */
    public RequestContext on(Executor executor) {
        thread = executor;
        return this;
    }

    /** The same for an executor that runs the tasks of its own thread at once, with one that always queues them. */
    public RequestContext on(Executor executor, Executor queuing) {
        queue = queuing;
        return on(executor);
    }

    /** Sets the address of the client, whose text is {@code HOST:PORT}. It is only converted if the statistics need it. */
    public RequestContext from(@Nullable Object client) {
        address = client;
        return this;
    }

    /** Without a user, the request takes its turn with others of this host, and not as a connection of its own. */
    public void sharesTurnsOf(String ofClient) {
        host = ofClient;
    }

    /** Makes the request an attempt of a write in a client session. Only the writes of {@link KeyValues} support that. */
    public void attempts(SessionAttempt write) {
        attempt = write;
    }

    @Nullable SessionAttempt attempt() {
        return attempt;
    }

    /** Says whether the client repeats the request at another member, so that it need not wait behind an obstacle of this node. */
    public void movable(boolean repeated) {
        movable = repeated;
    }

    /** A request that has changed something cannot be repeated. */
    public boolean isMovable() {
        return movable && !mayHaveTakenEffect();
    }

    /** Makes the request wait for the memory of its port. */
    public RequestContext in(CallMemory ofCall) {
        memory = ofCall;
        return this;
    }

    /**
     * Lets a stream send small last messages, if the node ends it for the client to resume. They must contain no data, because the
     * credentials may have lapsed. Only for a stream that sends on its event loop.
     */
    public void beforeInterruption(Runnable send) {
        lastMessages = send;
    }

    public void sendLastMessages() {
        lastMessages.run();
    }

    /** Starts the timer of the request. */
    public RequestContext measuredBy(Recorder kind) {
        started = System.nanoTime();
        recorder = kind;
        return this;
    }

    /** Sets the time that the client waits, from the start of the timer. */
    public void expiresAfter(Duration timeout) {
        timeoutNanos = timeout.toNanos();
    }

    /** The client has given up. The node skips what it has not started. */
    public void cancel() {
        canceled = true;
        CompletableFuture<?> unwanted = cancelable;
        if (unwanted != null) {
            unwanted.cancel(false);
        }
    }

    /** Whether the client has given up. */
    public boolean isCanceled() {
        return canceled;
    }

    /** The request waits for another client, so its duration says nothing about the node. */
    void waitsOnPurpose() {
        waitsOnPurpose = true;
    }

    /** Counts the request, and logs it if it was slow. Only the first call after the start of the timer has an effect. */
    public void ended(Outcome outcome) {
        Recorder kind;
        synchronized (this) {
            kind = recorder;
            recorder = null;
        }
        if (kind != null && waitsOnPurpose) {
            kind.record(outcome, started);
        } else if (kind != null) {
            kind.record(outcome, started, this::stages);
            Meter counting = meter;
            Operation asked = operation;
            if (counting != null && asked != null) {
                counting.ended(this, asked, write, kind, outcome, started);
            }
        }
    }

    /**
     * Completes the entry of the audit log.
     *
     * @param status the result as the client sees it
     * @param rejected whether the client was not permitted to do this
     */
    public void answered(String status, boolean rejected) {
        audit.ended(status, rejected);
    }

    /** Notes for the audit log that the request fails for this missing permission, if there is one. */
    public void denied(@Nullable Denial denial) {
        if (denial != null && audit.isRecorded()) {
            audit.lacks(Denials.access(denial), Denials.target(denial));
        }
    }

    /** The client may not watch these keys. Writes an entry of the audit log at once, because the stream can go on. */
    public Denial deniedWatch(WatchRequest watch, String status) {
        var keys = new Denial.OfKeys(new KeyRange(watch.from(), watch.to()));
        Denial denial = new Denial(principal.user(), Denial.Access.READ, keys);
        if (audit.isRecorded()) {
            audit.partLacks(Denials.access(denial), Denials.target(denial), status);
        }
        return denial;
    }

    /** Whether the client has named no user. */
    public boolean isAnonymous() {
        return principal.equals(Principal.ANONYMOUS);
    }

    /** Whether it has begun to write. On the thread of the request. */
    public boolean writes() {
        return write;
    }

    /** Whether a step that has ended has changed something, or may still do so. No error may then say that nothing was done. */
    public boolean mayHaveTakenEffect() {
        return effects.mayHaveTakenEffect();
    }

    RequestOutcome outcome() {
        return effects;
    }

    /** Sets what the request counts as when it ends. */
    void counts(Meter by, Operation asked, boolean writes) {
        write = writes;
        operation = asked;
        meter = by;
    }

    /** Counts keys and values of the answer. */
    void sent(long bytes) {
        sent(bytes, 1);
    }

    void sent(long bytes, long entries) {
        sentBytes += bytes;
        sentEntries += entries;
    }

    long sentBytes() {
        return sentBytes;
    }

    Client client(String api) {
        return Client.of(principal.user(), address, api);
    }

    String stages() {
        String stages = ReplicatedStore.stages(awaited);
        long millis = waitedNanos / 1_000_000;
        return millis == 0 ? stages : "queued for " + millis + " ms" + (stages.isEmpty() ? "" : ", " + stages);
    }

    /** The approximate size of the answer so far. */
    long answerBytes() {
        return sentBytes + Cost.KEY * sentEntries;
    }

    /** Returns what forgets the keys and values that are counted from now on, if they are dropped and will be read again. */
    Runnable markSent() {
        long bytes = sentBytes;
        long entries = sentEntries;
        return () -> {
            sentBytes = bytes;
            sentEntries = entries;
        };
    }

    /** See {@link CallMemory#countDecoded}. Throws the rejection if the bytes do not fit. */
    public void countDecoded(long bytes) {
        if (memory != null && !memory.countDecoded(bytes)) {
            throw Limit.REQUEST_BYTES.rejection();
        }
    }

    /** See {@link CallMemory#keepDecoded}. */
    public @Nullable Scope keepDecoded(long bytes) {
        return memory == null ? new Scope() : memory.keepDecoded(bytes);
    }

    boolean countsDecoded() {
        return memory != null && memory.countsDecoded();
    }

    /** See {@link CallMemory#releaseDecoded}. */
    void releaseDecoded() {
        if (memory != null) {
            memory.releaseDecoded();
        }
    }

    /** See {@link CallMemory#holdRequest}. */
    void hold(long bytes, CompletableFuture<?> result) {
        if (memory != null) {
            memory.holdRequest(bytes, result);
        }
    }

    /** See {@link CallMemory#cannotWaitFor}. */
    boolean cannotWaitFor(long answerBytes) {
        return memory != null && memory.cannotWaitFor(answerBytes);
    }

    /** See {@link CallMemory#reserveAnswer}. */
    boolean reserveAnswer(long bytes, Runnable granted) {
        return memory == null || memory.reserveAnswer(bytes, granted);
    }

    /** See {@link CallMemory#reserveEvents}. */
    boolean reserveEvents(long bytes, Runnable retry) {
        return memory == null || memory.reserveEvents(bytes, retry);
    }

    /** See {@link CallMemory#correctAnswer}. */
    void correctAnswer(long bytes) {
        if (memory != null) {
            memory.correctAnswer(bytes);
        }
    }

    /** See {@link CallMemory#partBytes}. */
    int partBytes() {
        return memory == null ? CallMemory.LARGEST_PART : memory.partBytes();
    }

    void releaseAnswer() {
        if (memory != null) {
            memory.releaseAnswer();
        }
    }

    Object connection() {
        return Objects.requireNonNullElse(address, "");
    }

    void waited(long nanos) {
        waitedNanos += nanos;
    }

    long waitedNanos() {
        return waitedNanos;
    }

    @Nullable Operation operation() {
        return operation;
    }

    /** Sets the key that selects the class of a read without an operation. */
    RequestContext about(byte[] key) {
        subject = key;
        return this;
    }

    /** Marks a read for backups or monitoring, which the limits of a class must not lock out. */
    RequestContext withoutClass() {
        subject = null;
        return this;
    }

    /** The key that selects the class of its reads; null if they have none. */
    byte @Nullable [] classKey() {
        boolean isProbe = operation instanceof Operation.Range range
                && range.rangeEnd().length == 0
                && Arrays.equals(range.key(), PROBED_KEY);
        if (isProbe) {
            return null;
        }
        return operation == null ? subject : Cost.firstKey(operation);
    }

    FlowId flow(@Nullable RequestClass rule) {
        return FlowId.of(rule, principal.user(), host == null ? address : host);
    }

    /** The thread of the request, after what it has to do already. */
    Executor queue() {
        return Objects.requireNonNullElse(queue, thread);
    }

    Principal principal() {
        return principal;
    }

    void identify(Principal client) {
        principal = client;
        audit.from(client.user());
    }

    AuditedRequest audit() {
        return audit;
    }

    Executor thread() {
        return thread;
    }

    long remainingNanos() {
        return timeoutNanos == Long.MAX_VALUE ? timeoutNanos : timeoutNanos - (System.nanoTime() - started);
    }

    /** Remembers what the request waits for, to cancel it with the request. */
    <T> CompletableFuture<T> await(CompletableFuture<T> answer) {
        return await(answer, true);
    }

    <T> CompletableFuture<T> await(CompletableFuture<T> answer, boolean cancels) {
        awaited = answer;
        cancelable = cancels ? answer : cancelable;
        if (cancels && canceled) {
            answer.cancel(false);
        }
        return answer;
    }

    /** Ends work whose result the client does not need. */
    void requireClient() {
        if (canceled) {
            throw new CancellationException();
        }
    }
}
