package dev.paxoskv.node.tools.backup.encryption;

import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.fuzzing.FuzzTarget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;

/** The fuzz target for encrypted files. */
public final class EncryptionTargets {
    private EncryptionTargets() {}

    /** Returns all targets. */
    public static List<FuzzTarget> all() {
        try {
            KeyRing keys = AgeTest.keysOfAge();
            return List.of(new FuzzTarget(
                    "encrypted file",
                    List.of(AgeTest.resource("sample.age"), AgeTest.encrypt(keys, new byte[10])),
                    Set.of(KeyMismatchException.class, SnapshotException.class),
                    input -> AgeTest.decrypt(keys, input)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
