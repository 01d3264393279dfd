package dev.paxoskv.node.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.etcd.CutoverEvidence;
import dev.paxoskv.etcd.FollowPhase;
import dev.paxoskv.etcd.SetFollowStateRequest;
import dev.paxoskv.node.data.codec.FollowCodec;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.FollowState;
import dev.paxoskv.node.statemachine.command.FollowOperation;
import dev.paxoskv.node.tools.follow.SimulatedEtcd.Client;
import dev.paxoskv.node.tools.follow.SimulatedEtcd.Data;
import dev.paxoskv.node.tools.rest.OperationFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the real {@link Cutover} and the real transitions of {@link FollowState} against a model of etcd. A seed decides how commands interleave, when they die or get a signal, what a switch misses, and which
 * requests get lost, lose their answer, or arrive late.
 *
 * <p>There are no threads: to take a step, a command runs again from its start with the answers that it has got, up to its next
 * request.
 */
final class CutoverSimulation {
    /** Each takes away one thing that the cut-over relies on. */
    enum Defect {
        NONE,
        ONE_FENCE_FOR_ALL_ATTEMPTS,
        DISARM_BEFORE_ABORT,
        ABORT_ASSUMED_TO_SUCCEED,
        CHANGE_IGNORES_ATTEMPT,
        AUTOMATIC_ABORT_OF_COMPLETE_ATTEMPT,
        LATE_COPY_ACCEPTED,
        FENCE_NOT_VERIFIED,
        REVISION_NOT_VERIFIED,
        EARLIER_FENCES_LEFT,
        CLIENTS_NOT_SEEN,
        ADDRESS_NOT_TRIED,
        SILENCE_TAKEN_FOR_A_STOP,
        STOP_TAKEN_FOR_A_FENCE,
        SWITCH_NOT_MONITORED,
        LEASES_NOT_HELD,
        SEALED_CLUSTER_RENEWS,
        DISARMING_FORGOTTEN,
        SIGNAL_KILLS
    }

    private enum Kind {
        CUTOVER,
        ABORT,
        PROMOTE,
        COMPLETE
    }

    private static final class Suspended extends RuntimeException {
        Suspended() {
            super(null, null, false, false);
        }
    }

    private final SplittableRandom random;
    private final Defect defect;
    private final List<Command> commands = new ArrayList<>();
    private final List<Supplier<?>> late = new ArrayList<>();
    private final SimulatedEtcd etcd = new SimulatedEtcd();

    /** In these runs, somebody disarms etcd while the only command copies or switches. At other times, no protocol could notice it. */
    private final boolean meddling;

    private int faultPercent;

    private Data copy = etcd.data;
    private FollowState state = FollowState.following(1);
    private Stage current = new Stage(FollowPhase.FOLLOWING, 0, 0);

    CutoverSimulation(long seed, Defect defect) {
        this.defect = defect;
        random = new SplittableRandom(seed);
        faultPercent = random.nextInt(25);
        meddling = random.nextInt(8) == 0;
    }

    /** Returns the stage at the end of the faults. Throws an {@link AssertionError} if a promise is broken. */
    Stage run() {
        for (int steps = random.nextInt(400); steps > 0; steps--) {
            step();
            checkSafety();
        }
        Stage reached = current;
        faultPercent = 0;
        while (!late.isEmpty()) {
            deliver();
            checkSafety();
        }
        recover();
        return reached;
    }

    private void step() {
        int choice = random.nextInt(100);
        passTime();
        if (choice == 0 && current.isCopied()) {
            etcd.stop();
        } else if (choice < 3 && !commands.isEmpty()) {
            commands.get(random.nextInt(commands.size())).isSignaled = true;
        } else if (choice < 15) {
            etcd.write(random.nextBoolean());
        } else if (choice < 18) {
            Stage seen = current;
            Data read = etcd.data;
            if (seen.isFollowing()) {
                late.add(() -> apply(seen, read)); // from "follow run"
            }
        } else if (choice < 22 && !late.isEmpty()) {
            deliver();
        } else if (commands.isEmpty() || (choice < 32 && commands.size() < 3 && !meddling)) {
            commands.add(new Command(Kind.values()[random.nextInt(Kind.values().length)]));
        } else {
            int index = random.nextInt(commands.size());
            boolean dies = choice >= 97;
            if (dies || !commands.get(index).step()) {
                commands.remove(index);
            }
        }
    }

    private void passTime() {
        if (random.nextBoolean()) {
            if (etcd.client != Client.MOVED && etcd.runs) {
                etcd.lease.renewAtEtcd();
            } else if (state.rejection() == null || defect == Defect.SEALED_CLUSTER_RENEWS) {
                etcd.lease.renewAtCluster();
            }
        }
        etcd.lease.tick(
                etcd.acceptsWrites(), state.isLive() && (!current.holdsLeases() || defect == Defect.LEASES_NOT_HELD));
    }

    private Stage commit(@Nullable FollowState next) {
        state = Objects.requireNonNullElse(next, state);
        current = new Stage(
                FollowPhase.valueOf(state.phase().name()),
                state.attempt(),
                state.finalRevision(),
                state.cutover().disarmed(),
                state.cutover().holdsLeases());
        return current;
    }

    static void require(boolean promise, String symptom) {
        if (!promise) {
            throw new AssertionError(symptom);
        }
    }

    private void deliver() {
        var _ = late.remove(random.nextInt(late.size())).get();
    }

    private boolean apply(Stage expected, Data data) {
        boolean accepted =
                (current.equals(expected) || defect == Defect.LATE_COPY_ACCEPTED) && data.revision() >= copy.revision();
        copy = accepted ? data : copy;
        return accepted;
    }

    private void checkSafety() {
        if (current.isLive()) {
            require(!etcd.alarms.isEmpty(), "both stores accept writes");
            require(copy.equals(etcd.data), "the copy differs");
            require(!etcd.runs || etcd.client != Client.STREAMS_FROM_ETCD, "a client is left behind");
            require(etcd.addressLeadsToCluster, "no client can connect");
        }
    }

    /** Whatever has happened, one command gives one store the writes, and one more completes a cut-over. */
    private void recover() {
        boolean aborts = !current.isLive() && (current.disarmed() || etcd.hasUnreportedWrite || random.nextBoolean());
        etcd.runs |= aborts || !current.isCopied();
        etcd.client = Client.MOVED;
        etcd.addressLeadsToCluster = true;
        finish(aborts ? Kind.ABORT : Kind.CUTOVER);
        require(aborts ? etcd.acceptsWrites() && current.isFollowing() : current.isLive(), "no store accepts writes");
        etcd.runs = aborts;
        finish(Kind.COMPLETE);
        require(!current.holdsLeases(), "leases never expire");
    }

    private void finish(Kind kind) {
        Command last = new Command(kind);
        for (int steps = 0; last.step(); steps++) {
            require(steps < 100, "a command does not end");
            checkSafety();
        }
        checkSafety();
    }

    private final class Command implements Cutover.NewStore, Cutover.OldStore, Cutover.Steps, Promotion.Evidence {
        private final Kind kind;
        private final List<Object> answers = new ArrayList<>();
        private int position;
        private boolean hasSent;
        private boolean isSignaled;
        private boolean hadFault;
        private boolean monitors;
        private boolean sawMeddling;
        private long sealedAttempt;

        Command(Kind kind) {
            this.kind = kind;
        }

        /** Sends one request, and returns whether another follows. */
        boolean step() {
            position = 0;
            hasSent = false;
            Cutover cutover = new Cutover(this, this, _ -> {});
            Promotion promotion = new Promotion(this, this, _ -> {});
            if (isSignaled && defect == Defect.SIGNAL_KILLS) {
                return fail();
            }
            try {
                Stage result = switch (kind) {
                    case CUTOVER -> cutover.run(this, this);
                    case ABORT -> cutover.abort();
                    case PROMOTE -> promotion.promote(stage());
                    case COMPLETE -> promotion.complete(stage());
                };
                assertThat(kind == Kind.ABORT ? current.hasAborted(result.attempt()) : current.isLive())
                        .as("a command reports a false success")
                        .isTrue();
                return false;
            } catch (FollowException _) {
                return fail();
            } catch (Suspended _) {
                return true;
            }
        }

        /** A command that reaches both stores leaves no attempt of its own half done. */
        private boolean fail() {
            require(
                    hadFault || !current.equals(new Stage(FollowPhase.SEALED, sealedAttempt, 0)),
                    "the pause does not end");
            return false;
        }

        private <T> T askEtcd(Supplier<T> effect) {
            return request(() -> etcd.runs ? Optional.of(effect.get()) : Optional.<T>empty())
                    .orElseThrow(() -> new FollowException(OperationFailure.Kind.UNAVAILABLE, "connection refused"));
        }

        @SuppressWarnings("unchecked") // each run of a command sends the same requests
        private <T> T request(Supplier<T> effect) {
            if (position == answers.size()) {
                if (hasSent) {
                    throw new Suspended();
                }
                hasSent = true;
                answers.add(send(effect));
            }
            Object answer = answers.get(position++);
            if (answer instanceof FollowException failure) {
                throw failure;
            }
            return (T) answer;
        }

        private <T> Object send(Supplier<T> effect) {
            if (random.nextInt(100) >= faultPercent) {
                return effect.get();
            }
            hadFault = true;
            // the first try may arrive late; the second one may arrive, and then its answer too
            if (!meddling && random.nextBoolean()) {
                late.add(effect);
            }
            Object lost = new FollowException(OperationFailure.Kind.UNAVAILABLE, "no answer");
            Object answer = random.nextBoolean() ? effect.get() : lost;
            return random.nextBoolean() ? answer : lost;
        }

        @Override
        public Stage stage() {
            return request(() -> current);
        }

        @Override
        public Stage change(Stage expected, Stage next) {
            if (defect == Defect.DISARM_BEFORE_ABORT && next.isFollowing()) {
                unfence(expected.attempt());
            }
            Stage now = request(() -> {
                Stage before = current;
                Stage after = transition(expected, next);
                require(
                        kind != Kind.CUTOVER || !before.isCopied() || !after.isFollowing(),
                        "an automatic abort strands clients");
                sealedAttempt = before.isFollowing() ? after.attempt() : sealedAttempt;
                etcd.hasUnreportedWrite &= !after.isFollowing();
                return after;
            });
            return defect == Defect.ABORT_ASSUMED_TO_SUCCEED && next.isFollowing() ? next : now;
        }

        private Stage transition(Stage expected, Stage next) {
            SetFollowStateRequest request = expected.requestFor(next);
            boolean ignoresRecord = defect == Defect.AUTOMATIC_ABORT_OF_COMPLETE_ATTEMPT && next.isFollowing();
            var step = new FollowOperation.SetFollowState(
                    FollowOperation.Phase.valueOf(request.getExpectedPhase().name()),
                    defect == Defect.CHANGE_IGNORES_ATTEMPT ? current.attempt() : request.getExpectedAttempt(),
                    FollowOperation.Phase.valueOf(request.getPhase().name()),
                    ignoresRecord ? current.finalRevision() : request.getFinalRevision());
            return commit(state.after(step, copy.revision(), FeatureLevel.MIGRATION.number()));
        }

        @Override
        public Stage remember(CutoverEvidence.Builder evidence) {
            return request(() -> {
                etcd.hasUnreportedWrite &= !evidence.getDisarmed();
                FollowState before = state;
                Stage answer = commit(state.after(FollowCodec.evidence(evidence.build())));
                if (defect == Defect.DISARMING_FORGOTTEN && evidence.getDisarmed()) {
                    commit(before);
                }
                return answer;
            });
        }

        @Override
        public void renewLeases() {
            askEtcd(() -> {
                etcd.lease.extendInEtcd();
                return true;
            });
        }

        @Override
        public void fence(long attempt) {
            askEtcd(() -> etcd.alarms.add(attempt));
        }

        @Override
        public void unfence(long attempt) {
            askEtcd(() ->
                    etcd.alarms.removeIf(alarm -> alarm == attempt || defect == Defect.ONE_FENCE_FOR_ALL_ATTEMPTS));
        }

        @Override
        public List<Long> fences() {
            return askEtcd(() -> defect == Defect.FENCE_NOT_VERIFIED && etcd.alarms.isEmpty()
                    ? List.of(current.attempt())
                    : etcd.alarms.stream()
                            .filter(alarm -> defect != Defect.EARLIER_FENCES_LEFT || alarm == current.attempt())
                            .toList());
        }

        @Override
        public long revision() {
            return askEtcd(() -> (defect == Defect.REVISION_NOT_VERIFIED ? copy : etcd.data).revision());
        }

        @Override
        public void check(Stage following) {
            request(() -> true);
        }

        @Override
        public Stage inTime(Supplier<Stage> work) {
            requireNoSignal();
            Stage copied = work.get(); // each request can time out anyway
            requireNoSignal();
            return copied;
        }

        private void requireNoSignal() {
            if (request(() -> isSignaled)) {
                throw new FollowException(OperationFailure.Kind.FAILED, "a signal");
            }
        }

        @Override
        public long copyRest(Stage sealed) {
            Data read = askEtcd(() -> {
                Data fenced = etcd.data;
                if (meddling && faultPercent > 0 && random.nextBoolean()) {
                    etcd.meddle(random.nextBoolean());
                }
                return fenced;
            });
            if (!request(() -> apply(sealed, read))) {
                throw Cutover.overtaken();
            }
            return read.revision();
        }

        @Override
        public void recheck() {
            request(() -> true);
        }

        @Override
        public void switchClients(Stage copied) {
            request(() -> {
                if (meddling && faultPercent > 0 && etcd.runs && random.nextBoolean()) {
                    etcd.meddle(random.nextBoolean());
                    etcd.hasUnreportedWrite = true;
                    sawMeddling = monitors && defect != Defect.SWITCH_NOT_MONITORED;
                }
                etcd.switchClients(random);
                return true;
            });
        }

        @Override
        public void recordSurvey(Stage stage) {
            request(() -> true);
        }

        @Override
        public Promotion.Presence presence() {
            try {
                boolean runs = request(() -> etcd.runs);
                return new Promotion.Presence(runs ? this : null, runs ? List.of("etcd") : List.of(), List.of());
            } catch (FollowException _) {
                return new Promotion.Presence(
                        null, List.of(), defect == Defect.SILENCE_TAKEN_FOR_A_STOP ? List.of() : List.of("etcd"));
            }
        }

        @Override
        public void monitorFence(Stage copied) {
            monitors = true;
        }

        /** The administrator vouches for a fence unless its breach is unreported. */
        @Override
        public Promotion.Fence fence() {
            if (position == answers.size()) {
                boolean isAssumed = !etcd.hasUnreportedWrite || defect == Defect.STOP_TAKEN_FOR_A_FENCE;
                Promotion.Fence otherwise = monitors || isAssumed ? Promotion.Fence.HELD : Promotion.Fence.UNKNOWN;
                answers.add(sawMeddling ? Promotion.Fence.BROKEN : otherwise);
            }
            return (Promotion.Fence) answers.get(position++);
        }

        @Override
        public List<String> clientsOfEtcd() {
            return askEtcd(() -> etcd.client == Client.STREAMS_FROM_ETCD && defect != Defect.CLIENTS_NOT_SEEN)
                    ? List.of("a stream")
                    : List.of();
        }

        @Override
        public void requireClientAddress() {
            if (!request(() -> etcd.addressLeadsToCluster || defect == Defect.ADDRESS_NOT_TRIED)) {
                throw FollowException.conflict("no handshake");
            }
        }

        @Override
        public boolean eventually(BooleanSupplier check) {
            try {
                return check.getAsBoolean();
            } catch (FollowException _) {
                return check.getAsBoolean();
            }
        }

        @Override
        public void continuously(Runnable check) {
            check.run();
        }
    }
}
