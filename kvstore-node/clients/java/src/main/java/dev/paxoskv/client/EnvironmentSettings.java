package dev.paxoskv.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.client.internal.http.Endpoints;
import dev.paxoskv.client.internal.http.Terms;
import dev.paxoskv.client.internal.http.UserPassword;
import dev.paxoskv.client.internal.input.ClientValues;
import dev.paxoskv.client.internal.input.ClientVariables;
import dev.paxoskv.client.internal.input.Durations;
import dev.paxoskv.client.internal.input.SmallFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Fills a builder from the variables of the command line. Each method throws an {@link IllegalArgumentException}. */
final class EnvironmentSettings {
    private static final Terms TERMS = new Terms(
            "PAXOSKV_ENDPOINTS", "PAXOSKV_USER and PAXOSKV_PASSWORD", "PAXOSKV_CACERT, PAXOSKV_CERT and PAXOSKV_KEY");

    private final ClientVariables variables;

    EnvironmentSettings(Map<String, String> environment) {
        Set<String> warned = ConcurrentHashMap.newKeySet();
        variables = new ClientVariables(environment, text -> {
            if (warned.add(text)) {
                System.getLogger(ClientBuilder.class.getName()).log(System.Logger.Level.WARNING, text);
            }
        });
    }

    ClientBuilder builder() {
        String endpoints = endpoints();
        ClientBuilder builder = new ClientBuilder(endpoints);
        setTimeout(builder);
        // as on the command line, http:// before each endpoint overrides the certificates
        if (Endpoints.parseAll(endpoints, () -> true, TERMS).stream().anyMatch(Endpoints::isSecure)) {
            setTls(builder);
        }
        if (Endpoints.leavesSchemeOpen(endpoints, TERMS)) {
            variables.flaws("cacert", "cert").stream()
                    .findFirst()
                    .ifPresent(flaw -> builder.requireTls(
                            flaw + "; correct or remove it, or write https:// or http:// before " + endpoints));
        }
        setLogin(builder);
        return builder;
    }

    /** Never falls back to the default if a variable may have been meant to select another cluster. */
    private String endpoints() {
        String given = variables.get("endpoints");
        List<String> flaws = given == null ? variables.flaws("endpoints", "context") : variables.flaws("endpoints");
        if (!flaws.isEmpty()) {
            throw new IllegalArgumentException(flaws.getFirst() + "; correct or remove it");
        }
        Arguments.require(
                given != null || variables.get("context") == null,
                "this client cannot use PAXOSKV_CONTEXT; set PAXOSKV_ENDPOINTS, or unset it");
        return Objects.requireNonNullElse(given, ClientValues.DEFAULT_ENDPOINT);
    }

    private void setTimeout(ClientBuilder builder) {
        String given = variables.get("timeout");
        if (given != null) {
            Duration timeout = ClientValues.timeout("PAXOSKV_TIMEOUT", duration(given));
            builder.timeout(timeout).retryFor(timeout);
        }
    }

    private static Duration duration(String timeout) {
        try {
            return Durations.parse(timeout, ChronoUnit.SECONDS);
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException("invalid PAXOSKV_TIMEOUT: " + invalid.getMessage(), invalid);
        }
    }

    private void setTls(ClientBuilder builder) {
        String authorities = variables.get("cacert");
        String certificate = variables.get("cert");
        String key = variables.get("key");
        if (authorities != null) {
            builder.caCertificates(Path.of(authorities));
        }
        Arguments.require((certificate == null) == (key == null), "set both PAXOSKV_CERT and PAXOSKV_KEY, or neither");
        if (certificate != null && key != null) {
            builder.clientCertificate(Path.of(certificate), Path.of(key));
        }
    }

    private void setLogin(ClientBuilder builder) {
        String token = variables.get("token");
        String user = variables.get("user");
        String tokenFile = variables.get("token-file");
        if (token != null) {
            String fixed = ClientValues.token(token);
            builder.token(() -> fixed);
        } else if (user != null) {
            UserPassword login = passwordLogin(user);
            builder.password(login.user(), login.password());
        } else if (tokenFile != null) {
            Arguments.require(!tokenIn(tokenFile).isEmpty(), tokenFile + " is empty; expected a token");
            builder.token(() -> tokenIn(tokenFile));
        }
    }

    /** A colon ends the name only if no password is given beside it. */
    private UserPassword passwordLogin(String user) {
        String password = variables.get("password");
        String file = variables.get("password-file");
        if (password != null) {
            return new UserPassword(user, password);
        }
        if (file != null) {
            return new UserPassword(user, ClientValues.password(file, read("PAXOSKV_PASSWORD_FILE", file)));
        }
        Arguments.require(user.contains(":"), "PAXOSKV_USER needs PAXOSKV_PASSWORD or PAXOSKV_PASSWORD_FILE");
        return UserPassword.split(user);
    }

    private static String tokenIn(String file) {
        return ClientValues.token(read("PAXOSKV_TOKEN_FILE", file));
    }

    private static String read(String variable, String file) {
        String name = variable + "=" + file;
        try {
            byte[] bytes = SmallFiles.read(Path.of(file), ClientValues.LONGEST_SECRET + 1);
            Arguments.require(bytes.length <= ClientValues.LONGEST_SECRET, name + " is larger than 64 KiB");
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString().replaceFirst("^\\uFEFF", "");
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(name + " is not valid UTF-8; save it in that encoding", e);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read " + name + ": " + e, e);
        }
    }
}
