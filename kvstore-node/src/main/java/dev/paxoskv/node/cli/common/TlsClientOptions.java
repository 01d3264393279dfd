package dev.paxoskv.node.cli.common;

import dev.paxoskv.client.internal.tls.TlsException;
import dev.paxoskv.node.platform.tls.ClientTls;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The TLS options of commands that connect to nodes, with the same names as in etcdctl. */
public final class TlsClientOptions {
    @Option(
            names = "--cacert",
            paramLabel = "FILE",
            description = "Verify https endpoints with the CA certificates in this PEM file, which can be a pipe."
                    + " Default: $PAXOSKV_CACERT, else the CA certificates of the Java runtime.")
    private @Nullable Path authorities;

    @Option(
            names = "--cert",
            paramLabel = "FILE",
            description = "The client certificate (PEM). Default: $PAXOSKV_CERT.")
    private @Nullable Path certificate;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "The private key of --cert (PEM). Default: $PAXOSKV_KEY.")
    private @Nullable Path key;

    /** Takes missing options from the shell that runs the command. */
    public void inherit(TlsClientOptions shell) {
        authorities = authorities != null ? authorities : shell.authorities;
        if (certificate == null && key == null) {
            certificate = shell.certificate;
            key = shell.key;
        }
    }

    /** Returns whether there are certificates, so that the endpoints of the current context mean https by default. */
    public boolean isSet(Settings settings) {
        return isExplicit(settings) || settings.get("cacert") != null || settings.get("cert") != null;
    }

    /** Returns whether there are certificates, apart from those of the current context, which belong to its endpoints. */
    public boolean isExplicit(Settings settings) {
        return authorities != null
                || certificate != null
                || settings.isExplicit("cacert")
                || settings.isExplicit("cert");
    }

    /** Returns the TLS settings from the options, and for missing options from {@code settings}. */
    public ClientTls read(Settings settings) {
        boolean own = certificate != null || key != null; // a certificate and its key have the same source
        try {
            return ClientTls.read(
                    authorities != null ? authorities : path(settings, "cacert"),
                    own ? certificate : path(settings, "cert"),
                    own ? key : path(settings, "key"),
                    settings::warn);
        } catch (TlsException unusable) {
            throw new CommandFailure(ExitCode.USAGE, "cannot use TLS: " + unusable.getMessage());
        }
    }

    private static @Nullable Path path(Settings settings, String name) {
        String value = settings.get(name);
        return value == null ? null : Path.of(value);
    }
}
