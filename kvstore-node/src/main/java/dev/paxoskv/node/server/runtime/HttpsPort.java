package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.platform.network.LocalPort;
import dev.paxoskv.node.platform.network.PortProtocols;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.platform.tls.TlsIdentity;
import dev.paxoskv.node.server.port.gateway.HttpPort;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.quarkus.vertx.http.HttpServerOptionsCustomizer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import io.vertx.core.spi.tls.DefaultSslContextFactory;
import io.vertx.core.spi.tls.SslContextFactory;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Turns the HTTP port into an HTTPS port if the node has a certificate. The handshake verifies a client certificate if there
 * is one, and {@code CertificateGuard} decides whether a request needs one. While a running cluster switches to TLS, the
 * port accepts both HTTP and HTTPS.
 */
@Singleton
final class HttpsPort implements HttpServerOptionsCustomizer {

    private final NodeTls tls;
    private final @Nullable SslContext optional;

    HttpsPort(NodeTls tls) {
        this.tls = tls;
        optional = tls.optionalHttps(HttpPort.PROTOCOLS).orElse(null);
    }

    /**
     * Vert.x has no mode for both. So a handler decrypts a connection if it begins with a TLS handshake. It is added after
     * the handlers of other observers, and so runs before them.
     */
    void accept(@Observes @Priority(Interceptor.Priority.LIBRARY_AFTER) SocketChannel connection) {
        if (optional != null) {
            connection.pipeline().addFirst(new OptionalSslHandler(optional) {
                @Override
                protected SslHandler newSslHandler(ChannelHandlerContext context, SslContext ssl) {
                    SslHandler handler = super.newSslHandler(context, ssl);
                    handler.setHandshakeTimeoutMillis(PortProtocols.HANDSHAKE_TIME.toMillis());
                    return handler;
                }
            });
        }
    }

    @Override
    public void customizeHttpServer(HttpServerOptions options) {
        if (!LocalPort.isUsed()) { // otherwise, the client ports have decrypted the requests
            tls.https().ifPresent(identity -> secure(options, identity));
        }
    }

    private static void secure(HttpServerOptions options, TlsIdentity identity) {
        identity.options().policy().cipherSuites().forEach(options::addEnabledCipherSuite);
        options.setSsl(true)
                .setUseAlpn(true)
                .setKeyCertOptions(KeyCertOptions.wrap(identity.keyManager()))
                .setTrustOptions(TrustOptions.wrap(identity.clientTrustManager()))
                .setClientAuth(identity.options().verifiesClients() ? ClientAuth.REQUEST : ClientAuth.NONE)
                .setSslEngineOptions(new ShortSessions())
                .setEnabledSecureTransportProtocols(
                        Set.copyOf(identity.options().policy().protocols()))
                .setSslHandshakeTimeout(PortProtocols.HANDSHAKE_TIME.toSeconds())
                .setSslHandshakeTimeoutUnit(TimeUnit.SECONDS);
    }

    /** Limits the time during which a client can resume a session. Vert.x has no option for this. */
    private static final class ShortSessions extends JdkSSLEngineOptions {
        @Override
        public SslContextFactory sslContextFactory() {
            return new DefaultSslContextFactory(SslProvider.JDK, false) {
                @Override
                public SslContext create() throws SSLException {
                    SslContext context = super.create();
                    context.sessionContext().setSessionTimeout(NodeTls.SESSION_SECONDS);
                    return context;
                }
            };
        }

        @Override
        public JdkSSLEngineOptions copy() {
            return new ShortSessions();
        }
    }
}
