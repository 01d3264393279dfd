package dev.paxoskv.node.tools.backup.encryption;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.x25519.X25519KeyFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import javax.crypto.spec.SecretKeySpec;

/** An X25519 identity of age. Its public key is never shown, because it is enough to create a file that this key accepts. */
final class Key {
    private static final int ID_BYTES = 8;

    private final String identity;
    private final String recipient;
    private final String id;

    Key(String identity) throws GeneralSecurityException {
        this.identity = identity;
        recipient = new String(
                new X25519KeyFactory()
                        .translateKey(new SecretKeySpec(identity.getBytes(US_ASCII), "X25519"))
                        .getEncoded(),
                US_ASCII);
        id = HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-256").digest(recipient.getBytes(US_ASCII)), 0, ID_BYTES);
    }

    /** The name of the key in messages and files. */
    String id() {
        return id;
    }

    RecipientStanzaReader reader() throws GeneralSecurityException {
        return X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(identity);
    }

    RecipientStanzaWriter writer() throws GeneralSecurityException {
        return X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(recipient);
    }
}
