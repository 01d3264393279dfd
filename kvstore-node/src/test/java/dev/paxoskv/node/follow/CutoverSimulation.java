package dev.paxoskv.node.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.etcd.FollowPhase;
import dev.paxoskv.etcd.SetFollowStateRequest;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.FollowState;
import dev.paxoskv.node.statemachine.command.FollowOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Runs the real {@link Cutover} and the real transitions of {@link FollowState} against a model of etcd. A seed decides how commands interleave, when they die, and which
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
        EARLIER_FENCES_LEFT
    }

    private enum Kind {
        CUTOVER,
        ABORT,
        PROMOTE
    }

    private record Data(long revision, long leases) {}

    private static final class Suspended extends RuntimeException {
        Suspended() {
            super(null, null, false, false);
        }
    }

    private final SplittableRandom random;
    private final Defect defect;
    private final List<Command> commands = new ArrayList<>();
    private final List<Supplier<?>> late = new ArrayList<>();
    private final Set<Long> alarms = new TreeSet<>();

    /** In these runs, somebody disarms etcd while the only command copies. At other times, no protocol could notice it. */
    private final boolean meddling;

    private int faultPercent;
    private Data old = new Data(1, 0);
    private Data copy = old;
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
        for (int steps = random.nextInt(300); steps > 0; steps--) {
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
        if (choice < 15) {
            write();
        } else if (choice < 18) {
            Stage seen = current;
            Data read = old;
            if (seen.isFollowing()) {
                late.add(() -> apply(seen, read)); // from "follow run"
            }
        } else if (choice < 22 && !late.isEmpty()) {
            deliver();
        } else if (commands.isEmpty() || (choice < 32 && commands.size() < 3 && !meddling)) {
            commands.add(new Command(Kind.values()[random.nextInt(3)]));
        } else {
            int index = random.nextInt(commands.size());
            boolean dies = choice >= 97;
            if (dies || !commands.get(index).step()) {
                commands.remove(index);
            }
        }
    }

    private void write() {
        if (alarms.isEmpty()) {
            old = random.nextBoolean()
                    ? new Data(old.revision() + 1, old.leases())
                    : new Data(old.revision(), old.leases() + 1);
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
            assertThat(alarms).as("both stores accept writes").isNotEmpty();
            assertThat(copy).as("the copy differs").isEqualTo(old);
        }
    }

    /** Whatever has happened, one command gives one store the writes. */
    private void recover() {
        boolean aborts = !current.isLive() && random.nextBoolean();
        Command last = new Command(aborts ? Kind.ABORT : Kind.CUTOVER);
        for (int steps = 0; last.step(); steps++) {
            assertThat(steps).as("a command does not end").isLessThan(100);
            checkSafety();
        }
        checkSafety();
        assertThat(aborts ? alarms.isEmpty() && current.isFollowing() : current.isLive())
                .as("no store accepts writes")
                .isTrue();
    }

    private final class Command implements Cutover.NewStore, Cutover.OldStore, Cutover.Steps {
        private final Kind kind;
        private final List<Object> answers = new ArrayList<>();
        private int position;
        private boolean hasSent;

        Command(Kind kind) {
            this.kind = kind;
        }

        /** Sends one request, and returns whether another follows. */
        boolean step() {
            position = 0;
            hasSent = false;
            Cutover cutover = new Cutover(this, this, _ -> {});
            try {
                Stage result = switch (kind) {
                    case CUTOVER -> cutover.run(this);
                    case ABORT -> cutover.abort();
                    case PROMOTE -> Cutover.promote(this);
                };
                assertThat(kind == Kind.ABORT ? current.hasAborted(result.attempt()) : current.isLive())
                        .as("a command reports a false success")
                        .isTrue();
                return false;
            } catch (FollowException _) {
                return false;
            } catch (Suspended _) {
                return true;
            }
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
            // the first try may arrive late; the second one may arrive, and then its answer too
            if (!meddling && random.nextBoolean()) {
                late.add(effect);
            }
            Object lost = new FollowException(FollowException.Kind.UNAVAILABLE, "no answer");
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
                Stage after = transition(expected, next);
                assertThat(kind == Kind.CUTOVER && current.isComplete() && after.isFollowing())
                        .as("an automatic abort strands clients")
                        .isFalse();
                current = after;
                return current;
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
            state = Objects.requireNonNullElse(
                    state.after(step, copy.revision(), FeatureLevel.MIGRATION.number()), state);
            return new Stage(FollowPhase.valueOf(state.phase().name()), state.attempt(), state.finalRevision());
        }

        @Override
        public void fence(long attempt) {
            request(() -> alarms.add(attempt));
        }

        @Override
        public void unfence(long attempt) {
            request(() -> alarms.removeIf(alarm -> alarm == attempt || defect == Defect.ONE_FENCE_FOR_ALL_ATTEMPTS));
        }

        @Override
        public List<Long> fences() {
            return request(() -> defect == Defect.FENCE_NOT_VERIFIED && alarms.isEmpty()
                    ? List.of(current.attempt())
                    : alarms.stream()
                            .filter(alarm -> defect != Defect.EARLIER_FENCES_LEFT || alarm == current.attempt())
                            .toList());
        }

        @Override
        public long revision() {
            return request(() -> (defect == Defect.REVISION_NOT_VERIFIED ? copy : old).revision());
        }

        @Override
        public void check(Stage following) {
            request(() -> true);
        }

        @Override
        public Stage inTime(Supplier<Stage> work) {
            return work.get(); // each request can time out anyway
        }

        @Override
        public boolean briefly(Supplier<Boolean> question) {
            return question.get();
        }

        @Override
        public long copyRest(Stage sealed) {
            Data read = request(() -> {
                Data fenced = old;
                if (meddling && faultPercent > 0 && random.nextBoolean()) {
                    meddle();
                }
                return fenced;
            });
            if (!request(() -> apply(sealed, read))) {
                throw Cutover.overtaken();
            }
            return read.revision();
        }

        /** Disarms etcd for good, or for one write. */
        private void meddle() {
            if (random.nextBoolean()) {
                alarms.clear();
            } else {
                old = new Data(old.revision() + 1, old.leases());
            }
        }

        @Override
        public void recheck() {
            request(() -> true);
        }

        @Override
        public void switchClients(Stage complete) {
            request(() -> true);
        }
    }
}
