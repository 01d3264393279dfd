package dev.paxoskv.node.tools.backup.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.data.snapshot.SnapshotException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests encrypted streams. The resources are from age-keygen and age 1.1.1. */
class AgeTest {
    private static final int CHUNK = 64 << 10;
    private static final int TAG = 16;
    private static final int FIRST_LINE = 22;

    private final KeyRing keys;

    AgeTest() throws IOException {
        keys = keysOfAge().withNewKey(Instant.EPOCH);
    }

    static byte[] resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(AgeTest.class.getResourceAsStream("/encryption/" + name))) {
            return in.readAllBytes();
        }
    }

    static KeyRing keysOfAge() throws IOException {
        return KeyRing.parse(Path.of("test.keys"), new String(resource("test.keys"), UTF_8));
    }

    static byte[] encrypt(KeyRing keys, byte[] plain) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (OutputStream out = Age.encrypt(keys, file)) {
            out.write(plain);
        }
        return file.toByteArray();
    }

    static byte[] decrypt(KeyRing keys, byte[] file) throws IOException {
        return Age.decrypt(keys, new ByteArrayInputStream(file), SnapshotException::new)
                .readAllBytes();
    }

    private void assertDamaged(byte[] file) {
        assertThatThrownBy(() -> decrypt(keys, file)).isInstanceOf(SnapshotException.class);
    }

    @Test
    void readsAFileOfAge() throws IOException {
        assertThat(decrypt(keys, resource("sample.age"))).asString(UTF_8).isEqualTo("written by age");
    }

    @Test
    void keepsSizesAroundTheEndOfAChunk() throws IOException {
        int header = encrypt(keys, new byte[0]).length - TAG;
        for (int edge : new int[] {1, CHUNK - header, CHUNK, 2 * CHUNK - header, 2 * CHUNK}) {
            for (int size = edge - 1; size <= edge + 1; size++) {
                byte[] plain = new byte[size];
                new Random(size).nextBytes(plain);
                assertThat(decrypt(keys, encrypt(keys, plain))).isEqualTo(plain);
            }
        }
    }

    @Test
    void eachChangedByteAndEachTruncationIsDamageAndNoMissingKey() throws IOException {
        byte[] file = encrypt(keys, new byte[5]);
        for (int at = FIRST_LINE; at < file.length; at++) {
            byte[] changed = file.clone();
            changed[at] ^= 1;
            assertDamaged(changed);
            assertDamaged(Arrays.copyOf(file, at));
        }
    }

    @Test
    void aLostChunkAndAddedBytesAreDamage() throws IOException {
        byte[] file = encrypt(keys, new byte[2 * CHUNK]);
        assertDamaged(Arrays.copyOf(file, file.length - CHUNK - TAG));
        assertDamaged(Arrays.copyOf(file, file.length + 1));
    }

    @Test
    void aFailedReadIsNoDamage() throws IOException {
        InputStream broken = InputStream.nullInputStream();
        broken.close();
        byte[] file = encrypt(keys, new byte[3 * CHUNK]);
        for (int length : new int[] {1000, 2 * CHUNK}) {
            InputStream in = new SequenceInputStream(new ByteArrayInputStream(file, 0, length), broken);
            assertThatThrownBy(
                            () -> Age.decrypt(keys, in, SnapshotException::new).readAllBytes())
                    .isExactlyInstanceOf(IOException.class);
        }
    }

    @Test
    void anInvalidKeyFileIsNotQuoted() {
        String cut = keys.text().substring(0, keys.text().length() - 2);
        assertThatThrownBy(() -> KeyRing.parse(Path.of("k"), cut))
                .hasMessageStartingWith("invalid key in k, line 5")
                .hasMessageNotContaining(cut.substring(cut.length() - 20))
                .hasNoCause();
        assertThatThrownBy(() -> KeyRing.parse(Path.of("k"), "# none\n")).hasMessageContaining("has no key");
    }
}
