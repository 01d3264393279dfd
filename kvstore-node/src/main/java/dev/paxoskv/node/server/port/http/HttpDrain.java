package dev.paxoskv.node.server.port.http;

import dev.paxoskv.node.platform.network.HttpChannels;
import dev.paxoskv.node.server.admission.ClientConnection;
import io.netty.channel.ServerChannel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.quarkus.runtime.LaunchMode;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Disconnects HTTP clients before the server stops, without interrupting requests. First, the node accepts no new
 * connections. Then every response tells its client that the connection will be closed. A connection without requests gets a
 * moment for a last one, and is then closed. Over HTTP/2, a GOAWAY frame has the same effect. Requests are served until the
 * end.
 *
 * <p>Thread-safe.
 */
@Singleton
public final class HttpDrain {
    /** The time for which a connection without requests stays open. */
    private static final Duration LINGER = Duration.ofSeconds(1);

    private final Map<HttpConnection, Client> clients = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> allGone = new CompletableFuture<>();
    private final List<ServerChannel> ports = new CopyOnWriteArrayList<>();
    private volatile boolean draining;

    /** Observes {@link HttpChannels}, because Vert.x cannot close a port without its connections. */
    void opened(@Observes ServerChannel port) {
        ports.add(port);
    }

    void track(RoutingContext routing) {
        HttpConnection connection = routing.request().connection();
        Client client = clients.get(connection);
        if (client == null) {
            client = add(connection, routing.request().version());
        }
        if (draining) {
            client.askToLeave();
        }
        client.begin(routing);
        routing.next();
    }

    /** Runs on the thread of the connection. It must not set the close handler, with which Quarkus counts open connections. */
    private Client add(HttpConnection connection, HttpVersion version) {
        Client client = new Client(connection, version);
        clients.put(connection, client);
        ClientConnection.of(HttpChannels.of(connection)).scope().onEnd(() -> {
            clients.remove(connection);
            checkGone();
        });
        return client;
    }

    /**
     * Accepts no more connections, and returns when all are closed or the time is over. Remaining requests are interrupted
     * when the server stops. Does nothing in dev mode, where the port and its connections outlive each reload.
     */
    public void drain(Duration patience) {
        if (LaunchMode.current() == LaunchMode.DEVELOPMENT) {
            return;
        }
        ports.forEach(port -> port.close().syncUninterruptibly());
        draining = true;
        clients.values().forEach(Client::askToLeave);
        checkGone();
        if (!awaitGone(LINGER)) {
            clients.values().forEach(Client::closeIfQuiet);
            awaitGone(patience.minus(LINGER));
        }
    }

    private boolean awaitGone(Duration limit) {
        try {
            allGone.get(Math.max(1, limit.toMillis()), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException | ExecutionException late) {
            return false;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void checkGone() {
        if (draining && clients.isEmpty()) {
            allGone.complete(null);
        }
    }

    /** One connection. */
    private final class Client {
        private final HttpConnection connection;
        private final boolean multiplexed;
        private final AtomicInteger requests = new AtomicInteger();

        Client(HttpConnection connection, HttpVersion version) {
            this.connection = connection;
            this.multiplexed = version == HttpVersion.HTTP_2;
        }

        void begin(RoutingContext routing) {
            requests.incrementAndGet();
            AtomicBoolean last = new AtomicBoolean();
            if (!multiplexed) {
                routing.addHeadersEndHandler(_ -> {
                    if (draining) {
                        routing.response().putHeader(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
                        last.set(true);
                    }
                });
            }
            routing.addEndHandler(_ -> {
                requests.decrementAndGet();
                if (last.get()) {
                    connection.close(); // after the response was written
                }
            });
        }

        /** Asks the client to disconnect, without a response. */
        void askToLeave() {
            if (multiplexed) {
                connection.shutdown();
            }
        }

        /** Runs on the thread that receives requests, so that no received request is missed. */
        void closeIfQuiet() {
            HttpChannels.of(connection).eventLoop().execute(() -> {
                if (requests.get() == 0) {
                    connection.close();
                }
            });
        }
    }
}
