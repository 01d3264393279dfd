package dev.paxoskv.node.api.rest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.paxoskv.node.api.auth.Authenticator;
import dev.paxoskv.node.api.auth.Certificates;
import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.api.rest.request.AuditRoute;
import dev.paxoskv.node.api.rest.request.Awaited;
import dev.paxoskv.node.api.rest.request.Exchange;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.RequestTarget;
import dev.paxoskv.node.api.rest.request.Utf8;
import dev.paxoskv.node.replica.KeyValueService;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.tls.NodeTls;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.smallrye.common.vertx.VertxContext;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.Typed;
import jakarta.inject.Singleton;
import java.util.Base64;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * Authenticates a request before any route runs, and rejects clients that have not logged in. A client logs in with a
 * password ({@code Basic}) or a token ({@code Bearer}) in the header {@code Authorization}, else with its certificate.
 * The permissions are checked where the request is executed.
 */
@Singleton
public final class Logins {
    /** After {@link CrossSiteGuard}. */
    static final int ORDER = RawRoutes.FIRST - 1;

    /** The paths that need no login: probes, the documentation, and logins. */
    private static final Set<String> PUBLIC =
            Set.of("/", "/version", "/health", "/livez", "/readyz", "/api/v1/auth", "/api/v1/auth/login");

    /** Has no repeated group, which would need stack for each part of a long path. */
    private static final Pattern PUBLIC_PAGES = Pattern.compile("/q(?:/[A-Za-z0-9._/-]*)?");

    private static final String CALLER = "paxoskv.caller";
    private static final String BASIC = "basic ";
    private static final String BEARER = "bearer ";

    private final KeyValueService service;
    private final Authenticator authenticator;
    private final NodeTls tls;
    private final Recorder logins;

    Logins(KeyValueService service, Authenticator authenticator, NodeTls tls, RequestMetrics metrics) {
        this.service = service;
        this.authenticator = authenticator;
        this.tls = tls;
        logins = metrics.recorder("rest", "login");
    }

    /** The store for the routes and resources. */
    @Produces
    @Singleton
    @Typed(ClientStore.class)
    static ClientStore store(KeyValueService node, NodeTls tls) {
        return new ClientStore(Awaited.in(node), Logins::caller, AuditRoute::current, tls.protectsAdministration());
    }

    /** The principal of this thread's current request. */
    private static Principal caller() {
        Context request = Vertx.currentContext();
        Principal caller =
                request != null && VertxContext.isDuplicatedContext(request) ? request.getLocal(CALLER) : null;
        return caller == null ? Principal.ANONYMOUS : caller;
    }

    void register(@Observes Router router) {
        router.route().order(ORDER).handler(this::identify);
    }

    private void identify(RoutingContext routing) {
        HttpServerRequest request = routing.request();
        String authorization = request.getHeader(HttpHeaderNames.AUTHORIZATION);
        if (!service.auth().isEnabled()) {
            Principal caller = Principal.ofCertificate(Certificates.userOf(tls, request.sslSession()));
            AuditRoute.current().from(caller.user());
            boolean hasOtherLogin = authorization != null && caller.equals(Principal.ANONYMOUS);
            boolean isUnchecked = hasOtherLogin && !isPublic(RequestTarget.pathOf(request.uri()));
            remember(isUnchecked ? Principal.UNCHECKED : caller); // some nodes permit administration only to root
            routing.next();
        } else if (authorization == null) {
            proceed(routing, Principal.ofCertificate(Certificates.userOf(tls, request.sslSession())));
        } else if (authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            proceed(
                    routing,
                    authenticator.ofToken(
                            authorization.substring(BEARER.length()).strip()));
        } else if (authorization.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            logIn(routing, authorization.substring(BASIC.length()).strip());
        } else {
            proceed(routing, Principal.INVALID);
        }
    }

    private void proceed(RoutingContext routing, Principal caller) {
        AuditRoute.current().from(caller.user());
        if (caller.user().isEmpty()
                && !isPublic(RequestTarget.pathOf(routing.request().uri()))) {
            ErrorCode rejection =
                    caller.equals(Principal.ANONYMOUS) ? ErrorCode.USER_NAME_EMPTY : ErrorCode.INVALID_TOKEN;
            new Exchange(routing, logins).end(Problem.denied(rejection), service.status());
            return;
        }
        remember(caller);
        routing.next();
    }

    private static void remember(Principal caller) {
        Objects.requireNonNull(Vertx.currentContext(), "not on an event loop").putLocal(CALLER, caller);
    }

    private static boolean isPublic(String path) {
        return PUBLIC.contains(path)
                || (PUBLIC_PAGES.matcher(path).matches() && !path.contains("//") && !path.contains("/."));
    }

    /** The check of a password takes long. Quarkus receives no body until a route reads it. */
    private void logIn(RoutingContext routing, String encoded) {
        Exchange exchange = new Exchange(routing, logins);
        exchange.when(
                login(encoded),
                caller -> proceed(routing, caller),
                failure -> exchange.end(Exchange.logged(Problem.of(failure), failure), service.status()));
    }

    private CompletableFuture<Principal> login(String encoded) {
        String credentials;
        try {
            byte[] bytes = Base64.getDecoder().decode(encoded);
            String text = Utf8.textOrNull(bytes);
            credentials = text == null ? new String(bytes, ISO_8859_1) : text; // as Python's requests sends it
        } catch (IllegalArgumentException noBase64) {
            return CompletableFuture.completedFuture(Principal.INVALID);
        }
        int colon = credentials.indexOf(':');
        if (colon < 0) {
            return CompletableFuture.completedFuture(Principal.INVALID);
        }
        AuditRoute.current().from(credentials.substring(0, colon));
        return authenticator.authenticate(credentials);
    }
}
