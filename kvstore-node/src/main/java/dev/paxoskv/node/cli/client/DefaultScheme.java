package dev.paxoskv.node.cli.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.paxoskv.client.internal.http.Endpoints;
import dev.paxoskv.client.internal.http.Http;
import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Settings;
import dev.paxoskv.node.cli.common.TlsClientOptions;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Chooses the scheme for endpoints that have none. Certificates mean https. The exception is a node on this machine that
 * has no TLS, if only variables name the certificates, because a shell may have them for another cluster. A login in the
 * variables is then for that cluster too, so it stops the command.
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
     * @param wantsTls whether the settings for these endpoints mean https
     */
    public static List<URI> apply(String list, boolean wantsTls, TlsClientOptions tls, Settings settings) {
        List<URI> secure = Addresses.parseAll(list, true);
        List<URI> plain = Addresses.parseAll(list, false);
        List<URI> open = IntStream.range(0, plain.size())
                .filter(i -> !plain.get(i).equals(secure.get(i)))
                .mapToObj(plain::get)
                .toList();
        boolean isLocal = open.stream().allMatch(each -> Hosts.isLoopback(Endpoints.host(each)));
        if (!wantsTls) {
            Optional<String> flaw = isLocal ? Optional.empty() : settings.flawOfCertificates();
            if (flaw.isPresent()) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        flaw.get() + "\nCorrect or remove it, or write https:// or http:// before " + list);
            }
            return plain;
        }
        boolean isOnlyFromVariables = tls.isSet(settings) && tls.isOnlyFromVariables(settings);
        if (!isLocal || !isOnlyFromVariables || open.stream().noneMatch(DefaultScheme::lacksTls)) {
            return secure;
        }
        if (settings.hasLoginInVariables()) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    list + " has no TLS, but the variables have certificates and a login; to log in without TLS, write"
                            + " http:// before the address");
        }
        settings.warn(
                list + " has no TLS, so PAXOSKV_CACERT and PAXOSKV_CERT are ignored; write http:// before the address");
        return plain;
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
