package dev.paxoskv.node.server.port.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.paxoskv.node.platform.network.HttpChannels;
import dev.paxoskv.node.server.admission.ArrivingBody;
import dev.paxoskv.node.server.api.rest.ConsoleFiles;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Exchanges;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.api.rest.request.Utf8;
import dev.paxoskv.node.server.service.Logins;
import dev.paxoskv.node.server.service.RequestContext;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.auth.RequiredLogin;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.statemachine.DeniedException;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.MultiMap;
import io.vertx.ext.web.RoutingContext;
import java.util.Base64;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * Identifies the client before any route runs, and rejects clients that have not logged in. A client logs in with a password
 * ({@code Basic}) or a token ({@code Bearer}) in the header {@code Authorization}, else with its certificate. The services
 * check its permissions.
 */
final class LoginGuard {

    /** The paths that need no login: probes, the documentation, and logins. */
    private static final Set<String> PUBLIC =
            Set.of("/version", "/health", "/livez", "/readyz", "/api/v1/auth", "/api/v1/auth/login");

    /** Has no repeated group, which would need stack for each part of a long path. */
    private static final Pattern PUBLIC_PAGES = Pattern.compile("/q(?:/[A-Za-z0-9._/-]*)?");

    private static final String BASIC = "basic ";
    private static final String BEARER = "bearer ";

    private final Logins logins;
    private final Exchanges exchanges;
    private final Recorder rejected;

    LoginGuard(Services services, Exchanges exchanges) {
        logins = services.logins();
        this.exchanges = exchanges;
        rejected = exchanges.recorder("login");
    }

    void check(RoutingContext routing) {
        Exchange exchange = exchanges.of(routing);
        RequestContext context = exchange.context();
        String authorization = exchange.request().getHeader(HttpHeaderNames.AUTHORIZATION);
        if (!logins.areRequired()) {
            logins.byCertificate(context, HttpChannels.sessionOf(exchange.request()));
            if (!logins.admitsWithoutLogin(context) && !isPublic(exchange) && !asksForPublicStatus(exchange)) {
                exchange.measuredBy(rejected).fail(RequiredLogin.rejection());
                return;
            }
            if (authorization != null && !isPublic(exchange)) {
                logins.unchecked(context);
            }
            exchange.routing().next();
            return;
        }
        if (authorization == null) {
            logins.byCertificate(context, HttpChannels.sessionOf(exchange.request()));
        } else if (authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            String token = authorization.substring(BEARER.length()).strip();
            if (logins.mayBeNew(token) && !isPublic(exchange)) {
                proceedAfter(logins.byNewToken(context, token), exchange);
                return;
            }
            logins.byToken(context, token);
        } else if (authorization.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            String encoded = authorization.substring(BASIC.length()).strip();
            proceedAfter(logins.byPassword(context, credentials(encoded)), exchange);
            return;
        } else {
            logins.malformed(context);
        }
        proceed(exchange);
    }

    /** The check can take long. A large body waits in the socket meanwhile, because no budget counts it until a route reads it. */
    private void proceedAfter(CompletableFuture<Void> login, Exchange exchange) {
        MultiMap headers = exchange.request().headers();
        if (!login.isDone()
                && (headers.contains(HttpHeaderNames.TRANSFER_ENCODING)
                        || ArrivingBody.announced(headers.get(HttpHeaderNames.CONTENT_LENGTH))
                                > RequestLimits.READ_BYTES)) {
            exchange.connection().reads(false);
            var _ = login.whenComplete((_, _) -> exchange.connection().reads(true));
        }
        RequestContext check = exchange.context().next().measuredBy(rejected);
        exchange.when(login, _ -> proceed(exchange), failure -> {
            check.ended(Problem.of(failure).outcome());
            exchange.fail(failure);
        });
    }

    /** Returns {@code USER:PASSWORD}; empty if the text is not base64. */
    private static String credentials(String encoded) {
        try {
            byte[] bytes = Base64.getDecoder().decode(encoded);
            String text = Utf8.textOrNull(bytes);
            return text == null ? new String(bytes, ISO_8859_1) : text; // as Python's requests sends it
        } catch (IllegalArgumentException _) {
            return "";
        }
    }

    private void proceed(Exchange exchange) {
        try {
            if (!isPublic(exchange)) {
                logins.requireUser(exchange.context());
            }
        } catch (DeniedException denied) {
            exchange.measuredBy(rejected).fail(denied);
            return;
        }
        if (!exchange.context().isCanceled()) {
            exchange.routing().next();
        }
    }

    private boolean asksForPublicStatus(Exchange exchange) {
        return exchange.request().uri().equals("/api/v1/admin/status") && logins.hasPublicStatus();
    }

    static boolean isPublic(Exchange exchange) {
        String path = RequestTarget.pathOf(exchange.request().uri());
        return PUBLIC.contains(path)
                || ConsoleFiles.owns(path)
                || (path.startsWith("/q")
                        && PUBLIC_PAGES.matcher(path).matches()
                        && !path.contains("//")
                        && !path.contains("/."));
    }
}
