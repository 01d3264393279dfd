package dev.paxoskv.node.tools.backup.encryption;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.platform.input.TextReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The keys in an identity file of age. The last one encrypts, and all decrypt. Immutable. */
public final class KeyRing {
    /** No encryption. */
    public static final KeyRing NONE = new KeyRing("", null, "", List.of());

    public static final int MOST_CHARS = 1 << 20;

    private final String name;
    private final @Nullable Path file;
    private final String text;
    private final List<Key> all;

    private KeyRing(String name, @Nullable Path file, String text, List<Key> all) {
        this.name = name;
        this.file = file;
        this.text = text;
        this.all = all;
    }

    /** Reads a file with at least one key. An error names the file, and never quotes it. */
    public static KeyRing read(Path file) throws IOException {
        return parse(file, textOf(file));
    }

    /** The same for a text that cannot be read again, such as standard input. */
    public static KeyRing of(String name, String text) throws IOException {
        return parse(name, null, text);
    }

    private static String textOf(Path file) throws IOException {
        try {
            return TextReader.readString(file, MOST_CHARS);
        } catch (IOException e) {
            throw new IOException("cannot read the key file " + file + ": " + Causes.of(e), e);
        }
    }

    static KeyRing parse(Path file, String text) throws IOException {
        return parse(file.toString(), file, text);
    }

    private static KeyRing parse(String name, @Nullable Path file, String text) throws IOException {
        List<Key> keys = new ArrayList<>();
        List<String> lines = text.lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            try {
                if (!lines.get(i).isEmpty() && !lines.get(i).startsWith("#")) {
                    keys.add(new Key(lines.get(i)));
                }
            } catch (GeneralSecurityException | RuntimeException _) { // their messages may quote the key
                throw new IOException("invalid key in " + name + ", line " + (i + 1)
                        + ": expected AGE-SECRET-KEY-1... as 'paxoskv snapshot keygen' or age-keygen writes it");
            }
        }
        if (keys.isEmpty()) {
            throw new IOException(name + " has no key; create a key file with 'paxoskv snapshot keygen'");
        }
        return new KeyRing(name, file, text, List.copyOf(keys));
    }

    /** Returns the keys that the file has now; this instance if it is unchanged, gone, or a pipe. */
    public KeyRing current() throws IOException {
        String now = file == null || !Files.isRegularFile(file) ? text : textOf(file);
        return now.equals(text) ? this : parse(name, file, now);
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    List<Key> all() {
        return all;
    }

    /** Returns these keys and a new random one. */
    public KeyRing withNewKey(Instant now) throws IOException {
        try {
            String identity =
                    new X25519KeyPairGenerator().generateKeyPair().getPrivate().toString();
            String comment = "# key " + new Key(identity).id() + ", created " + now.truncatedTo(ChronoUnit.SECONDS);
            return parse(name, file, (isEmpty() ? "" : text.stripTrailing() + "\n") + comment + "\n" + identity + "\n");
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot create a key: " + e.getMessage(), e);
        }
    }

    /** The id of the key that encrypts. */
    public String lastId() {
        return all.getLast().id();
    }

    /** The content of the file, which is secret. */
    public String text() {
        return text;
    }

    /** Says what to do about a key that is not among these. */
    String advice() {
        return isEmpty()
                ? "name its key file with --encryption-key-file"
                : "add that key to " + name + ", which has only "
                        + all.stream().map(Key::id).collect(Collectors.joining(", "));
    }
}
