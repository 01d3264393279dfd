package dev.paxoskv.node.server.service;

import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.service.audit.AuditLog;
import dev.paxoskv.node.server.service.audit.AuditedRequest;
import dev.paxoskv.node.server.service.auth.Applicant;
import dev.paxoskv.node.server.service.auth.Authenticator;
import dev.paxoskv.node.server.service.auth.Certificates;
import dev.paxoskv.node.server.service.auth.RequiredLogin;
import dev.paxoskv.node.statemachine.DeniedException;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Principal;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Finds out who the client of a request is. The other services check its permissions. */
public final class Logins {
    private final ReplicatedStore node;
    private final Authenticator authenticator;
    private final NodeTls tls;
    private final AuditLog audit;

    Logins(ReplicatedStore node, Authenticator authenticator, NodeTls tls, AuditLog audit) {
        this.node = node;
        this.authenticator = authenticator;
        this.tls = tls;
        this.audit = audit;
    }

    /** Whether there is an audit log. Without one, {@link RequestContext#RequestContext()} saves the texts of {@link #begin}. */
    public boolean areAudited() {
        return audit.isOn();
    }

    /**
     * A request that has just arrived, with an entry for the audit log.
     *
     * @param api the interface: {@code rest} or {@code etcd}
     * @param client the address of the client
     * @param what the method and the path, or the name of the RPC
     */
    public RequestContext begin(String api, String client, String what) {
        return new RequestContext(new AuditedRequest(audit, api, client, what));
    }

    /** Whether clients have to log in, as far as this node knows. */
    public boolean areRequired() {
        return node.auth().isEnabled();
    }

    /** Whether this node serves an identified client while logins are not {@linkplain #areRequired required}. */
    public boolean admitsWithoutLogin(RequestContext request) {
        return authenticator.requiredLogin().admits(request.principal());
    }

    /**
     * Whether everyone may read the status of this node, which an administrator needs to add it. Without a cluster, it has no
     * users to check a password against, and its status has only its id, addresses, version and what it waits for.
     */
    public boolean hasPublicStatus() {
        RequiredLogin rule = authenticator.requiredLogin();
        return (rule == RequiredLogin.BY_PASSWORD_FILE || rule == RequiredLogin.BY_DEFAULT)
                && node.status().genesis().isEmpty();
    }

    /** Identifies the client by its certificate. Without one, it stays anonymous. */
    public void byCertificate(RequestContext request, @Nullable SSLSession session) {
        request.identify(Principal.ofCertificate(Certificates.userOf(tls, session)));
    }

    /** Identifies the client by a token. With an invalid one, it has no rights. */
    public void byToken(RequestContext request, String token) {
        Principal client = authenticator.ofToken(token);
        request.identify(client);
        if (!client.equals(Principal.INVALID)) {
            request.tokenExpires(authenticator.expiryOf(token));
        }
    }

    /**
     * Whether a token needs {@link #byNewToken}. A member adds its key to the log at the first login after its start, and this
     * node may not have applied that entry.
     */
    public boolean mayBeNew(String token) {
        return areRequired() && authenticator.lacksKeyOf(token);
    }

    /** Identifies the client by a token after a linearizable read, on the thread of the request. Fails if the read fails. */
    public CompletableFuture<Void> byNewToken(RequestContext request, String token) {
        return request.await(node.read(Consistency.LINEARIZABLE))
                .thenAcceptAsync(view -> request.identify(authenticator.ofToken(token, view.auth())), request.thread());
    }

    /** Identifies the client by {@code USER:PASSWORD}. Fails with a {@code DeniedException} if either is wrong. */
    public CompletableFuture<Void> byPassword(RequestContext request, String credentials) {
        int colon = credentials.indexOf(':');
        if (colon < 0) {
            malformed(request);
            return CompletableFuture.completedFuture(null);
        }
        request.audit().from(credentials.substring(0, colon));
        return authenticator.authenticate(applicant(request), credentials).thenAccept(request::identify);
    }

    /** The client has sent credentials that cannot be read. It has no rights. */
    public void malformed(RequestContext request) {
        request.identify(Principal.INVALID);
    }

    /**
     * The client has sent credentials while none are {@linkplain #areRequired required}. If that changes before the request
     * takes effect, the client is told to repeat it. A client with a certificate keeps its identity.
     */
    public void unchecked(RequestContext request) {
        if (request.isAnonymous()) {
            request.identify(Principal.UNCHECKED);
        }
    }

    /**
     * Rejects a client without a user, before its request is read.
     *
     * @throws DeniedException if it has none
     */
    public void requireUser(RequestContext request) {
        if (request.principal().user().isEmpty()) {
            throw new DeniedException(request.isAnonymous() ? ErrorCode.USER_NAME_EMPTY : ErrorCode.INVALID_TOKEN);
        }
    }

    /** How long a new token is valid. */
    public Duration tokenLife() {
        return authenticator.tokenLife();
    }

    /** Issues a token. Fails with a {@code DeniedException} if the password is wrong, or if authentication is disabled. */
    public CompletableFuture<String> login(RequestContext request, String user, String password) {
        request.audit().logsIn(user);
        return authenticator.login(applicant(request), user, password);
    }

    /** Before a login, the flow of a request is its connection. */
    static Applicant applicant(RequestContext request) {
        return new Applicant(request.client("").address(), request.flow(null), waiting -> {
            var _ = request.await(waiting);
        });
    }
}
