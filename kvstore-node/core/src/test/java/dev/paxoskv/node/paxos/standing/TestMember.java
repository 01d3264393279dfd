package dev.paxoskv.node.paxos.standing;

import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Exclusion.Cause;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A member with its standing, whose state is only a hash. */
final class TestMember {
    final MemberId id;
    final Configuration configuration;
    Standing standing;
    long slot;
    long hash;

    TestMember(int id, Configuration configuration) {
        this.id = new MemberId(id);
        this.configuration = configuration;
        standing = start(Standing.State.empty());
    }

    static Member voter(long id, int host) {
        return new Member(new MemberId(id), "n" + host, Member.Role.VOTER, address(host), "h:2", "h:3");
    }

    static String address(int host) {
        return "h" + host + ":1";
    }

    static Configuration voters(int count) {
        return new Configuration(
                1, IntStream.rangeClosed(1, count).mapToObj(id -> voter(id, id)).toList());
    }

    Standing start(Standing.State saved) {
        Standing started = new Standing(id, saved, 1, 100);
        started.configured(List.of(configuration));
        started.comparison().loaded(new Digest(slot, hash));
        return started;
    }

    void restart() {
        standing = start(standing.state());
    }

    void readmit() {
        standing = start(standing.state().readmitted(cause().orElseThrow()));
    }

    /** Applies the same command several times; 0 is a no-op. */
    void apply(long command, long times) {
        for (long i = 0; i < times; i++) {
            hash = command == 0 ? hash : hash * 31 + command;
            standing.comparison().applied(new Digest(++slot, hash), command == 0);
        }
    }

    /** A handshake in each direction. */
    void meet(TestMember other) {
        hear(other);
        other.hear(this);
        hear(other);
        if (!standing.verdict().differing().contains(other.id)) {
            standing.acceptedBy(other.id);
            other.standing.acceptedBy(id);
        }
    }

    private void hear(TestMember other) {
        standing.comparison().heard(other.id, other.standing.comparison().offer(id));
    }

    Optional<Cause> cause() {
        return Optional.ofNullable(standing.verdict().exclusion()).map(Exclusion::cause);
    }
}
