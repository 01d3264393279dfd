package dev.paxoskv.client;

import dev.paxoskv.client.internal.tls.Credentials;
import dev.paxoskv.client.internal.tls.CurrentKeyManager;
import dev.paxoskv.client.internal.tls.Pem;
import dev.paxoskv.client.internal.tls.TlsContexts;
import dev.paxoskv.client.internal.tls.TlsException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** The PEM files of a client. They are read again for new connections, because a client can outlive a certificate. */
final class TlsFiles {
    private static final long KEEP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final @Nullable Path authorities;
    private final @Nullable Path certificate;
    private final @Nullable Path key;
    private SSLSocketFactory current;
    private long readNanos = System.nanoTime();

    TlsFiles(@Nullable Path authorities, @Nullable Path certificate, @Nullable Path key) {
        this.authorities = authorities;
        this.certificate = certificate;
        this.key = key;
        try {
            current = read();
        } catch (TlsException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private SSLSocketFactory read() throws TlsException {
        return TlsContexts.of(
                        authorities == null ? null : TlsContexts.trusting(Pem.certificates(authorities)),
                        certificate == null || key == null
                                ? null
                                : new CurrentKeyManager(Credentials.read(certificate, key)))
                .getSocketFactory();
    }

    synchronized SSLSocketFactory current() {
        if (System.nanoTime() - readNanos >= KEEP_NANOS) {
            readNanos = System.nanoTime();
            try {
                current = read();
            } catch (TlsException e) {
                // a file is being replaced
            }
        }
        return current;
    }
}
