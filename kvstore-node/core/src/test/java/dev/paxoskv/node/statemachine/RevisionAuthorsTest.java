package dev.paxoskv.node.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.GrantRole;
import dev.paxoskv.node.statemachine.command.Operation.LeaseTime;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.RevokeLease;
import dev.paxoskv.node.statemachine.command.Operation.SwitchAuth;
import dev.paxoskv.node.statemachine.command.Operation.TokenWrite;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.store.LazyBytes;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RevisionAuthorsTest {

    private static final byte[] KEY = {'k'};
    private static final Put PUT = Put.of(KEY, KEY);

    private final Machine machine = new Machine();

    RevisionAuthorsTest() {
        machine.machine().featureLevel(FeatureLevel.AUTH.number());
    }

    private long as(String user, Operation operation) {
        Reply reply = machine.apply(new OnBehalf(Principal.ofCertificate(user), operation));
        assertThat(reply).isNotInstanceOf(Reply.Failure.class);
        return reply.revision();
    }

    private ReadView view() {
        return machine.machine().view();
    }

    private void requireLogins() {
        machine.apply(new AddUser("root", KEY));
        machine.apply(new AddUser("alice", KEY));
        machine.apply(new GrantRole("root", "root"));
        machine.apply(new SwitchAuth(true), Reply.AuthReply.class);
    }

    private void expireLeases() {
        machine.apply(new LeaseTime(1, view().leases().renewals()));
        machine.apply(new LeaseTime(1_000_000, view().leases().renewals()));
        assertThat(view().size()).isZero();
    }

    @Test
    void onlyTheRequestThatMakesARevisionIsItsAuthor() {
        as("alice", PUT);
        machine.apply(PUT);
        as("bob", DeleteRange.of(KEY));
        as("carol", DeleteRange.of(KEY));
        as("dave", new TokenWrite(KEY, KEY, 5));
        assertThat(LongStream.rangeClosed(1, 6).mapToObj(view()::authorOf).map(Author::user))
                .containsExactly(null, "alice", null, "bob", "dave", null);
    }

    @Test
    void anExpiryIsNotTheDeedOfTheOwner() {
        requireLogins();
        for (byte lease = 1; lease <= 3; lease++) {
            as("root", new GrantLease(lease, 5));
            as("root", new Put(new byte[] {lease}, KEY, lease, false, false, false));
        }
        as("root", new RevokeLease(1));
        expireLeases();
        assertThat(LongStream.rangeClosed(5, 7).mapToObj(view()::authorOf))
                .containsExactly(Author.of("root"), Author.EXPIRY, Author.EXPIRY);
    }

    @Test
    void aClusterWithoutLoginsStoresNothing() {
        machine.apply(new GrantLease(1, 5));
        machine.apply(new Put(KEY, KEY, 1, false, false, false));
        expireLeases();
        machine.machine().saveMeta();
        assertThat(machine.store().meta(SavedState.AUTHORS)).isNull();
    }

    @Test
    void usersSeeOnlyTheirOwnName() {
        as("alice", PUT);
        as("bob", PUT);
        requireLogins();
        assertThat(view().as(Principal.ofCertificate("root")).authorOf(3).user())
                .isEqualTo("bob");
        assertThat(view().as(Principal.ofCertificate("alice")).authorOf(2).user())
                .isEqualTo("alice");
        assertThat(view().as(Principal.ofCertificate("alice")).authorOf(3)).isEqualTo(Author.HIDDEN);
        assertThat(view().as(Principal.ANONYMOUS).authorOf(2)).isEqualTo(Author.HIDDEN);
    }

    @Test
    void revisionsThatAnOlderReleaseAppliedAreUnknownAndHashesStayEqual() {
        as("alice", PUT);
        machine.machine().saveMeta();
        byte[] beforeRollback = Objects.requireNonNull(machine.store().meta(SavedState.AUTHORS));
        as("bob", PUT);
        machine.machine().saveMeta();
        machine.store().putMeta(SavedState.AUTHORS, beforeRollback);

        StateMachine restarted = new StateMachine(machine.store(), Limits.DEFAULT);
        assertThat(restarted.stateHash()).isEqualTo(machine.machine().stateHash());
        restarted.featureLevel(FeatureLevel.AUTH.number());
        restarted.apply(Machine.SESSION, 9, 9, new OnBehalf(Principal.ofCertificate("alice"), PUT));
        restarted.finishSlot(9);
        assertThat(LongStream.rangeClosed(2, 4)
                        .mapToObj(restarted.view()::authorOf)
                        .map(Author::user))
                .containsExactly("alice", null, "alice");
    }

    @Test
    void compactionRemovesAuthors() {
        as("alice", PUT);
        machine.apply(new Compact(as("bob", PUT)));
        machine.machine().saveMeta();
        assertThat(view().authorOf(2)).isEqualTo(Author.UNKNOWN);
        assertThat(view().authorOf(3).user()).isEqualTo("bob");

        machine.apply(new Compact(machine.put("k", "anonymous")));
        machine.machine().saveMeta();
        assertThat(machine.store().meta(SavedState.AUTHORS)).isEmpty();
    }

    private static Author inTurn(long revision, int users) {
        return Author.of("user-" + (10_000 + revision % users));
    }

    /** The manual has these sizes. */
    @ParameterizedTest
    @Tag("ci")
    @CsvSource({"1, 1302", "10, 1008121", "200, 1149543"})
    void storesAMillionRevisions(int users, int bytes) {
        RevisionAuthors authors = new RevisionAuthors();
        LongStream.rangeClosed(1, 1_000_000).forEach(revision -> authors.add(revision, inTurn(revision, users)));
        LazyBytes encoded = authors.encode();
        authors.add(1_000_001, Author.EXPIRY);
        RevisionAuthors restored = new RevisionAuthors();
        restored.restore(encoded.get(), 1_000_000);

        assertThat(LongStream.rangeClosed(1, 1_000_000)
                        .filter(revision -> !restored.get(revision).equals(inTurn(revision, users)))
                        .count())
                .isZero();
        assertThat(encoded.length()).isEqualTo(bytes);
    }

    @Test
    void forgetsTheOldestAuthorsAtItsLimit() {
        RevisionAuthors authors = new RevisionAuthors();
        LongStream.rangeClosed(1, 100_000).forEach(revision -> authors.add(revision, inTurn(revision, 20_000)));
        assertThat(authors.get(1)).isEqualTo(Author.UNKNOWN);
        assertThat(authors.get(90_000)).isEqualTo(inTurn(90_000, 20_000));
    }

    @Test
    void rejectsAuthorsThatDoNotBelongToTheState() {
        RevisionAuthors authors = new RevisionAuthors();
        authors.add(5, Author.EXPIRY);
        byte[] encoded = authors.encode().get();
        assertThatIllegalStateException().isThrownBy(() -> new RevisionAuthors().restore(encoded, 4));
        assertThatIllegalStateException()
                .isThrownBy(() -> new RevisionAuthors().restore(Arrays.copyOf(encoded, encoded.length - 1), 5));
    }
}
