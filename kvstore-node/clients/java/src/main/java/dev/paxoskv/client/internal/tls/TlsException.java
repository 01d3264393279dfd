package dev.paxoskv.client.internal.tls;

import java.io.IOException;

/** Invalid certificates or keys. The message names the file, and says what is wrong and what to do. */
public final class TlsException extends IOException {
    public TlsException(String message) {
        super(message);
    }
}
