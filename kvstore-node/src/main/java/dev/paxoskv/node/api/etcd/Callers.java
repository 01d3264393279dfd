package dev.paxoskv.node.api.etcd;

import dev.paxoskv.node.api.etcd.http.CallAttributes;
import dev.paxoskv.node.api.etcd.limits.CallLimits;
import dev.paxoskv.node.service.Logins;
import dev.paxoskv.node.service.RequestContext;
import dev.paxoskv.node.service.auth.RequiredLogin;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLSession;

/** Passes on the address and the credentials of a call: its token, else the client's certificate. As with etcd, a token comes first. */
final class Callers implements ServerInterceptor {
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    private static final String BEARER = "Bearer ";

    /** gRPC has no other way from an interceptor to a method. */
    static final Context.Key<RequestContext> REQUEST = Context.key("request");

    private final Logins logins;

    Callers(Logins logins) {
        this.logins = logins;
    }

    /** The context of the call that starts on this thread. Ask once, and pass it on. */
    static RequestContext request() {
        RequestContext known = REQUEST.get();
        return known == null ? new RequestContext() : known;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata metadata, ServerCallHandler<Q, A> next) {
        String named = metadata.get(TOKEN);
        String token = named == null ? metadata.get(AUTHORIZATION) : named;
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        RequestContext request = request().from(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
        request.pacedBy(CallAttributes.connectionOf(call).congestion());
        if (token != null) {
            String bare = token.startsWith(BEARER) ? token.substring(BEARER.length()) : token;
            if (logins.mayBeNew(bare)) {
                Executor loop = CallAttributes.connectionOf(call).loop();
                return new DelayedStart<>(call, request::cancel)
                        .after(
                                logins.byNewToken(request.on(loop), bare),
                                loop,
                                () -> Contexts.interceptCall(adopt(request), call, metadata, next));
            }
            logins.byToken(request, bare);
        } else if (session != null) {
            logins.byCertificate(request, session);
        }
        if (!logins.admitsWithoutLogin(request) && !logins.areRequired()) {
            // Also for Authenticate: a client that hears that authentication is disabled goes on without a token.
            call.close(
                    Status.UNAVAILABLE.withDescription(RequiredLogin.rejection().getMessage()), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        Context context = adopt(request);
        if (token != null
                || session != null
                || !call.getMethodDescriptor().getType().clientSendsOneMessage()) {
            return Contexts.interceptCall(context, call, metadata, next);
        }
        // Only the address is passed on. The method starts at this event, and each other one would cost a change of the
        // context.
        return new SimpleForwardingServerCallListener<>(next.startCall(call, metadata)) {
            @Override
            public void onHalfClose() {
                context.run(super::onHalfClose);
            }
        };
    }

    private static Context adopt(RequestContext request) {
        CallLimits.adopt(request);
        return Context.current().withValue(REQUEST, request);
    }
}
