package dev.paxoskv.node.service.auth;

import dev.paxoskv.client.internal.tls.Pem;
import dev.paxoskv.client.internal.tls.TlsException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.ECFieldFp;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.security.spec.RSAPublicKeySpec;
import javax.crypto.KeyAgreement;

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

    /** A key agreement with the generator gives x of the public point, and a signature tells which of two y is right. */
    private static KeyPair onCurve(String name, Path file) throws TlsException, GeneralSecurityException {
        KeyPairGenerator pairs = KeyPairGenerator.getInstance("EC");
        pairs.initialize(new ECGenParameterSpec(name));
        ECPublicKey any = (ECPublicKey) pairs.generateKeyPair().getPublic();
        ECParameterSpec curve = any.getParams();
        PrivateKey key = Pem.key(file, any);

        KeyAgreement product = KeyAgreement.getInstance("ECDH");
        product.init(key);
        product.doPhase(at(curve.getGenerator(), curve), true);
        BigInteger x = new BigInteger(1, product.generateSecret());
        BigInteger prime = ((ECFieldFp) curve.getCurve().getField()).getP();
        BigInteger square = x.pow(3)
                .add(curve.getCurve().getA().multiply(x))
                .add(curve.getCurve().getB());
        BigInteger y = square.modPow(prime.add(BigInteger.ONE).shiftRight(2), prime); // these primes are 3 modulo 4

        PublicKey first = at(new ECPoint(x, y), curve);
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(key);
        byte[] signed = signature.sign();
        signature.initVerify(first);
        return new KeyPair(signature.verify(signed) ? first : at(new ECPoint(x, prime.subtract(y)), curve), key);
    }

    private static PublicKey at(ECPoint point, ECParameterSpec curve) throws GeneralSecurityException {
        return KeyFactory.getInstance("EC").generatePublic(new ECPublicKeySpec(point, curve));
    }

    /** Such a private key consists of the random bytes from which its pair was generated (RFC 8032). */
    private static KeyPair edwards(Path file) throws TlsException, GeneralSecurityException {
        KeyPairGenerator pairs = KeyPairGenerator.getInstance("EdDSA");
        EdECPrivateKey key =
                (EdECPrivateKey) Pem.key(file, pairs.generateKeyPair().getPublic());
        byte[] seed = key.getBytes().orElseThrow();
        pairs.initialize(key.getParams(), new SecureRandom() {
            @Override
            public void nextBytes(byte[] bytes) {
                System.arraycopy(seed, 0, bytes, 0, bytes.length);
            }
        });
        return new KeyPair(pairs.generateKeyPair().getPublic(), key);
    }
}
