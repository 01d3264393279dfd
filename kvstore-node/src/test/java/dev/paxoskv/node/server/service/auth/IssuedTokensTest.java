package dev.paxoskv.node.server.service.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Principal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Logins with the tokens of an OpenID Connect provider. */
@Timeout(300)
@Tag("ci")
class IssuedTokensTest {
    private static final long NOW_SECONDS = 2_000_000_000;
    private static final Principal ALICE = Principal.ofCertificate("oidc:alice");

    private final LocalKeyValueService store = new LocalKeyValueService();
    private final AtomicLong millis = new AtomicLong(NOW_SECONDS * 1000);
    private final TestIssuer issuer = new TestIssuer();
    private final Authenticator node = new Authenticator(store, 10, millis::get, List.of(issuer.options()));

    @BeforeEach
    void awaitKeys() {
        awaitLogin(issuer.sign(claims()));
    }

    @AfterEach
    void close() {
        node.close();
        issuer.close();
    }

    /** Waits until the node accepts a token. The node reads the keys of the issuer in the background. */
    private void awaitLogin(String token) {
        while (node.ofToken(token).equals(Principal.INVALID)) {
            Await.nextCheck();
        }
    }

    private JsonObject claims() {
        return new JsonObject()
                .put("iss", issuer.url())
                .put("aud", TestIssuer.AUDIENCE)
                .put("sub", "alice")
                .put("exp", NOW_SECONDS + 3600);
    }

    @Test
    void anOpenStreamLearnsWhenItsTokenExpires() {
        BooleanSupplier expired = Objects.requireNonNull(node.expiryOf(issuer.sign(claims())));
        millis.addAndGet(3_629_999);
        assertThat(expired.getAsBoolean()).isFalse();
        millis.incrementAndGet();
        assertThat(expired.getAsBoolean()).isTrue();
    }

    private void assertInvalid(String token) {
        assertThat(node.ofToken(token)).isEqualTo(Principal.INVALID);
    }

    @Test
    void theTokenNamesTheUser() {
        assertThat(node.ofToken(issuer.sign(claims()))).isEqualTo(ALICE);
        assertThat(node.ofToken(issuer.sign("ES256", "ec1", claims()))).isEqualTo(ALICE);
        JsonArray several = new JsonArray().add("other").add(TestIssuer.AUDIENCE);
        assertThat(node.ofToken(issuer.sign(claims().put("aud", several)))).isEqualTo(ALICE);
    }

    @Test
    void logsInAsAGroupIfTheUserDoesNotExist() {
        String token =
                issuer.sign(claims().put("groups", new JsonArray().add("staff").add("developers")));
        assertThat(node.ofToken(token)).isEqualTo(ALICE);
        store.write(new AddUser("oidc-group:staff", new byte[0])).join();
        assertThat(node.ofToken(token).user()).isEqualTo("oidc-group:staff");
        store.write(new AddUser("oidc-group:developers", new byte[0])).join();
        assertThat(node.ofToken(token).user()).isEqualTo("oidc-group:developers");
        store.write(new AddUser("oidc:alice", new byte[0])).join();
        assertThat(node.ofToken(token)).isEqualTo(ALICE);
    }

    private Authenticator nodeWith(String userClaim, String userPrefix, String groupsPrefix) {
        IssuerOptions options = new IssuerOptions(
                issuer.url(), TestIssuer.AUDIENCE, userClaim, userPrefix, "groups", groupsPrefix, null, null, null);
        Authenticator other = new Authenticator(store, 10, millis::get, List.of(options));
        String token = issuer.sign(claims().put("email", "a@example.org"));
        while (other.ofToken(token).equals(Principal.INVALID)) {
            Await.nextCheck();
        }
        return other;
    }

    @Test
    void anUnverifiedAddressDoesNotLogIn() {
        try (Authenticator byAddress = nodeWith("email", "oidc:", "oidc-group:")) {
            JsonObject claims = claims().put("email", "a@example.org");
            for (Object verified : List.<Object>of(true, "true")) {
                assertThat(byAddress
                                .ofToken(issuer.sign(claims.put("email_verified", verified)))
                                .user())
                        .isEqualTo("oidc:a@example.org");
            }
            for (Object verified : List.<Object>of(false, "false", "False", 0, "")) {
                assertThat(byAddress.ofToken(issuer.sign(claims.put("email_verified", verified))))
                        .isEqualTo(Principal.INVALID);
            }
        }
    }

    @Test
    void usersAndGroupsWithDifferentPrefixesCannotPoseAsEachOther() {
        store.write(new AddUser("oidc:group:staff", new byte[0])).join();
        store.write(new AddUser("oidc:bob", new byte[0])).join();
        try (Authenticator nested = nodeWith("sub", "oidc:", "oidc:group:")) {
            assertThat(nested.ofToken(issuer.sign(claims().put("groups", "staff")))
                            .user())
                    .isEqualTo("oidc:group:staff");
            assertThat(nested.ofToken(issuer.sign(claims().put("sub", "group:staff"))))
                    .isEqualTo(Principal.INVALID);
        }
        try (Authenticator bareGroups = nodeWith("sub", "oidc:", "")) {
            assertThat(bareGroups.ofToken(issuer.sign(claims().put("groups", "oidc:bob"))))
                    .isEqualTo(ALICE);
        }
    }

    @Test
    void tokensExpire() {
        String token = issuer.sign(claims());
        millis.addAndGet(3600 * 1000);
        assertThat(node.ofToken(token)).as("clocks may differ by 30 s").isEqualTo(ALICE);
        millis.addAndGet(30 * 1000);
        assertInvalid(token);
        assertInvalid(issuer.sign(claims()));
    }

    @Test
    void tokensWithOtherClaimsAreInvalid() {
        assertInvalid(issuer.sign(claims().put("aud", "other")));
        assertInvalid(issuer.sign(claims().put("aud", new JsonArray().add("other"))));
        assertInvalid(issuer.sign(claims().put("iss", "https://other.example.org")));
        assertInvalid(issuer.sign(claims().put("nbf", NOW_SECONDS + 60)));
        assertInvalid(issuer.sign(claims().put("sub", "")));
        for (String name : List.of("iss", "aud", "sub", "exp")) {
            JsonObject claims = claims();
            claims.remove(name);
            assertInvalid(issuer.sign(claims));
        }
    }

    @Test
    void forgedTokensAreInvalid() throws GeneralSecurityException {
        String valid = issuer.sign(claims());
        String signature = valid.substring(valid.lastIndexOf('.') + 1);
        assertInvalid(TestIssuer.content("RS256", "rsa1", claims().put("sub", "root")) + '.' + signature);
        for (String none : List.of("none", "None", "")) {
            assertInvalid(TestIssuer.content(none, "rsa1", claims()) + '.');
            assertInvalid(TestIssuer.content(none, "rsa1", claims()) + '.' + signature);
            assertInvalid(TestIssuer.content(none, "", claims()));
        }
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(issuer.publicKey(), "HmacSHA256"));
        String symmetric = TestIssuer.content("HS256", "rsa1", claims());
        assertInvalid(symmetric + '.' + TestIssuer.encode(mac.doFinal(symmetric.getBytes(UTF_8))));
        assertInvalid(issuer.sign("RS256", "ec1", claims()));
        assertInvalid(issuer.sign("PS256", "rsa1", claims()));
        assertInvalid("..");
        assertInvalid("a.b.c");
        assertInvalid(valid + "A".repeat(10_000));
    }

    @Test
    void newKeysReplaceTheOldOnes() {
        String old = issuer.sign(claims());
        assertThat(node.ofToken(old)).isEqualTo(ALICE);
        issuer.rotate();
        String token = issuer.sign(claims());
        assertInvalid(token);
        millis.addAndGet(TokenIssuer.PAUSE.toMillis() + 1);
        awaitLogin(token);
        millis.addAndGet(60 * 1000);
        assertInvalid(old);
    }

    @Test
    void aTokenCanHaveTwoHundredGroups() {
        JsonArray groups = new JsonArray();
        for (int i = 0; i < 200; i++) {
            groups.add(new UUID(i, i).toString());
        }
        String token = issuer.sign(claims().put("groups", groups));
        assertThat(token).hasSizeGreaterThan(10_000);
        assertThat(node.ofToken(token)).isEqualTo(ALICE);
        assertInvalid(issuer.sign(claims().put("groups", groups.copy().addAll(groups))));
    }

    @Test
    void aTokenWithoutKeyIdIsCheckedWithAllKeys() {
        for (String algorithm : List.of("RS256", "ES256")) {
            String header = TestIssuer.encode(("{\"alg\":\"" + algorithm + "\"}").getBytes(UTF_8));
            String token = issuer.sign(
                    algorithm,
                    header + '.' + TestIssuer.encode(claims().encode().getBytes(UTF_8)));
            assertThat(node.ofToken(token)).isEqualTo(ALICE);
            String other =
                    TestIssuer.encode(claims().put("sub", "root").encode().getBytes(UTF_8));
            assertInvalid(header + '.' + other + token.substring(token.lastIndexOf('.')));
        }
    }

    @Test
    void aWithdrawnKeyIsDroppedWhileNoTokenArrives() {
        String old = issuer.sign(claims().put("exp", 2 * NOW_SECONDS));
        try (IssuedTokens idle = new IssuedTokens(List.of(issuer.options()), millis::get)) {
            while (!AuthTargets.accepts(idle, old)) {
                Await.nextCheck();
            }
            node.close();
            idle.start(Duration.ofMillis(1));
            issuer.rotate();
            int before = issuer.reads();
            while (issuer.reads() < before + 2) { // the second read begins when the first one has ended
                millis.addAndGet(TokenIssuer.REFRESH.toMillis() + 1);
                Await.nextCheck();
            }
            assertThat(AuthTargets.accepts(idle, old)).isFalse();
        }
    }

    @Test
    void unknownKeysCauseFewRequestsToTheIssuer() {
        for (int i = 0; i < 30; i++) {
            assertInvalid(issuer.sign("RS256", "unknown" + i, claims()));
        }
        assertThat(issuer.reads()).isEqualTo(1);
    }

    @Test
    void theKeysCanBeInAFile(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("keys.json"), "\uFEFF" + issuer.keys().encode());
        IssuerOptions kubernetes =
                new IssuerOptions(issuer.url(), TestIssuer.AUDIENCE, "sub", "", null, "", file.toString(), null, null);
        try (Authenticator other = new Authenticator(store, 10, millis::get, List.of(kubernetes))) {
            String token = issuer.sign(claims().put("sub", "system:serviceaccount:shop:cart"));
            while (other.ofToken(token).equals(Principal.INVALID)) {
                Await.nextCheck();
            }
            assertThat(other.ofToken(token).user()).isEqualTo("system:serviceaccount:shop:cart");
        }
        assertThat(issuer.reads()).isEqualTo(1);
    }
}
