package dev.paxoskv.node.server.service.auth;

import static dev.paxoskv.node.server.service.auth.Applicant.NODE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.main.etcd.Translated;
import dev.paxoskv.node.platform.tls.TestAuthority;
import dev.paxoskv.node.platform.tls.TestAuthority.Issued;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.service.auth.TokenOptions.Keys;
import dev.paxoskv.node.statemachine.DeniedException;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jose4j.json.JsonUtil;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedKeyTokensTest {
    private final LocalKeyValueService store = new LocalKeyValueService();
    private final AtomicLong millis = new AtomicLong(1_000_000);
    private Issued pair;
    private Issued other;

    @BeforeEach
    void createKeys(@TempDir Path directory) throws IOException {
        TestAuthority authority = new TestAuthority(directory, "ca");
        pair = authority.node();
        other = authority.node();
    }

    private Authenticator node(String flags) {
        Authenticator node = new Authenticator(
                store, 10, millis::get, List.of(), Translated.of(flags).config().tokens());
        write(new Operation.AddUser("root", node.hash(NODE, "secret").join()));
        write(new Operation.GrantRole("root", "root"));
        write(new Operation.SwitchAuth(true));
        return node;
    }

    private void write(Operation operation) {
        assertThat(store.write(new Operation.OnBehalf(Principal.NODE, operation))
                        .join())
                .isNotInstanceOf(Reply.Failure.class);
    }

    @Test
    void aUseDoesNotExtendAToken() {
        try (Authenticator node = node("--auth-token=jwt,sign-method=ES256,ttl=3s,pub-key=" + pair.certificate()
                + ",priv-key=" + pair.key())) {
            String token = node.login(NODE, "root", "secret").join();
            millis.addAndGet(2999);
            assertThat(node.ofToken(token).user()).isEqualTo("root");
            assertThat(node.expiryOf(token)).isNull();
            millis.addAndGet(1);
            assertThat(node.ofToken(token)).isEqualTo(Principal.INVALID);
        }
    }

    @Test
    void theTtlAlsoHoldsWithoutASharedKey() {
        try (Authenticator node = node("--auth-token-ttl=3")) {
            String token = node.login(NODE, "root", "secret").join();
            assertThat(node.ofToken(token).user()).isEqualTo("root");
            millis.addAndGet(3001);
            assertThat(node.ofToken(token)).isEqualTo(Principal.INVALID);
        }
    }

    @Test
    void acceptsTokensOfAnotherProgramUntilThePasswordChanges() throws IOException, JoseException {
        byte[] key = Keys.read("ES256", pair.certificate(), null).verifying().getEncoded();
        Path file = Files.writeString(
                pair.key().resolveSibling("public.pem"),
                "-----BEGIN PUBLIC KEY-----\n" + Base64.getEncoder().encodeToString(key)
                        + "\n-----END PUBLIC KEY-----");
        try (Authenticator node = node("--auth-token=jwt,sign-method=ES256,pub-key=" + file)) {
            long revision = store.auth().revision();
            Map<String, Object> claims = Map.of("username", "root", "revision", revision, "exp", 2000);
            String token = sign(pair, claims);
            assertThat(node.ofToken(token).user()).isEqualTo("root");
            assertThat(List.of(
                            sign(other, claims),
                            sign(pair, Map.of("username", "root", "revision", revision)),
                            sign(pair, Map.of("username", "root", "revision", revision, "exp", 2000, "nbf", 1001)),
                            token.replaceFirst(".*(\\..*\\.).*", "eyJhbGciOiJub25lIn0$1"), // the algorithm none
                            "a.b"))
                    .extracting(node::ofToken)
                    .containsOnly(Principal.INVALID);
            assertThatThrownBy(node.login(NODE, "root", "secret")::join).hasCauseInstanceOf(DeniedException.class);
            write(new Operation.ChangePassword("root", node.hash(NODE, "new").join()));
            assertThat(node.ofToken(token)).isEqualTo(Principal.INVALID);
        }
    }

    @Test
    void rejectsUnfitKeys() {
        assertThatThrownBy(() -> Keys.read("ES256", pair.certificate(), other.key()))
                .hasMessageContaining("not match");
        assertThatThrownBy(() -> Keys.read("RS256", pair.certificate(), null)).hasMessageContaining("not fit");
        assertThatThrownBy(() -> Keys.read("HS256", pair.certificate(), null)).hasMessageContaining("key pairs");
    }

    private static String sign(Issued signer, Map<String, Object> claims) throws JoseException {
        JsonWebSignature signature = new JsonWebSignature();
        signature.setAlgorithmHeaderValue("ES256");
        signature.setPayload(JsonUtil.toJson(claims));
        signature.setKey(Keys.read("ES256", signer.certificate(), signer.key()).signing());
        return signature.getCompactSerialization();
    }
}
