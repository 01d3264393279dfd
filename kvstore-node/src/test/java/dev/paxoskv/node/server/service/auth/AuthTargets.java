package dev.paxoskv.node.server.service.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.fuzzing.FuzzTarget;
import dev.paxoskv.node.platform.tls.CommonName;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Fuzz targets for login tokens, client certificates, and the keys of token issuers. */
public final class AuthTargets {
    private static final String ISSUER = "https://login.example.org";
    private static final String UNSIGNED = """
            {"alg": "ES256", "kid": "ec1"}
            {"iss": "%s", "aud": ["kv"], "sub": "alice", "groups": ["a", "b"], "nbf": 0, "exp": 1}""".formatted(ISSUER);

    private AuthTargets() {}

    /** All targets. */
    public static List<FuzzTarget> all() {
        Tokens tokens = new Tokens(System::currentTimeMillis, Tokens.LIFE);
        AuthState knowingItsKey = stateWith(tokens.publicKey());
        try (TestIssuer issuer = new TestIssuer()) {
            return List.of(
                    new FuzzTarget(
                            "login token",
                            List.of(tokens.issue(new Principal("alice", 3)).getBytes(UTF_8)),
                            Set.of(InvalidTokenException.class),
                            input -> tokens.verify(new String(input, UTF_8), knowingItsKey)),
                    webTokens(issuer),
                    new FuzzTarget(
                            "keys of an issuer",
                            List.of(issuer.keys().encode().getBytes(UTF_8)),
                            Set.of(IOException.class),
                            input -> KeySet.of(KeySource.json(input, "the input"))),
                    new FuzzTarget(
                            "subject of a certificate",
                            List.of("CN=alice,O=kv".getBytes(UTF_8), "O=a\\,b+OU=#0401,CN=\"x\"".getBytes(UTF_8)),
                            Set.of(),
                            input -> CommonName.in(new String(input, UTF_8))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static AuthState stateWith(byte[] tokenKey) {
        LocalKeyValueService store = new LocalKeyValueService();
        store.write(new Operation.OnBehalf(Principal.NODE, new Operation.AddTokenKey(tokenKey)))
                .join();
        store.watches().close();
        return store.auth();
    }

    private static FuzzTarget webTokens(TestIssuer issuer) throws IOException {
        Path keys = Files.writeString(
                Files.createTempFile("issuer", ".json"), issuer.keys().encode());
        IssuedTokens issued = new IssuedTokens(
                List.of(new IssuerOptions(ISSUER, "kv", "sub", "", "groups", "group:", keys.toString(), null, null)),
                () -> 0);
        String valid = token(issuer, UNSIGNED);
        Await.until("the node reads the keys of the issuer", Duration.ofMinutes(1), () -> accepts(issued, valid));
        Files.delete(keys);
        return new FuzzTarget(
                "JSON Web Token",
                List.of(valid.getBytes(UTF_8), UNSIGNED.getBytes(UTF_8)),
                Set.of(InvalidTokenException.class),
                input -> issued.verify(token(issuer, new String(input, UTF_8)), AuthState.INITIAL));
    }

    static boolean accepts(IssuedTokens issued, String token) {
        try {
            issued.verify(token, AuthState.INITIAL);
            return true;
        } catch (InvalidTokenException _) {
            return false;
        }
    }

    /**
     * An input of one line is a token. Otherwise, the issuer signs its first line as the header and the rest as the claims. A
     * fuzzer cannot create a valid signature, so it would never reach the code that reads claims.
     */
    private static String token(TestIssuer issuer, String input) {
        int end = input.indexOf('\n');
        if (end < 0) {
            return input;
        }
        String header = TestIssuer.encode(input.substring(0, end).getBytes(UTF_8));
        String claims = TestIssuer.encode(input.substring(end).getBytes(UTF_8));
        return issuer.sign("ES256", header + '.' + claims);
    }
}
