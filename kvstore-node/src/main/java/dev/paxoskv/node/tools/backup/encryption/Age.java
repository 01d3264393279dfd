package dev.paxoskv.node.tools.backup.encryption;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.exceptionfactory.jagged.PayloadException;
import com.exceptionfactory.jagged.RecipientStanza;
import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.UnsupportedRecipientStanzaException;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import dev.paxoskv.node.tools.backup.encryption.KeyMismatchException.Kind;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.commons.io.output.CloseShieldOutputStream;

/**
 * Encrypts and decrypts streams.
 *
 * <p>A header of age does not name its key, so a wrong key would look like damage. Each header therefore gets a stanza with
 * the id of the key. The format allows this: other programs ignore the stanza, and the header's MAC covers it.
 */
public final class Age {
    private static final String MAGIC = "age-encryption.org/v1\n";
    private static final String ARMOR = "-----BEGIN AGE ENCRYPTED FILE-----";
    private static final String LABEL = "paxoskv-key";
    private static final Pattern LABEL_LINE = Pattern.compile("\n-> " + LABEL + " ([0-9a-f]{16})\n");
    private static final int PEEKED_BYTES = 256;
    private static final String DAMAGED = "the encrypted data is damaged, truncated or was modified";

    private Age() {}

    /** Returns a stream that encrypts with the last key. Closing it completes the data, and leaves {@code out} open. */
    public static OutputStream encrypt(KeyRing keys, OutputStream out) throws IOException {
        Key key = keys.all().getLast();
        try {
            return Channels.newOutputStream(new StandardEncryptingChannelFactory()
                    .newEncryptingChannel(
                            Channels.newChannel(CloseShieldOutputStream.wrap(out)),
                            List.of(key.writer(), _ -> List.of(new Label(key.id())))));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot encrypt: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the plain text of a file, and takes over its stream. With keys, it returns only authenticated bytes.
     *
     * @param damage creates the exception for a damaged file from the reason, here or during a read
     * @throws KeyMismatchException if its key is missing; or if there are keys and it is not encrypted, since anyone can
     *     write such a file
     */
    public static InputStream decrypt(KeyRing keys, InputStream file, Function<String, RuntimeException> damage)
            throws IOException {
        try {
            PushbackInputStream in = new PushbackInputStream(file, PEEKED_BYTES);
            byte[] peeked = in.readNBytes(PEEKED_BYTES);
            in.unread(peeked);
            String start = new String(peeked, ISO_8859_1);
            if (start.startsWith(MAGIC)) {
                return new Decrypted(open(keys, in, keyId(start), damage), damage);
            }
            if (start.startsWith(ARMOR)) {
                throw new KeyMismatchException(
                        Kind.FOREIGN,
                        "it is encrypted in the text form of age (--armor); decrypt it with 'age -d' first");
            }
            if (!keys.isEmpty()) {
                throw unencrypted();
            }
            return in;
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Returns what the header of a file says, without a key and so without a check. It consumes nothing. */
    public static Encryption peek(BufferedInputStream file) throws IOException {
        file.mark(PEEKED_BYTES);
        String start = new String(file.readNBytes(PEEKED_BYTES), ISO_8859_1);
        file.reset();
        return start.startsWith(MAGIC) ? new Encryption(true, keyId(start).orElse(null)) : Encryption.NONE;
    }

    private static Optional<String> keyId(String header) {
        return LABEL_LINE.matcher(header).results().findFirst().map(line -> line.group(1));
    }

    private static KeyMismatchException unencrypted() {
        return new KeyMismatchException(
                Kind.UNENCRYPTED, "it is not encrypted; if you expect that, read it without --encryption-key-file");
    }

    private static ReadableByteChannel open(
            KeyRing keys, InputStream in, Optional<String> id, Function<String, RuntimeException> damage)
            throws IOException {
        List<Key> named = keys.all().stream()
                .filter(key -> id.equals(Optional.of(key.id())))
                .toList();
        try {
            return new StandardDecryptingChannelFactory()
                    .newDecryptingChannel(
                            Channels.newChannel(in), List.of(anyOf(named.isEmpty() ? keys.all() : named)));
        } catch (UnsupportedRecipientStanzaException _) {
            if (!named.isEmpty()) {
                throw damage.apply(DAMAGED);
            }
            throw new KeyMismatchException(
                    id.isPresent() ? Kind.OTHER_KEY : Kind.FOREIGN,
                    "it is encrypted with " + id.map(name -> "key " + name).orElse("an unknown key") + "; "
                            + keys.advice());
        } catch (GeneralSecurityException | PayloadException | BufferUnderflowException | IllegalArgumentException _) {
            throw damage.apply(DAMAGED);
        }
    }

    /** With several readers, the library would report a damaged header as a missing key. */
    private static RecipientStanzaReader anyOf(List<Key> keys) {
        return stanzas -> {
            for (Key key : keys) {
                try {
                    return key.reader().getFileKey(stanzas);
                } catch (UnsupportedRecipientStanzaException _) {
                    // the next key may match
                }
            }
            throw new UnsupportedRecipientStanzaException("no key matches");
        };
    }

    private record Label(String id) implements RecipientStanza {
        @Override
        public String getType() {
            return LABEL;
        }

        @Override
        public List<String> getArguments() {
            return List.of(id);
        }

        @Override
        public byte[] getBody() {
            return new byte[0];
        }
    }

    private static final class Decrypted extends InputStream {
        private final ReadableByteChannel plain;
        private final Function<String, RuntimeException> damage;

        Decrypted(ReadableByteChannel plain, Function<String, RuntimeException> damage) {
            this.plain = plain;
            this.damage = damage;
        }

        @Override
        public int read() throws IOException {
            byte[] single = new byte[1];
            return read(single, 0, 1) < 0 ? -1 : single[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            try {
                return plain.read(ByteBuffer.wrap(bytes, offset, length));
            } catch (PayloadException _) {
                throw damage.apply(DAMAGED);
            }
        }

        @Override
        public void close() throws IOException {
            plain.close();
        }
    }
}
