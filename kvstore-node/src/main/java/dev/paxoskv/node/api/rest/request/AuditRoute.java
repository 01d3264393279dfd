package dev.paxoskv.node.api.rest.request;

import dev.paxoskv.node.api.audit.AuditLog;
import dev.paxoskv.node.api.audit.AuditedRequest;
import dev.paxoskv.node.api.rest.RawRoutes;
import io.smallrye.common.vertx.VertxContext;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.Objects;

/** Gives every request to the audit log, before any other route runs. */
@Singleton
public final class AuditRoute {
    /** Before {@code CrossSiteGuard}, so that its rejections have an entry too. */
    private static final int ORDER = RawRoutes.FIRST - 4;

    private static final String REQUEST = "paxoskv.audited";

    private final AuditLog log;

    public AuditRoute(AuditLog log) {
        this.log = log;
    }

    /** The request that this thread works on. */
    public static AuditedRequest current() {
        Context context = Vertx.currentContext();
        AuditedRequest request =
                context != null && VertxContext.isDuplicatedContext(context) ? context.getLocal(REQUEST) : null;
        return request == null ? AuditedRequest.NONE : request;
    }

    public void register(@Observes Router router) {
        if (log.isOn()) {
            router.route().order(ORDER).handler(this::follow);
        }
    }

    private void follow(RoutingContext routing) {
        HttpServerRequest request = routing.request();
        AuditedRequest audited = new AuditedRequest(
                log, "rest", String.valueOf(request.remoteAddress()), request.method() + " " + request.uri());
        Objects.requireNonNull(Vertx.currentContext(), "not on an event loop").putLocal(REQUEST, audited);
        routing.addEndHandler(_ -> {
            int status = routing.response().getStatusCode();
            audited.ended(Integer.toString(status), status == 401 || status == 403 || status == 421);
        });
        routing.next();
    }
}
