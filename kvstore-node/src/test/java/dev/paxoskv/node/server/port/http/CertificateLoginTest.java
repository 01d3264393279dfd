package dev.paxoskv.node.server.port.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.platform.tls.TestCertificates;
import dev.paxoskv.node.platform.tls.TlsIdentity;
import dev.paxoskv.node.server.api.rest.LocalServices;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.service.Members;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.audit.AuditLog;
import io.restassured.RestAssured;
import io.restassured.config.RestAssuredConfig;
import io.restassured.config.SSLConfig;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import io.vertx.ext.web.Router;
import java.time.InstantSource;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests logins with a client certificate, with a separate HTTPS server. */
@Timeout(300)
class CertificateLoginTest {
    private final BlockingQueue<String> audited = new LinkedBlockingQueue<>();

    @Test
    void theAuditLogNamesTheAdministratorWhileAuthenticationIsDisabled() throws Exception {
        Vertx vertx = Vertx.vertx();
        try {
            RestAssured.given()
                    .config(asRoot())
                    .get("https://127.0.0.1:" + listen(vertx) + "/")
                    .then()
                    .statusCode(200);
            assertThat(audited.poll(1, TimeUnit.MINUTES))
                    .contains("\"change\":\"remove member 7\"", "\"user\":\"root\"");
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().get(1, TimeUnit.MINUTES);
        }
    }

    @SuppressWarnings("deprecation") // REST Assured accepts no other factory
    private static RestAssuredConfig asRoot() {
        SSLContext context = TestCertificates.ROOT.client().context();
        return RestAssuredConfig.config()
                .sslConfig(
                        SSLConfig.sslConfig().sslSocketFactory(new org.apache.http.conn.ssl.SSLSocketFactory(context)));
    }

    private int listen(Vertx vertx) throws Exception {
        NodeTls tls = TestCertificates.NODE.node();
        Router router = Router.router(vertx);
        Services services = LocalServices.of(tls, AuditLog.to(audited::add, InstantSource.system()));
        router.route().handler(new LoginGuard(services, LocalServices.exchanges(services))::check);
        router.route().handler(routing -> {
            var _ = services.members()
                    .remove(Exchange.context(routing), () -> 1, new Members.Given<>("7", () -> new MemberId(7)));
            routing.response().end();
        });
        TlsIdentity identity = tls.https().orElseThrow();
        HttpServerOptions options = new HttpServerOptions()
                .setSsl(true)
                .setKeyCertOptions(KeyCertOptions.wrap(identity.keyManager()))
                .setTrustOptions(TrustOptions.wrap(identity.trustManager()))
                .setClientAuth(ClientAuth.REQUEST);
        return vertx.createHttpServer(options)
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .get(1, TimeUnit.MINUTES)
                .actualPort();
    }
}
