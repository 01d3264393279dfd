package dev.paxoskv.node.server.service.auth;

import static dev.paxoskv.node.server.service.auth.Applicant.NODE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.paxoskv.node.platform.tls.CommonName;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.statemachine.Authorization;
import dev.paxoskv.node.statemachine.DeniedException;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.ChangePassword;
import dev.paxoskv.node.statemachine.command.Operation.GrantRole;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Operation.SwitchAuth;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AuthenticatorTest {
    private final LocalKeyValueService store = new LocalKeyValueService();
    private final AtomicLong millis = new AtomicLong(1_000_000);
    private final Authenticator node = new Authenticator(store, 10, millis::get, List.of());
    private final Authenticator otherNode = new Authenticator(store, 10, millis::get, List.of());

    @BeforeEach
    void addUsers() {
        write(new AddUser("root", node.hash(NODE, "").join()));
        write(new GrantRole("root", "root"));
        write(new AddUser("alice", node.hash(NODE, "päss:word").join()));
        write(new AddUser("machine", new byte[0]));
        write(new SwitchAuth(true));
    }

    @AfterEach
    void close() {
        node.close();
        otherNode.close();
    }

    private void write(Operation operation) {
        assertThat(store.write(new OnBehalf(Principal.NODE, operation)).join()).isNotInstanceOf(Reply.Failure.class);
    }

    private static void assertDenied(CompletableFuture<?> login, ErrorCode code) {
        assertThatExceptionOfType(CompletionException.class)
                .isThrownBy(login::join)
                .havingCause()
                .isInstanceOfSatisfying(
                        DeniedException.class,
                        denied -> assertThat(denied.code()).isEqualTo(code));
    }

    @Test
    void tokensAreValidAtAllNodesUntilTheyExpire() {
        String token = node.login(NODE, "alice", "päss:word").join();
        Principal alice = otherNode.ofToken(token);
        assertThat(alice.user()).isEqualTo("alice");
        assertThat(node.ofToken(token)).isEqualTo(alice);
        millis.addAndGet(Tokens.LIFE.toMillis() + 1);
        assertThat(otherNode.ofToken(token)).isEqualTo(Principal.INVALID);
        assertThat(node.ofToken(token)).isEqualTo(Principal.INVALID);
    }

    @Test
    void aTokenInUseStaysValidUntilThePasswordChanges() {
        String token = node.login(NODE, "alice", "päss:word").join();
        Principal alice = node.ofToken(token);
        for (int i = 0; i < 100; i++) {
            millis.addAndGet(Tokens.LIFE.toMillis());
            assertThat(node.ofToken(token)).isEqualTo(alice);
        }
        assertThat(otherNode.ofToken(token)).as("a node that saw no use").isEqualTo(Principal.INVALID);
        try (Authenticator restarted = new Authenticator(store, 10, millis::get, List.of())) {
            assertThat(restarted.ofToken(token)).as("a start is no use").isEqualTo(Principal.INVALID);
            restarted.tokensUsedElsewhere(node.recentTokens());
            assertThat(restarted.ofToken(token)).isEqualTo(alice);
        }
        Authorization.of(store.auth(), node.ofToken(token)).requireLogin();
        write(new ChangePassword("alice", node.hash(NODE, "new").join()));
        assertThatExceptionOfType(DeniedException.class)
                .isThrownBy(() ->
                        Authorization.of(store.auth(), node.ofToken(token)).requireLogin());
    }

    @Test
    void aTokenInUseIsValidAtAnotherMember() {
        String token = node.login(NODE, "alice", "päss:word").join();
        String idle = node.login(NODE, "root", "").join();
        Principal alice = node.ofToken(token);
        assertThat(node.ofToken(idle).user()).isEqualTo("root");
        for (int minute = 0; minute < 10; minute++) {
            millis.addAndGet(60_000);
            node.ofToken(token);
            otherNode.tokensUsedElsewhere(node.recentTokens());
        }
        assertThat(otherNode.ofToken(token)).isEqualTo(alice);
        assertThat(otherNode.ofToken(idle)).isEqualTo(Principal.INVALID);
    }

    @Test
    void reportsDoNotKeepAnIdleTokenValid() {
        String token = node.login(NODE, "alice", "päss:word").join();
        node.ofToken(token);
        otherNode.ofToken(token);
        for (int minute = 0; minute < 7; minute++) {
            millis.addAndGet(60_000);
            otherNode.tokensUsedElsewhere(node.recentTokens());
            node.tokensUsedElsewhere(otherNode.recentTokens());
        }
        assertThat(node.ofToken(token)).isEqualTo(Principal.INVALID);
        assertThat(node.recentTokens()).as("a rejected use").isEmpty();
    }

    @Test
    void aTokenInUseOutlastsTheKeysOfManyRestarts() {
        String token = node.login(NODE, "alice", "päss:word").join();
        Principal alice = node.ofToken(token);
        for (int restart = 0; restart < 100; restart++) {
            write(new Operation.AddTokenKey(new byte[] {1, 2, 3, 4, 5, 6, 7, (byte) restart}));
            millis.addAndGet(60_000);
            node.ofToken(token);
        }
        try (Authenticator restarted = new Authenticator(store, 10, millis::get, List.of())) {
            restarted.restoreTokenExtensions(node.tokenExtensions());
            assertThat(restarted.ofToken(token)).isEqualTo(alice);
        }
    }

    @Test
    void aTokenInUseOutlastsManyOthers() throws InvalidTokenException {
        Tokens tokens = new Tokens(millis::get, Tokens.LIFE, 4);
        write(new Operation.AddTokenKey(tokens.publicKey()));
        Principal alice = new Principal("alice", 1);
        String used = tokens.issue(alice);
        for (int i = 0; i < 20; i++) {
            assertThat(tokens.verify(used, store.auth())).isEqualTo(alice);
            millis.addAndGet(60_000);
            assertThat(tokens.verify(used, store.auth())).isEqualTo(alice);
            assertThat(tokens.verify(tokens.issue(alice), store.auth())).isEqualTo(alice);
        }
    }

    @Test
    void aBurstOfEqualLoginsIsNotRejected() {
        try (Authenticator slow = new Authenticator(store, 50_000, millis::get, List.of())) {
            write(new AddUser("bob", slow.hash(NODE, "secret").join()));
            var logins = Stream.generate(() -> slow.authenticate(NODE, "bob:secret"))
                    .limit(200)
                    .toList();
            assertThat(logins).allMatch(login -> login.join().user().equals("bob"));
        }
    }

    @Test
    void manyUsersLogInTogether() {
        byte[] hash = node.hash(NODE, "secret").join();
        List<String> users = IntStream.range(0, 300).mapToObj(i -> "user" + i).toList();
        users.forEach(user -> write(new AddUser(user, hash)));
        var logins =
                users.stream().map(user -> node.login(NODE, user, "secret")).toList();
        assertThat(logins).map(login -> node.ofToken(login.join()).user()).isEqualTo(users);
    }

    @Test
    void aPasswordInUseIsHashedOnce() {
        node.authenticate(NODE, "alice:päss:word").join();
        node.close(); // no more passwords can be hashed
        for (int i = 0; i < 100; i++) {
            millis.addAndGet(Tokens.LIFE.toMillis());
            assertThat(node.authenticate(NODE, "alice:päss:word").join().user()).isEqualTo("alice");
        }
    }

    @Test
    void userNamesAndPasswordsMayContainColons() {
        write(new AddUser("alice:ci", node.hash(NODE, "a:b").join()));
        write(new AddUser("machine:1", node.hash(NODE, "c").join()));
        for (int i = 0; i < 2; i++) {
            assertThat(node.authenticate(NODE, "alice:ci:a:b").join().user()).isEqualTo("alice:ci");
            assertThat(node.authenticate(NODE, "alice:päss:word").join().user()).isEqualTo("alice");
            assertThat(node.authenticate(NODE, "machine:1:c").join().user()).isEqualTo("machine:1");
        }
        assertDenied(node.authenticate(NODE, "alice:ci:päss:word"), ErrorCode.LOGIN_FAILED);
        assertDenied(node.authenticate(NODE, "alice:a:b"), ErrorCode.LOGIN_FAILED);
        assertDenied(node.authenticate(NODE, "unknown:a:b"), ErrorCode.LOGIN_FAILED);
    }

    @Test
    void theThreadOfTheStoreSignsNoTokens() {
        AtomicReference<Thread> signer = new AtomicReference<>();
        LongSupplier clock = () -> { // a new token contains its expiry
            signer.set(Thread.currentThread());
            return millis.get();
        };
        try (Authenticator signing = new Authenticator(store, 10, clock, List.of())) {
            signing.login(NODE, "alice", "päss:word").join();
            signing.login(NODE, "alice", "päss:word").join(); // the password is remembered
            assertThat(signer.get()).isNotEqualTo(Thread.currentThread());
        }
    }

    @Test
    void passwordsOfEtcdStayValid() {
        String hash = "$2a$05$1fir.VaVXSqGTdF9TR2BzuQ83bHRTK/5EzNfOjXe6iFIZwrnC8sSG";
        write(new AddUser("bob", hash.getBytes(UTF_8)));
        assertThat(node.authenticate(NODE, "bob:secret").join().user()).isEqualTo("bob");
        assertDenied(node.login(NODE, "bob", "Secret"), ErrorCode.LOGIN_FAILED);
    }

    @Test
    void forgedTokensAreInvalid() {
        String token = node.login(NODE, "alice", "päss:word").join();
        for (int i = 0; i < token.length(); i += 7) {
            char other = token.charAt(i) == 'A' ? 'B' : 'A';
            assertThat(node.ofToken(token.substring(0, i) + other + token.substring(i + 1)))
                    .isEqualTo(Principal.INVALID);
        }
        assertThat(node.ofToken("")).isEqualTo(Principal.INVALID);
        assertThat(node.ofToken("alice.7")).isEqualTo(Principal.INVALID);
        assertThat(node.ofToken("A".repeat(100_000))).isEqualTo(Principal.INVALID);
    }

    @Test
    void restoredClusterRejectsOldTokens() {
        String token = node.login(NODE, "alice", "päss:word").join();
        store.reset();
        addUsers();
        assertThat(otherNode.ofToken(token)).isEqualTo(Principal.INVALID);
    }

    @Test
    void wrongPasswordsAreRejected() {
        assertDenied(node.login(NODE, "alice", "password"), ErrorCode.LOGIN_FAILED);
        assertDenied(node.login(NODE, "bob", "password"), ErrorCode.LOGIN_FAILED);
        assertDenied(node.authenticate(NODE, "alice:"), ErrorCode.LOGIN_FAILED);
        assertDenied(node.login(NODE, "machine", ""), ErrorCode.USER_WITHOUT_PASSWORD);
        assertThat(node.authenticate(NODE, "root:").join().user()).isEqualTo("root");
    }

    @Test
    void changedPasswordInvalidatesTheCachedOne() {
        Principal first = node.authenticate(NODE, "alice:päss:word").join();
        assertThat(node.authenticate(NODE, "alice:päss:word").join()).isEqualTo(first);
        write(new ChangePassword("alice", node.hash(NODE, "new").join()));
        assertDenied(node.authenticate(NODE, "alice:päss:word"), ErrorCode.LOGIN_FAILED);
        assertThat(node.authenticate(NODE, "alice:new").join()).isNotEqualTo(first);
    }

    @Test
    void loginsFailWhileAuthenticationIsDisabled() {
        write(new SwitchAuth(false));
        assertDenied(node.login(NODE, "alice", "päss:word"), ErrorCode.AUTH_NOT_ENABLED);
    }

    @Test
    void certificatesNameTheirUserInTheCommonName() {
        assertThat(CommonName.in("CN=alice,O=kv")).isEqualTo("alice");
        assertThat(CommonName.in("O=kv,CN=a\\,b")).isEqualTo("a,b");
        assertThat(CommonName.in("O=CN\\=root")).isEmpty();
        assertThat(CommonName.in("CN=alice,")).isEmpty();
        assertThat(CommonName.in("CN=Alice,CN=Users,DC=corp,DC=com")).isEqualTo("Alice");
        assertThat(CommonName.in("CN=alice+1.2.840.113549.1.9.1=#1603614062,O=kv"))
                .isEqualTo("alice");
    }
}
