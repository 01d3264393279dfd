package dev.paxoskv.node.cli.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.paxoskv.client.internal.http.Endpoints;
import dev.paxoskv.client.internal.http.Http;
import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.cli.common.Settings;
import dev.paxoskv.node.cli.common.TlsClientOptions;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.List;

/**
 * Chooses the scheme for endpoints that have none. Certificates mean https. The exception is a node on this machine that
 * has no TLS, if only variables name the certificates, because a shell may have them for another cluster.
 */
public final class DefaultScheme {
    /** A TLS record of 5 bytes that ends like the head of a request. Each server rejects it at once, in its own protocol. */
    private static final byte[] PROBE = {0x16, 3, 1, 0, 5, '?', '\r', '\n', '\r', '\n'};

    private static final String HTTP = "HTTP/";
    private static final int TIMEOUT_MILLIS = 5000;

    private DefaultScheme() {}

    /**
     * Reads a list of endpoints, and may connect to those on this machine.
     *
     * @param hasCertificates whether there are certificates for these endpoints
     */
    public static List<URI> apply(String list, boolean hasCertificates, TlsClientOptions tls, Settings settings) {
        List<URI> endpoints = Addresses.parseAll(list, hasCertificates);
        List<URI> plain = Addresses.parseAll(list, false);
        List<URI> open =
                plain.stream().filter(each -> !endpoints.contains(each)).toList();
        if (tls.isOnlyFromVariables(settings)
                && open.stream().allMatch(each -> Hosts.isLoopback(Endpoints.host(each)))
                && open.stream().anyMatch(DefaultScheme::lacksTls)) {
            settings.warn(list
                    + " has no TLS, so PAXOSKV_CACERT and PAXOSKV_CERT are ignored; write http:// before the address");
            return plain;
        }
        return endpoints;
    }

    private static boolean lacksTls(URI endpoint) {
        try (Socket socket = Http.connect(endpoint, TIMEOUT_MILLIS)) {
            socket.getOutputStream().write(PROBE);
            return new String(socket.getInputStream().readNBytes(HTTP.length()), ISO_8859_1).equals(HTTP);
        } catch (IOException _) {
            return false;
        }
    }
}
