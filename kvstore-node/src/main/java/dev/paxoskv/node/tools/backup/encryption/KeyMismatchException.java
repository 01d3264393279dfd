package dev.paxoskv.node.tools.backup.encryption;

import java.io.IOException;

/** A file does not match the given keys. This says nothing about whether it is intact. */
public final class KeyMismatchException extends IOException {
    private final Kind kind;

    /** What the file is. */
    public enum Kind {
        UNENCRYPTED,
        /** PaxosKV has encrypted it with another key. */
        OTHER_KEY,
        /** Another program has encrypted it. */
        FOREIGN
    }

    KeyMismatchException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
