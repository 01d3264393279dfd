package dev.paxoskv.node.input;

import java.io.IOException;

/** Input that is not valid text, or that is too long. The message is for users, and names the source. */
public final class InvalidTextException extends IOException {
    private static final long serialVersionUID = 1L;

    InvalidTextException(String message) {
        super(message);
    }
}
