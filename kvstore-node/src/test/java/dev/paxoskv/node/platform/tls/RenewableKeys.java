package dev.paxoskv.node.platform.tls;

import dev.paxoskv.client.internal.tls.Credentials;
import dev.paxoskv.client.internal.tls.CurrentKeyManager;
import dev.paxoskv.client.internal.tls.TlsException;

/** The certificate of a client that renews it while it runs, and keeps its TLS context with the cached sessions. */
public final class RenewableKeys {
    private final CurrentKeyManager keys;

    public RenewableKeys(TestAuthority.Issued first) throws TlsException {
        keys = new CurrentKeyManager(Credentials.read(first.certificate(), first.key()));
    }

    public void renew(TestAuthority.Issued next) throws TlsException {
        keys.present(Credentials.read(next.certificate(), next.key()));
    }

    public ClientTls client(TestAuthority trusted) throws TlsException {
        return new ClientTls(ClientTls.read(trusted.certificate(), null, null).trust(), keys);
    }
}
