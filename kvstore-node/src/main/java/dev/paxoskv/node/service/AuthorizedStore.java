package dev.paxoskv.node.service;

import dev.paxoskv.node.replica.KeyValueService;
import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.replica.NodeStatus;
import dev.paxoskv.node.replica.request.RequestException;
import dev.paxoskv.node.service.auth.ProtectedAdministrationException;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.Authorization;
import dev.paxoskv.node.statemachine.DeniedException;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.AuthOperation;
import dev.paxoskv.node.statemachine.command.Operation.ClassOperation;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Operation.QuotaOperation;
import dev.paxoskv.node.statemachine.command.OperationText;
import dev.paxoskv.node.statemachine.command.OperationValidator;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.concurrent.CompletableFuture;

/** The store with the rights of one request. What it waits for is canceled with the request. Thread-safe; no call blocks. */
final class AuthorizedStore implements KeyValueService {
    private final KeyValueService node;
    private final Turns turns;
    private final RequestContext request;
    private final Principal client;

    /** Whether administration needs the certificate of the user root even while authentication is disabled. */
    private final boolean protectsAdministration;

    AuthorizedStore(KeyValueService node, Turns turns, RequestContext request, boolean protectsAdministration) {
        this.node = node;
        this.turns = turns;
        this.request = request;
        this.client = request.principal();
        this.protectsAdministration = protectsAdministration;
    }

    /** The permissions of the client, as far as this node knows. */
    Authorization rights() {
        return rights(node.auth());
    }

    private Authorization rights(AuthState auth) {
        requireCheckedLogin(auth);
        return Authorization.of(auth, client);
    }

    private void requireCheckedLogin(AuthState auth) {
        if (auth.isEnabled() && client.equals(Principal.UNCHECKED)) {
            throw enabledMeanwhile();
        }
    }

    private static RequestException enabledMeanwhile() {
        return new RequestException(
                RequestException.Kind.NOT_SERVING, "authentication was enabled during the request; repeat it");
    }

    /**
     * Requires an administrator, and describes the request for the audit log. For requests that are not commands of the log
     * and do not change the cluster. Without users every client can read all data, so every client may save a snapshot.
     *
     * @return completes after a linearizable read, because this node may not have applied the latest changes of users and
     *     roles. Fails with a {@link DeniedException} if the client is not permitted to do this
     */
    CompletableFuture<Void> administer(String what) {
        request.audit().administers(what);
        return read(Consistency.LINEARIZABLE)
                .thenAccept(view -> view.authorization().requireAdministrator());
    }

    /** The same for changes of the members or the leader. */
    CompletableFuture<Void> administerCluster(String what) {
        request.audit().administers(what);
        return read(Consistency.LINEARIZABLE).thenAccept(view -> requireClusterAdministrator(view.auth()));
    }

    /**
     * The same for requests that concern only this node, which may have no cluster or damaged data. So it decides with the
     * users that it knows.
     *
     * @throws DeniedException if the client is not permitted to do this
     */
    void administerNode(String what) {
        request.audit().administers(what);
        requireClusterAdministrator();
    }

    /**
     * Requires the right to change the members, the leader or the users, which may need the certificate of the user root.
     * Decides with the users that this node knows, which may be old.
     *
     * @throws DeniedException if it is not permitted
     * @throws ProtectedAdministrationException if it needs this certificate
     */
    void requireClusterAdministrator() {
        requireClusterAdministrator(node.auth());
    }

    private void requireClusterAdministrator(AuthState auth) {
        requireRootWithoutUsers(auth);
        rights(auth).requireAdministrator();
    }

    private void requireRootWithoutUsers(AuthState auth) {
        if (protectsAdministration && !auth.isEnabled() && !client.equals(Principal.ofCertificate(AuthState.ROOT))) {
            throw new ProtectedAdministrationException();
        }
    }

    /** A client that has not logged in is rejected here, since its commands would only fill the log. */
    @Override
    public CompletableFuture<Reply> write(Operation operation) {
        if (isProtected(operation) || operation instanceof Compact) {
            request.audit().administers(OperationText.of(operation));
        }
        if (!protectsAdministration || !isProtected(operation)) {
            return writeAsClient(operation);
        }
        return request.await(node.read(Consistency.LINEARIZABLE)).thenCompose(view -> {
            requireRootWithoutUsers(view.auth());
            return writeAsClient(operation);
        });
    }

    /** Compaction is not protected, because clients such as the API server of Kubernetes do it themselves. */
    private static boolean isProtected(Operation operation) {
        return operation instanceof AuthOperation
                || operation instanceof QuotaOperation
                || operation instanceof ClassOperation;
    }

    /** Always names a known user, because authentication may be enabled before the operation takes effect. */
    private CompletableFuture<Reply> writeAsClient(Operation operation) {
        if (!client.user().isEmpty()) {
            return turns.write(request, new OnBehalf(client, operation));
        }
        if (!node.auth().isEnabled()) {
            return client.equals(Principal.UNCHECKED) ? writeUnchecked(operation) : turns.write(request, operation);
        }
        if (client.equals(Principal.UNCHECKED)) {
            return CompletableFuture.failedFuture(enabledMeanwhile());
        }
        ErrorCode error = OperationValidator.check(operation, Limits.DEFAULT);
        ErrorCode rejection = client.equals(Principal.ANONYMOUS) ? ErrorCode.USER_NAME_EMPTY : ErrorCode.INVALID_TOKEN;
        return CompletableFuture.completedFuture(new Reply.Failure(
                error == null ? rejection : error, node.status().revision()));
    }

    /** The store rejects the operation if authentication is enabled before the operation takes effect. */
    private CompletableFuture<Reply> writeUnchecked(Operation operation) {
        if (operation instanceof AddUser add && add.name().isEmpty()) {
            return turns.write(request, operation); // has the same error for another reason
        }
        return turns.write(request, operation).thenApply(reply -> {
            if (reply instanceof Reply.Failure failure && failure.code() == ErrorCode.USER_NAME_EMPTY) {
                throw enabledMeanwhile();
            }
            return reply;
        });
    }

    @Override
    public CompletableFuture<ReadView> read(Consistency consistency) {
        CompletableFuture<ReadView> state = request.await(node.read(consistency, client));
        return client.equals(Principal.UNCHECKED)
                ? state.thenApply(view -> {
                    requireCheckedLogin(view.auth());
                    return view;
                })
                : state;
    }

    /** Reads as this client, regardless of the given reader. */
    @Override
    public CompletableFuture<ReadView> read(Consistency consistency, Principal reader) {
        return read(consistency);
    }

    @Override
    public AuthState auth() {
        return node.auth();
    }

    @Override
    public NodeStatus status() {
        return node.status();
    }
}
