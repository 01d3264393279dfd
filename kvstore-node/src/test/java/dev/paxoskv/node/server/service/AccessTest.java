package dev.paxoskv.node.server.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.paxos.standing.Exclusion;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.replica.ReplicaOptions;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.service.auth.ProtectedAdministrationException;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import jakarta.ws.rs.PUT;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class AccessTest {
    private static final Operation PUT = Operation.Put.of(new byte[1], new byte[0]);

    private final LocalKeyValueService node = new LocalKeyValueService();

    /** The node learns that authentication is enabled after the arrival of the request, and before it uses the store. */
    @Test
    void aRequestWithAnUncheckedLoginFailsWithoutEffect() {
        enableAuthentication();
        long revision = node.status().revision();
        assertCanBeRepeated(access(false).propose(from(Principal.UNCHECKED), PUT));
        assertCanBeRepeated(access(false).state(from(Principal.UNCHECKED), Consistency.LINEARIZABLE));
        assertThat(node.status().revision()).isEqualTo(revision);
    }

    /** The node sends the writes before it learns that authentication is enabled. */
    @Test
    void aPendingWriteHasThePermissionsOfItsCertificate() {
        node.missChangesOfUsers();
        enableAuthentication();
        assertThat(putAs(Principal.ofCertificate("root"))).isInstanceOf(Reply.PutReply.class);
        assertFailure(putAs(Principal.ofCertificate("guest")), ErrorCode.PERMISSION_DENIED);
        assertFailure(putAs(Principal.ANONYMOUS), ErrorCode.USER_NAME_EMPTY);
    }

    @Test
    void aCertificateNeedsNoUserWhileAuthenticationIsDisabled() {
        assertThat(putAs(Principal.ofCertificate("guest"))).isInstanceOf(Reply.PutReply.class);
    }

    /** Otherwise, an application could remove the quota that limits it. */
    @Test
    void onlyRootChangesQuotasWhileTheAdministrationIsProtected() {
        Operation quota = new Operation.SetQuota(new byte[0], 10, 0);
        assertThatThrownBy(() ->
                        access(true).propose(from(Principal.ANONYMOUS), quota).join())
                .hasCauseInstanceOf(ProtectedAdministrationException.class);
        assertThat(access(true)
                        .propose(from(Principal.ofCertificate("root")), quota)
                        .join())
                .isInstanceOf(Reply.QuotaReply.class);
    }

    @Test
    void aHeldReadIsAnsweredOnlyIfTheNodeStaysIn() {
        assertThat(readDecidedAs(Optional.empty())).isCompleted();
        assertCanBeRepeated(readDecidedAs(Optional.of(new Exclusion(Exclusion.Cause.DIVERGED, "why", false))));
    }

    private CompletableFuture<?> readDecidedAs(Optional<Exclusion> outcome) {
        CompletableFuture<Optional<Exclusion>> decision = new CompletableFuture<>();
        node.holdUntil(decision);
        CompletableFuture<?> read = access(false).state(from(Principal.ANONYMOUS), Consistency.STALE);
        assertThat(read).isNotDone();
        decision.complete(outcome);
        return read;
    }

    private void enableAuthentication() {
        var _ = node.write(new Operation.AddUser("root", new byte[0])).join();
        var _ = node.write(new Operation.GrantRole("root", "root")).join();
        var _ = node.write(new Operation.SwitchAuth(true)).join();
    }

    private Reply putAs(Principal caller) {
        return access(true).propose(from(caller), PUT).join();
    }

    private static void assertFailure(Reply reply, ErrorCode code) {
        assertThat(reply)
                .isInstanceOfSatisfying(
                        Reply.Failure.class,
                        failure -> assertThat(failure.code()).isEqualTo(code));
    }

    private Access access(boolean protectsAdministration) {
        return new Access(
                node,
                new Turns(node, ReplicaOptions.defaults()),
                new Levels(() -> CompletableFuture.completedFuture(true)),
                protectsAdministration);
    }

    private static RequestContext from(Principal caller) {
        RequestContext request = new RequestContext();
        request.identify(caller);
        return request;
    }

    private static void assertCanBeRepeated(CompletableFuture<?> answer) {
        Throwable failure = answer.exceptionNow();
        assertThat(failure instanceof CompletionException ? failure.getCause() : failure)
                .isInstanceOfSatisfying(
                        RequestException.class,
                        rejected -> assertThat(rejected.kind()).isEqualTo(RequestException.Kind.NOT_SERVING));
    }
}
