package dev.paxoskv.node.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.replica.ReplicaOptions;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.OpenClientSession;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.SessionWrite;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.Failure;
import dev.paxoskv.node.statemachine.command.RequestId;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ClientSessionsTest {
    private final LocalKeyValueService store = new LocalKeyValueService();

    @AfterEach
    void stop() {
        store.watches().close();
    }

    @Test
    void anIdHasThreeNumbers() {
        assertThat(SessionAttempt.parse(List.of("fffffffffffffffF/7/5")))
                .returns(new RequestId(-1, 7, 5), SessionAttempt::id);
        assertThat(SessionAttempt.parse(List.of("1/1/1", "1/1/1"))).isNull();
        assertThat(List.of(
                        "",
                        "/1/1",
                        "0/1/1",
                        "g/1/1",
                        "1/1",
                        "1/1/",
                        "1/1/1/",
                        "1/1/2",
                        "1/-1/-1",
                        "10000000000000001/1/1",
                        "1/9223372036854775808/1"))
                .allMatch(text -> SessionAttempt.parse(List.of(text)) == null);
    }

    /** A member of a full cluster, which learns of a stored result only with a linearizable read. */
    private ReplicatedStore laggingMember() {
        return (ReplicatedStore) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ReplicatedStore.class},
                (_, method, arguments) -> method.getName().equals("write")
                                && !store.reads().contains(ReplicatedStore.Consistency.LINEARIZABLE)
                        ? CompletableFuture.completedFuture(new Failure(ErrorCode.NO_SPACE, 1))
                        : method.invoke(store, arguments));
    }

    @Test
    void aMemberCatchesUpBeforeItRejectsARetryForLackOfSpace() {
        SessionAttempt attempt = Objects.requireNonNull(SessionAttempt.parse(List.of("1/0/0")));
        SessionWrite write = new SessionWrite(attempt.id(), 0, null, Put.of(new byte[1], new byte[1]));
        store.featureLevel(FeatureLevel.CLIENT_SESSIONS.number());
        store.write(new OpenClientSession(new GrantLease(1, 60))).join();
        store.write(write).join();
        ReplicatedStore member = laggingMember();
        Access access = new Access(
                member,
                new Turns(member, ReplicaOptions.defaults()),
                new Levels(() -> CompletableFuture.completedFuture(true)),
                false);

        new ClientSessions(access)
                .write(new RequestContext(), attempt, write, Reply.class)
                .join();

        assertThat(attempt.result()).isEqualTo("repeated");
    }
}
