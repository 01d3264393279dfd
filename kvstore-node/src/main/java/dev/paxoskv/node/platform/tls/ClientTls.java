package dev.paxoskv.node.platform.tls;

import dev.paxoskv.client.internal.tls.Credentials;
import dev.paxoskv.client.internal.tls.CurrentKeyManager;
import dev.paxoskv.client.internal.tls.Pem;
import dev.paxoskv.client.internal.tls.TlsContexts;
import dev.paxoskv.client.internal.tls.TlsException;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.SslProvider;
import java.nio.file.Path;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The TLS settings of a client.
 *
 * @param trust verifies the nodes; null for the CA certificates of the Java runtime
 * @param keys the client's certificate; null if it has none
 */
public record ClientTls(
        @Nullable X509ExtendedTrustManager trust, @Nullable X509ExtendedKeyManager keys) {

    /**
     * Reads PEM files.
     *
     * @param authorities the CA certificates that verify the nodes, or null
     * @param certificate the client's certificate, or null
     * @param key its private key; null without a certificate
     * @throws TlsException if a file cannot be used
     */
    public static ClientTls read(@Nullable Path authorities, @Nullable Path certificate, @Nullable Path key)
            throws TlsException {
        return read(authorities, certificate, key, _ -> {});
    }

    /** The same, and warns of a truncated CA certificate, which is ignored. */
    public static ClientTls read(
            @Nullable Path authorities, @Nullable Path certificate, @Nullable Path key, Consumer<String> warnings)
            throws TlsException {
        if ((certificate == null) != (key == null)) {
            throw new TlsException("a client certificate needs its private key, and a private key its certificate");
        }
        return new ClientTls(
                authorities == null ? null : new CurrentTrustManager(Pem.certificates(authorities, warnings)),
                certificate == null || key == null ? null : new CurrentKeyManager(Credentials.read(certificate, key)));
    }

    /** Returns the context for HTTPS. */
    public SSLContext context() {
        return TlsContexts.of(trust, keys);
    }

    /** Returns the context for gRPC. */
    public NettyChannelBuilder secure(NettyChannelBuilder channel) {
        try {
            var context = GrpcSslContexts.configure(GrpcSslContexts.forClient(), SslProvider.JDK);
            if (trust != null) {
                context.trustManager(trust);
            }
            if (keys != null) {
                context.keyManager(keys);
            }
            return channel.sslContext(context.build());
        } catch (SSLException unsupported) {
            throw new IllegalStateException("this Java does not support TLS with HTTP/2", unsupported);
        }
    }
}
