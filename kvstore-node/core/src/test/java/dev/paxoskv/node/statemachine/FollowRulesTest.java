package dev.paxoskv.node.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.FollowOperation.ApplyRevisions;
import dev.paxoskv.node.statemachine.command.FollowOperation.Change;
import dev.paxoskv.node.statemachine.command.FollowOperation.Deleted;
import dev.paxoskv.node.statemachine.command.FollowOperation.Evidence;
import dev.paxoskv.node.statemachine.command.FollowOperation.Phase;
import dev.paxoskv.node.statemachine.command.FollowOperation.Report;
import dev.paxoskv.node.statemachine.command.FollowOperation.SetFollowState;
import dev.paxoskv.node.statemachine.command.FollowOperation.Written;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.LeaseTime;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.RevokeLease;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply.FollowReply;
import dev.paxoskv.node.statemachine.command.Survey;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the state machine does while it follows an etcd. */
class FollowRulesTest {
    private static final long SOURCE = -5;
    private static final byte[] NONE = {};

    private final Machine copy = Machine.following();

    private static Written written(String key, long lease, long created, long version) {
        return new Written(Machine.bytes(key), NONE, lease, created, version);
    }

    private static Deleted deleted(String from, String to, long lease, long count) {
        return new Deleted(Machine.bytes(from), Machine.bytes(to), lease, count);
    }

    private ReadView view() {
        return copy.machine().view();
    }

    private ApplyRevisions next(List<GrantLease> leases, List<List<Change>> revisions, List<Long> ended) {
        FollowState now = view().follow();
        return new ApplyRevisions(now.phase(), now.attempt(), SOURCE, view().revision(), leases, revisions, ended);
    }

    private ApplyRevisions next(Change... changes) {
        return next(List.of(), List.of(List.of(changes)), List.of());
    }

    private SetFollowState to(Phase phase, long finalRevision) {
        return new SetFollowState(view().follow().phase(), view().follow().attempt(), phase, finalRevision);
    }

    private void passes(Operation operation) {
        assertThat(copy.apply(operation)).isInstanceOf(FollowReply.class);
    }

    private void fails(Operation operation, ErrorCode code) {
        List<Object> before = content();
        assertThat(copy.fail(operation)).isEqualTo(code);
        assertThat(content()).isEqualTo(before);
    }

    private List<Object> content() {
        return List.of(
                view().hash(view().revision()),
                view().historySize(),
                view().follow(),
                view().leases().renewals());
    }

    @Test
    void copiesRandomHistoriesAndRejectsEachWrongCount() {
        Random random = new Random(1);
        Machine source = new Machine();
        for (int batch = 0; batch < 500; batch++) {
            List<List<Change>> revisions = new ArrayList<>();
            for (int left = random.nextInt(30); left > 0; left--) {
                Change change = change(source, random);
                if (change instanceof Deleted(byte[] from, byte[] to, long lease, long count)) {
                    List<List<Change>> wrong = new ArrayList<>(revisions);
                    wrong.add(List.of(new Deleted(from, to, lease, count + 1)));
                    fails(next(List.of(), wrong, List.of()), ErrorCode.COPY_DIFFERS);
                }
                if (source.machine().revision() > view().revision() + revisions.size()) {
                    revisions.add(List.of(change));
                }
            }
            passes(next(List.of(), revisions, List.of(1L, 2L)));
            long revision = source.machine().revision();
            assertThat(view().hash(revision)).isEqualTo(source.machine().view().hash(revision));
        }
    }

    private static Change change(Machine source, Random random) {
        int number = 10 + random.nextInt(40);
        byte[] key = Machine.bytes("k" + number);
        long lease = random.nextInt(3);
        if (random.nextInt(4) > 0) {
            source.apply(new GrantLease(Math.max(1, lease), 10));
            source.apply(new Put(key, key, lease, false, false, false));
            KeyValue stored = Objects.requireNonNull(source.machine().view().get(key));
            return new Written(key, key, lease, stored.createRevision(), stored.version());
        }
        long before = source.store().size();
        if (lease != 0 && random.nextInt(4) == 0) {
            source.apply(new RevokeLease(lease));
            return deleted("a", "\0", lease, before - source.store().size());
        }
        byte[] end = Machine.bytes("k" + (number + random.nextInt(12) - 1));
        source.apply(new DeleteRange(key, end, false));
        return new Deleted(key, end, 0, before - source.store().size());
    }

    @Test
    void rejectsInvalidRevisionsAsAWhole() {
        ApplyRevisions first = next(written("a", 0, 2, 1));
        passes(first);
        Written good = written("b", 9, 3, 1);

        fails(first, ErrorCode.FOLLOW_CONFLICT);
        passes(new ApplyRevisions(Phase.FOLLOWING, 0, SOURCE, 1, List.of(), List.of(), List.of()));
        fails(new ApplyRevisions(Phase.FOLLOWING, 0, 6, 2, List.of(), List.of(), List.of()), ErrorCode.FOLLOW_CONFLICT);
        fails(next(), ErrorCode.INVALID_FOLLOW_REQUEST);
        fails(next(good, written("c", 0, 3, 0)), ErrorCode.INVALID_FOLLOW_REQUEST);
        fails(next(List.of(new GrantLease(0, 5)), List.of(), List.of()), ErrorCode.INVALID_FOLLOW_REQUEST);
        fails(next(good, good), ErrorCode.COPY_DIFFERS);
        fails(next(good, written("a", 0, 2, 1)), ErrorCode.COPY_DIFFERS);
        fails(next(good, written("missing", 0, 2, 2)), ErrorCode.COPY_DIFFERS);
        fails(next(good, deleted("a", "c", 0, 2)), ErrorCode.COPY_DIFFERS);
        fails(next(deleted("a", "c", 0, 1), written("a", 0, 3, 1)), ErrorCode.COPY_DIFFERS);
    }

    @Test
    void takesTheLastOfSeveralChangesInARevisionAndCountsItForQuotas() {
        copy.apply(new Operation.SetQuota(NONE, 1, 0));
        passes(next(written("a", 0, 2, 2), written("b", 0, 2, 1)));
        passes(next(written("a", 0, 3, 1)));
        passes(next(deleted("never stored", "", 0, 0)));

        assertThat(view().revision()).isEqualTo(4);
        assertThat(view().get(Machine.bytes("a"))).isEqualTo(new KeyValue(Machine.bytes("a"), NONE, 3, 3, 1, 0));
        assertThat(view().quotas()).extracting(Quota::usage).containsExactly(new Quota.Usage(2, 2));
    }

    @Test
    void clientsWriteOnlyAfterAllStepsOfOneAttempt() {
        List<Operation> writes = List.of(
                Put.of(new byte[1], NONE),
                DeleteRange.of(new byte[1]),
                new Operation.Txn(List.of(), List.of(Put.of(new byte[1], NONE)), List.of()),
                new Operation.TokenWrite(new byte[1], NONE, 2),
                new GrantLease(1, 5),
                new RevokeLease(1),
                new Operation.AddRole("r"));
        writes.forEach(write -> fails(write, ErrorCode.FOLLOWING));
        fails(to(Phase.LIVE, 0), ErrorCode.FOLLOW_CONFLICT);
        passes(to(Phase.SEALED, 0));
        fails(to(Phase.LIVE, 0), ErrorCode.FOLLOW_CONFLICT);
        fails(to(Phase.SEALED, 2), ErrorCode.FOLLOW_CONFLICT);
        passes(to(Phase.SEALED, 1));
        writes.forEach(write -> fails(write, ErrorCode.SEALED));
        fails(next(written("a", 0, 2, 1)), ErrorCode.FOLLOW_CONFLICT);
        fails(to(Phase.FOLLOWING, 0), ErrorCode.FOLLOW_CONFLICT);

        SetFollowState late = to(Phase.LIVE, 1);
        passes(to(Phase.FOLLOWING, 1));
        passes(to(Phase.SEALED, 0));
        passes(to(Phase.SEALED, 1));
        fails(late, ErrorCode.FOLLOW_CONFLICT);
        passes(to(Phase.LIVE, 1));
        fails(to(Phase.FOLLOWING, 1), ErrorCode.NOT_FOLLOWING);
        assertThat(copy.put("a", "b")).isEqualTo(2);
    }

    @Test
    void theTimeOfALeaseStartsAfterTheCutOver() {
        passes(next(written("a", 1, 2, 1)));
        passes(next(List.of(new GrantLease(1, 10), new GrantLease(2, 10)), List.of(), List.of(1L, 2L)));
        assertThat(view().leases().all()).extracting(Lease::id).containsExactly(1L);
        assertThat(List.of(keysAt(0), keysAt(100_000))).containsOnly(1L);

        passes(to(Phase.SEALED, 0));
        passes(to(Phase.SEALED, 2));
        LeaseTime measuredBefore = new LeaseTime(101_000, view().leases().renewals());
        passes(to(Phase.LIVE, 2));
        copy.apply(measuredBefore);
        assertSurvivesARestart();

        assertThat(List.of(keysAt(103_000), keysAt(112_999), keysAt(113_000))).containsExactly(1L, 1L, 0L);
    }

    private void sealAtLevel16() {
        copy.machine().featureLevel(FeatureLevel.MIGRATION.number());
        passes(to(Phase.SEALED, 0));
        passes(to(Phase.SEALED, view().revision()));
    }

    @Test
    void onlyCopiedLeasesAreHeldUntilEtcdHasStopped() {
        passes(next(List.of(new GrantLease(1, 10)), List.of(List.of(written("a", 1, 2, 1))), List.of()));
        sealAtLevel16();
        Evidence stopped = new Evidence(1, Survey.NONE, false, true);
        fails(stopped, ErrorCode.FOLLOW_CONFLICT);
        passes(to(Phase.LIVE, 2));
        copy.apply(new GrantLease(2, 10));
        copy.apply(new Put(new byte[1], NONE, 2, false, false, false));
        copy.apply(new Operation.KeepLeases(List.of(1L, 2L)));
        assertThat(List.of(keysAt(0), keysAt(10_000), keysAt(100_000))).containsExactly(2L, 1L, 1L);
        assertThat(view().leases().all())
                .extracting(lease -> lease.remaining(100_000))
                .containsExactly(10_000L);
        assertSurvivesARestart();

        LeaseTime measuredBefore = new LeaseTime(101_000, view().leases().renewals());
        passes(stopped);
        copy.apply(measuredBefore);
        assertThat(List.of(keysAt(103_000), keysAt(112_999), keysAt(113_000))).containsExactly(1L, 1L, 0L);
        fails(stopped, ErrorCode.NOT_FOLLOWING);
    }

    @Test
    void aDisarmedFenceEndsOnlyItsOwnAttempt() {
        Survey survey = new Survey("host", List.of(new Survey.Member(-1, List.of("a"), List.of("b"))), List.of("c"));
        Evidence disarmed = new Evidence(1, survey, true, false);
        sealAtLevel16();
        fails(
                new Evidence(1, new Survey("x".repeat(301), List.of(), List.of()), false, false),
                ErrorCode.INVALID_FOLLOW_REQUEST);
        passes(disarmed);
        passes(to(Phase.SEALED, 1));
        assertSurvivesARestart();
        fails(to(Phase.LIVE, 1), ErrorCode.FOLLOW_CONFLICT);

        passes(to(Phase.FOLLOWING, 1));
        fails(disarmed, ErrorCode.FOLLOW_CONFLICT);
        sealAtLevel16();
        fails(disarmed, ErrorCode.FOLLOW_CONFLICT);
        passes(to(Phase.LIVE, 1));
        assertThat(view().follow().cutover().survey()).isEqualTo(survey);
    }

    @Test
    void remembersTheLargestRevisionOnlyFromLevel16On() {
        passes(next(written("long key", 0, 2, 1)));
        assertThat(view().follow().cutover()).isEqualTo(CutoverState.NONE);
        fails(new Evidence(0, Survey.NONE, false, false), ErrorCode.EVIDENCE_UNAVAILABLE);
        copy.machine().featureLevel(FeatureLevel.MIGRATION.number());
        passes(next(written("a", 0, 3, 1), written("bb", 0, 3, 1), deleted("long key", "", 0, 0)));
        passes(next(written("c", 0, 4, 1)));
        assertThat(view().follow().cutover()).isEqualTo(new CutoverState(Survey.NONE, false, false, 2, 3));
    }

    private long keysAt(long time) {
        copy.apply(new LeaseTime(time, view().leases().renewals()));
        return view().size();
    }

    @Test
    void aLaterReportHidesNoFailureAndNoComparison() {
        passes(new Report(10, 5, 6, List.of("old"), 4, "differs", 3));
        passes(new Report(20, 7, 8, List.of("a\nb"), 0, "", 0));

        assertThat(view().follow().report()).isEqualTo(new Report(20, 7, 8, List.of("a b"), 4, "differs", 3));
        assertThat(view().follow().comparedMillis()).isEqualTo(10);
        fails(to(Phase.SEALED, 0), ErrorCode.FOLLOW_CONFLICT);
        assertSurvivesARestart();
    }

    @Test
    void membersInDifferentPhasesHaveDifferentHashes() {
        Machine other = Machine.following();
        other.apply(to(Phase.LIVE, 0));
        passes(to(Phase.SEALED, 0));

        assertThat(other.machine().chainHash()).isNotEqualTo(copy.machine().chainHash());
    }

    private void assertSurvivesARestart() {
        copy.machine().saveMeta();
        StateMachine restarted = new StateMachine(copy.store(), Limits.DEFAULT);
        assertThat(restarted.view().follow()).isEqualTo(view().follow());
        assertThat(restarted.stateHash()).isEqualTo(copy.machine().stateHash());
        try (CapturedState state = copy.machine().capture()) {
            assertThat(ExportedState.of(state.sessions()).leases())
                    .hasSize(view().leases().size());
        }
    }

    @Test
    void theFollowerIsNotTheAuthorOfWhatItCopies() {
        Random random = new Random(1);
        Change put = Stream.generate(() -> change(new Machine(), random))
                .filter(each -> !(each instanceof Deleted))
                .findFirst()
                .orElseThrow();
        passes(new OnBehalf(Principal.ofCertificate("root"), next(List.of(), List.of(List.of(put)), List.of(1L, 2L))));
        assertThat(view().revision()).isEqualTo(2);
        assertThat(view().authorOf(2)).isEqualTo(Author.UNKNOWN);
    }
}
