package dev.paxoskv.node.platform.input;

/** An invalid configuration. The message says what is wrong, where, and what to do. */
public final class ConfigException extends RuntimeException {
    /** Creates the exception with a message for users. */
    public ConfigException(String message) {
        super(message, null, false, false);
    }
}
