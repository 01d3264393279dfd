package dev.paxoskv.node.server.port.grpc;

import dev.paxoskv.node.server.admission.CallAttributes;
import dev.paxoskv.node.server.api.etcd.EtcdApi;
import dev.paxoskv.node.server.service.Logins;
import dev.paxoskv.node.server.service.RequestContext;
import dev.paxoskv.node.server.service.auth.RequiredLogin;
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

    private final Logins logins;

    Callers(Logins logins) {
        this.logins = logins;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata metadata, ServerCallHandler<Q, A> method) {
        String named = metadata.get(TOKEN);
        String token = named == null ? metadata.get(AUTHORIZATION) : named;
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        LimitedCall<?, ?> limited =
                call instanceof AuditedCalls.Audited<Q, A> audited ? audited.limited() : (LimitedCall<Q, A>) call;
        RequestContext request = EtcdApi.request().from(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
        ServerCallHandler<Q, A> next = SessionCall.before(method, request);

        if (token != null) {
            String bare = token.startsWith(BEARER) ? token.substring(BEARER.length()) : token;
            if (logins.mayBeNew(bare)) {
                Executor loop = CallAttributes.connectionOf(call).loop();
                return new DelayedStart<>(call, request::cancel)
                        .after(
                                logins.byNewToken(request.on(loop), bare),
                                loop,
                                () -> Contexts.interceptCall(limited.adopt(request), call, metadata, next));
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
        Context context = limited.adopt(request);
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
}
