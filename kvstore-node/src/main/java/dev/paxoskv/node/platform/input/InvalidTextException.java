package dev.paxoskv.node.platform.input;

import java.io.IOException;

/** Input that is not valid text, or that is too long. The message is for users, and names the source. */
public final class InvalidTextException extends IOException {
    InvalidTextException(String message) {
        super(message);
    }
}
