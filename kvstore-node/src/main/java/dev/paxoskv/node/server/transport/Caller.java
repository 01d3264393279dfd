package dev.paxoskv.node.server.transport;

import dev.paxoskv.client.internal.tls.CertificateHosts;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The client of a connection to the peer port.
 *
 * @param address the address from which it has connected
 * @param certificate the verified certificate; null over plain text
 * @param session the TLS session; null over plain text
 */
record Caller(
        @Nullable SocketAddress address,
        @Nullable X509Certificate certificate,
        @Nullable SSLSession session) {

    private static final Context.Key<Caller> CURRENT = Context.keyWithDefault("caller", new Caller(null, null, null));

    /** Returns the caller of the current gRPC method. */
    static Caller current() {
        return CURRENT.get();
    }

    /**
     * Returns whether the caller can be the node at this address (host:port): its certificate is valid for the host, or it
     * has none.
     */
    boolean isAt(String address) {
        return certificate == null || CertificateHosts.include(certificate, ListedPeer.host(address));
    }

    /** Makes {@link #current} available in the methods of a service. */
    static final class Interceptor implements ServerInterceptor {

        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
            Caller caller = new Caller(
                    call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR),
                    session == null ? null : certificate(session),
                    session);
            return Contexts.interceptCall(Context.current().withValue(CURRENT, caller), call, headers, next);
        }

        private static X509Certificate certificate(SSLSession session) {
            try {
                return (X509Certificate) session.getPeerCertificates()[0];
            } catch (SSLPeerUnverifiedException impossible) {
                throw new IllegalStateException("the peer port accepted a caller without a certificate", impossible);
            }
        }
    }
}
