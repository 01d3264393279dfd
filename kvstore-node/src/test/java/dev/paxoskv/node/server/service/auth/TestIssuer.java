package dev.paxoskv.node.server.service.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.paxoskv.node.platform.tls.TestCertificates;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** An OpenID Connect provider on this machine. */
public final class TestIssuer implements AutoCloseable {
    public static final String AUDIENCE = "paxoskv";

    private static final int COORDINATE_BYTES = 32;

    /** The first key of each issuer. A new one for each test would take most of the time. */
    private static final KeyPair FIRST_RSA = newKeys("RSA", 2048);

    private final HttpServer server;
    private final AtomicInteger reads = new AtomicInteger();
    private volatile KeyPair rsa = FIRST_RSA;
    private volatile KeyPair ec = newKeys("EC", 256);
    private volatile String generation = "1";

    public TestIssuer() {
        this(false);
    }

    /** With TLS, which the settings of a real node require, it has the certificate {@link TestCertificates#NODE}. */
    public TestIssuer(boolean tls) {
        try {
            InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
            server = tls ? HttpsServer.create(address, 0) : HttpServer.create(address, 0);
            if (server instanceof HttpsServer secure) {
                secure.setHttpsConfigurator(
                        new HttpsConfigurator(TestCertificates.NODE.client().context()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        serve(
                "/.well-known/openid-configuration",
                () -> new JsonObject().put("issuer", url()).put("jwks_uri", url() + "/keys"));
        serve("/keys", () -> {
            reads.incrementAndGet();
            return keys();
        });
        server.start();
    }

    private void serve(String path, Supplier<JsonObject> answer) {
        server.createContext(path, exchange -> {
            byte[] body = answer.get().encode().getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
    }

    public String url() {
        return (server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:"
                + server.getAddress().getPort();
    }

    /** The number of times that clients have read the keys. */
    int reads() {
        return reads.get();
    }

    IssuerOptions options() {
        return new IssuerOptions(url(), AUDIENCE, "sub", "oidc:", "groups", "oidc-group:", null, null, null);
    }

    /** Replaces the keys. */
    void rotate() {
        rsa = newKeys("RSA", 2048);
        ec = newKeys("EC", 256);
        generation = "2";
    }

    public JsonObject keys() {
        RSAPublicKey first = (RSAPublicKey) rsa.getPublic();
        ECPublicKey second = (ECPublicKey) ec.getPublic();
        return new JsonObject()
                .put(
                        "keys",
                        new JsonArray()
                                .add(new JsonObject()
                                        .put("kty", "RSA")
                                        .put("use", "sig")
                                        .put("alg", "RS256")
                                        .put("kid", "rsa" + generation)
                                        .put("n", number(first.getModulus(), 256))
                                        .put("e", number(first.getPublicExponent(), 3)))
                                .add(new JsonObject()
                                        .put("kty", "EC")
                                        .put("crv", "P-256")
                                        .put("kid", "ec" + generation)
                                        .put("x", number(second.getW().getAffineX(), COORDINATE_BYTES))
                                        .put("y", number(second.getW().getAffineY(), COORDINATE_BYTES))));
    }

    private static String number(BigInteger value, int length) {
        byte[] bytes = value.toByteArray();
        byte[] fixed = new byte[length];
        int used = Math.min(length, bytes.length);
        System.arraycopy(bytes, bytes.length - used, fixed, length - used, used);
        return encode(fixed);
    }

    /** A token with an RSA signature. */
    public String sign(JsonObject claims) {
        return sign("RS256", "rsa" + generation, claims);
    }

    /** A token with this header, and the signature of the current key for the algorithm. */
    String sign(String algorithm, String key, JsonObject claims) {
        return sign(algorithm, content(algorithm, key, claims));
    }

    /** A token with this encoded header and these encoded claims, which may be invalid. */
    String sign(String algorithm, String content) {
        boolean isEc = algorithm.startsWith("ES");
        try {
            Signature signature = Signature.getInstance(isEc ? "SHA256withECDSAinP1363Format" : "SHA256withRSA");
            signature.initSign((isEc ? ec : rsa).getPrivate());
            signature.update(content.getBytes(UTF_8));
            return content + '.' + encode(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    static String content(String algorithm, String key, JsonObject claims) {
        JsonObject header = new JsonObject().put("alg", algorithm).put("kid", key);
        return encode(header.encode().getBytes(UTF_8))
                + '.'
                + encode(claims.encode().getBytes(UTF_8));
    }

    /** The public key, which attackers use as the secret of a symmetric algorithm. */
    byte[] publicKey() {
        return rsa.getPublic().getEncoded();
    }

    static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static KeyPair newKeys(String algorithm, int size) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(size);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
