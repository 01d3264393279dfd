package dev.paxoskv.node.cli.client;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.client.internal.tls.CertificateHosts;
import dev.paxoskv.client.internal.tls.Pem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Lets a command in a pod reach the pod's member while DNS denies its name, or still has its former address. The operator
 * cannot choose the endpoint, because certificates change without a restart, and not all are valid for localhost.
 */
final class OwnMember {
    private static final String LOCALHOST = "localhost";
    private static final int LOOKUP_SECONDS = 2;

    private OwnMember() {}

    /** Returns the endpoints, or localhost in place of the own member if only that can work. */
    static String reachable(String endpoints, Map<String, String> environment) {
        String own = environment.getOrDefault("PAXOSKV_HTTP_ADDR", "");
        String certificate = environment.get("PAXOSKV_TLS_CERT_FILE");
        int port = Hosts.port(own);
        boolean isOwn = "managed".equals(environment.get("PAXOSKV_CLUSTER_MODE")) && endpoints.equals("https://" + own);
        if (!isOwn || port < 0 || certificate == null || leadsHereInTime(Hosts.of(own))) {
            return endpoints;
        }
        return isForLocalhost(Path.of(certificate)) ? "https://" + Hosts.join(LOCALHOST, port) : endpoints;
    }

    private static boolean leadsHereInTime(String host) {
        return CompletableFuture.supplyAsync(
                        () -> leadsHere(host), Thread.ofPlatform().daemon()::start)
                .completeOnTimeout(false, LOOKUP_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private static boolean leadsHere(String host) {
        try {
            for (InetAddress address : InetAddress.getAllByName(host)) {
                if (NetworkInterface.getByInetAddress(address) == null) {
                    return false;
                }
            }
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static boolean isForLocalhost(Path certificate) {
        try {
            return CertificateHosts.include(Pem.certificates(certificate).getFirst(), LOCALHOST);
        } catch (IOException _) {
            return false;
        }
    }
}
