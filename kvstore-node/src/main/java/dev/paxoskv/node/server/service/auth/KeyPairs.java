package dev.paxoskv.node.server.service.auth;

import dev.paxoskv.client.internal.tls.Pem;
import dev.paxoskv.client.internal.tls.TlsException;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.EdECPrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.RSAKeyGenParameterSpec;
import java.security.spec.RSAPublicKeySpec;
import java.security.spec.X509EncodedKeySpec;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.SECNamedCurves;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.Ed448PrivateKeyParameters;

/** Completes a private key with its public key, for which Java has no method. The caller checks that the two fit. */
final class KeyPairs {
    private KeyPairs() {}

    /** Reads a PEM file with a key for an algorithm of RFC 7518. {@link Pem} learns the type from any key of that type. */
    static KeyPair read(String algorithm, Path file) throws TlsException, GeneralSecurityException {
        return switch (algorithm) {
            case "ES256" -> onCurve("secp256r1", file);
            case "ES384" -> onCurve("secp384r1", file);
            case "ES512" -> onCurve("secp521r1", file);
            case "EdDSA" -> edwards(file);
            default -> rsa(file);
        };
    }

    private static KeyPair rsa(Path file) throws TlsException, GeneralSecurityException {
        KeyFactory keys = KeyFactory.getInstance("RSA");
        PublicKey any =
                keys.generatePublic(new RSAPublicKeySpec(BigInteger.ONE.setBit(2047), RSAKeyGenParameterSpec.F4));
        if (Pem.key(file, any) instanceof RSAPrivateCrtKey key) {
            return new KeyPair(
                    keys.generatePublic(new RSAPublicKeySpec(key.getModulus(), key.getPublicExponent())), key);
        }
        throw new InvalidKeyException("it lacks the public exponent");
    }

    private static KeyPair onCurve(String name, Path file) throws TlsException, GeneralSecurityException {
        KeyPairGenerator pairs = KeyPairGenerator.getInstance("EC");
        pairs.initialize(new ECGenParameterSpec(name));
        ECPrivateKey key = (ECPrivateKey) Pem.key(file, pairs.generateKeyPair().getPublic());
        return with(
                key, SECNamedCurves.getByName(name).getG().multiply(key.getS()).getEncoded(false));
    }

    private static KeyPair edwards(Path file) throws TlsException, GeneralSecurityException {
        PublicKey any = KeyPairGenerator.getInstance("EdDSA").generateKeyPair().getPublic();
        EdECPrivateKey key = (EdECPrivateKey) Pem.key(file, any);
        byte[] seed = key.getBytes().orElseThrow();
        return with(
                key,
                seed.length == Ed25519PrivateKeyParameters.KEY_SIZE
                        ? new Ed25519PrivateKeyParameters(seed)
                                .generatePublicKey()
                                .getEncoded()
                        : new Ed448PrivateKeyParameters(seed)
                                .generatePublicKey()
                                .getEncoded());
    }

    private static KeyPair with(PrivateKey key, byte[] point) throws GeneralSecurityException {
        var info = new SubjectPublicKeyInfo(
                PrivateKeyInfo.getInstance(key.getEncoded()).getPrivateKeyAlgorithm(), point);
        try {
            var encoded = new X509EncodedKeySpec(info.getEncoded());
            return new KeyPair(KeyFactory.getInstance(key.getAlgorithm()).generatePublic(encoded), key);
        } catch (IOException | InvalidKeySpecException other) {
            throw new InvalidKeyException("it is on another curve", other);
        }
    }
}
