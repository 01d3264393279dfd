package dev.paxoskv.operator.admin;

import dev.paxoskv.client.internal.http.Http;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.http.Terms;
import dev.paxoskv.client.internal.input.Hosts;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Keeps a client for each node that is in use, so that consecutive requests share a connection. Thread-safe. */
final class NodeClients {

    private static final int MAX_CLUSTERS = 1000;
    private static final int MAX_NODES = 10_000;

    private final Duration connectTimeout;
    private final Duration timeout;
    private final int port;
    private final InstantSource clock;

    // both start with the least recently used entry
    private final SequencedMap<ClusterTrust, SSLSocketFactory> sockets = new LinkedHashMap<>();
    private final SequencedMap<NodeAddress, Used> clients = new LinkedHashMap<>();

    private record Used(RestClient client, Instant time) {}

    /** @param timeout longer than any request; a client that was not used for this time is closed by a later call */
    NodeClients(Duration connectTimeout, Duration timeout, int port, InstantSource clock) {
        this.connectTimeout = connectTimeout;
        this.timeout = timeout;
        this.port = port;
        this.clock = clock;
    }

    URI endpoint(NodeAddress node) {
        return URI.create((node.trust() == null ? "http://" : "https://") + Hosts.join(node.host(), port));
    }

    synchronized RestClient of(NodeAddress node) {
        Used known = clients.get(node);
        RestClient client = known == null ? create(node) : known.client();
        Instant now = clock.instant();
        clients.putLast(node, new Used(client, now));
        closeUnusedSince(now.minus(timeout));
        return client;
    }

    /** Addresses change with each restart of a pod, and nothing else would close their connections. */
    private void closeUnusedSince(Instant limit) {
        for (Iterator<Used> all = clients.values().iterator(); all.hasNext(); ) {
            Used oldest = all.next();
            if (clients.size() <= MAX_NODES && !oldest.time().isBefore(limit)) {
                return;
            }
            all.remove();
            // closing a TLS socket can wait for the node
            Thread.startVirtualThread(oldest.client()::close);
        }
    }

    private RestClient create(NodeAddress node) {
        SSLSocketFactory tls = node.trust() == null ? null : sockets(node.trust());
        return new RestClient(() -> connection(tls), List.of(endpoint(node)), Terms.LIBRARY);
    }

    private Http connection(@Nullable SSLSocketFactory tls) {
        Http http = new Http(tls, timeout);
        http.setConnectTimeout(connectTimeout);
        return http;
    }

    private SSLSocketFactory sockets(ClusterTrust trust) {
        try {
            SSLSocketFactory known = sockets.get(trust);
            SSLSocketFactory factory = known == null ? trust.context().getSocketFactory() : known;
            sockets.putLast(trust, factory);
            if (sockets.size() > MAX_CLUSTERS) {
                sockets.pollFirstEntry();
            }
            return factory;
        } catch (GeneralSecurityException unusable) {
            throw new IllegalArgumentException("unusable authorities of *." + trust.domain(), unusable);
        }
    }
}
