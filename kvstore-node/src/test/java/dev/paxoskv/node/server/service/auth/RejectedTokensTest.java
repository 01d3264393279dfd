package dev.paxoskv.node.server.service.auth;

import static dev.paxoskv.node.server.service.auth.Applicant.NODE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Filter;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the log says about a token that a node rejects. */
@Timeout(300)
@Tag("ci")
class RejectedTokensTest {
    private static final long NOW_SECONDS = 2_000_000_000;

    private final LocalKeyValueService store = new LocalKeyValueService();
    private final AtomicLong millis = new AtomicLong(NOW_SECONDS * 1000);
    private final TestIssuer issuer = new TestIssuer();
    private final Authenticator node = new Authenticator(store, 10, millis::get, List.of(issuer.options()));
    private final Logger log = Logger.getLogger(Authenticator.class.getName());
    private final List<String> lines = new CopyOnWriteArrayList<>();

    @BeforeEach
    void enableLogins() {
        while (node.ofToken(issuer.sign(claims())).equals(Principal.INVALID)) {
            Await.nextCheck();
        }
        write(new Operation.AddUser("root", node.hash(NODE, "secret").join()));
        write(new Operation.GrantRole("root", "root"));
        write(new Operation.AddUser("oidc:alice", new byte[0]));
        write(new Operation.SwitchAuth(true));
        Filter collect = line -> {
            lines.add(line.getMessage().formatted(line.getParameters()));
            return false;
        };
        log.setFilter(collect);
    }

    @AfterEach
    void close() {
        log.setFilter(null);
        node.close();
        issuer.close();
    }

    private void write(Operation operation) {
        assertThat(store.write(new Operation.OnBehalf(Principal.NODE, operation))
                        .join())
                .isNotInstanceOf(Reply.Failure.class);
    }

    private JsonObject claims() {
        return new JsonObject()
                .put("iss", issuer.url())
                .put("aud", TestIssuer.AUDIENCE)
                .put("sub", "alice")
                .put("exp", NOW_SECONDS + 3600);
    }

    private void assertCause(String token, String... words) {
        lines.clear();
        node.ofToken(token);
        assertThat(lines).singleElement().asString().contains(words).doesNotContain(token.split("\\."));
    }

    @Test
    void namesTheClaimOfAnIssuersToken() {
        assertCause(issuer.sign(claims().put("aud", "account")), "audience", "\"account\"", TestIssuer.AUDIENCE);
        assertCause(issuer.sign(claims().put("iss", issuer.url() + "/")), "issuer", issuer.url() + "/\"");
        assertCause(issuer.sign(claims().put("exp", NOW_SECONDS - 90)), "\"alice\" expired 1m30s ago");
        assertCause(issuer.sign(claims().put("nbf", NOW_SECONDS + 90)), "becomes valid in 1m30s");
        assertCause(issuer.sign(claims().putNull("exp")), "no expiry");
        assertCause(issuer.sign(claims().put("sub", "")), "claim sub");
        assertCause(issuer.sign(claims().put("sub", "bob")), "no user \"oidc:bob\"");
        assertCause(issuer.sign("RS256", "other", claims()), "key (kid) \"other\"");
        assertCause(issuer.sign("RS256", "ec1", claims()), "signature");
        assertCause("first.second.third", "well-formed");
    }

    @Test
    void namesTheCauseForATokenOfTheCluster() {
        String token = node.login(NODE, "root", "secret").join();
        assertCause("nonsense", "format");
        assertCause(new Tokens(millis::get, Tokens.LIFE).issue(new Principal("root", 1)), "no key of this cluster");
        write(new Operation.ChangePassword("root", node.hash(NODE, "new").join()));
        assertCause(token, "the password of \"root\" has changed");
        millis.addAndGet(Tokens.LIFE.toMillis() + 180_000);
        assertCause(token, "\"root\" expired 3m0s ago by the clock of this node");
    }

    @Test
    void aClientCannotForgeOrFloodLines() {
        assertCause(issuer.sign(claims().put("iss", "a\nERROR " + "b".repeat(5000))), "a\\nERROR");
        assertThat(lines.getFirst()).hasSizeLessThan(500).doesNotContain("\n");
    }

    @Test
    void logsNothingForValidTokensOrWhileAuthenticationIsDisabled() {
        node.ofToken(issuer.sign(claims()));
        node.ofToken(node.login(NODE, "root", "secret").join());
        write(new Operation.SwitchAuth(false));
        node.ofToken("nonsense");

        assertThat(lines).isEmpty();
    }
}
