package dev.paxoskv.client.internal.http;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a client knows about its endpoints: their addresses, their cluster, and which of them serves. Thread-safe. */
final class Routes {
    static final String CLUSTER_HEADER = "X-KV-Cluster-Id";

    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final List<URI> endpoints;
    private final Resolver resolver;
    private final Map<URI, List<InetAddress>> addresses = new HashMap<>();
    private List<Route> routes;
    private Route preferred;
    private long preferredSince = System.nanoTime();
    private long freshUntil = preferredSince;
    private String cluster = "";

    /** Looks up the addresses of a host, in the order in which to try them. */
    interface Resolver {
        Resolver SYSTEM = host -> List.of(InetAddress.getAllByName(host));

        List<InetAddress> resolve(String host) throws UnknownHostException;
    }

    Routes(List<URI> endpoints, Resolver resolver) {
        this.endpoints = endpoints.stream().distinct().toList();
        this.resolver = resolver;
        routes = this.endpoints.stream().map(endpoint -> new Route(endpoint, 0)).toList();
        preferred = routes.get(0);
    }

    /** Returns the routes, from the preferred one on. A name counts once until a connection has looked it up. */
    synchronized List<Route> all() {
        List<Route> order = new ArrayList<>(routes);
        Collections.rotate(order, -routes.indexOf(preferred));
        return order;
    }

    /** Whether there is no choice of members. */
    boolean isSingle() {
        if (endpoints.size() == 1 && isUnresolved()) {
            try {
                var _ = resolve(new Route(endpoints.get(0), 0), Endpoints.host(endpoints.get(0)));
            } catch (UnknownHostException e) {
                // the connection reports it
            }
        }
        return all().size() == 1;
    }

    private synchronized boolean isUnresolved() {
        return addresses.isEmpty();
    }

    /** Returns the addresses for a new connection: that of the route, and then those to use if it accepts none. */
    List<InetAddress> resolve(Route route, String host) throws UnknownHostException {
        List<InetAddress> order = new ArrayList<>();
        for (List<InetAddress> family : families(remember(route.endpoint(), resolver.resolve(host)))) {
            Collections.rotate(family, -route.address());
            order.addAll(family);
        }
        return order;
    }

    /** Keeps the order of known addresses, because name servers shuffle them. */
    private synchronized List<InetAddress> remember(URI endpoint, List<InetAddress> found) {
        if (!endpoints.contains(endpoint)) {
            return found;
        }
        List<InetAddress> known = Stream.concat(
                        addresses.getOrDefault(endpoint, found).stream().filter(found::contains), found.stream())
                .distinct()
                .toList();
        addresses.put(endpoint, known);
        routes = endpoints.stream().flatMap(this::routesOf).toList();
        preferred = routes.contains(preferred) ? preferred : new Route(preferred.endpoint(), 0);
        return known;
    }

    /** The addresses of IPv4 and those of IPv6 lead to the same members. */
    private Stream<Route> routesOf(URI endpoint) {
        int count = families(addresses.getOrDefault(endpoint, List.of())).stream()
                .mapToInt(List::size)
                .max()
                .orElse(1);
        return IntStream.range(0, count).mapToObj(index -> new Route(endpoint, index));
    }

    private static List<List<InetAddress>> families(List<InetAddress> all) {
        Map<Integer, List<InetAddress>> byLength = new LinkedHashMap<>();
        all.forEach(address -> byLength.computeIfAbsent(address.getAddress().length, length -> new ArrayList<>())
                .add(address));
        return List.copyOf(byLength.values());
    }

    /** Prefers a route that has served a request, unless that began before the last change of the preference. */
    synchronized void served(Route route, long startNanos) {
        if (startNanos - preferredSince >= 0 && routes.contains(route)) {
            preferredSince = route.equals(preferred) ? preferredSince : startNanos;
            preferred = route;
            freshUntil = startNanos + FRESH_NANOS;
        }
    }

    /** Prefers the next route, unless another request has already left this one. */
    synchronized void avoid(Route route) {
        if (route.equals(preferred)) {
            preferred = routes.get((routes.indexOf(route) + 1) % routes.size());
            preferredSince = System.nanoTime();
            freshUntil = preferredSince;
        }
    }

    /** Whether a route has served a moment ago. */
    synchronized boolean isFresh(Route route) {
        return route.equals(preferred) && freshUntil - System.nanoTime() > 0;
    }

    /** Returns the id of the cluster; empty if no node has named it. */
    synchronized String cluster() {
        return cluster;
    }

    /** Returns a request that nodes of other clusters reject. */
    Call forCluster(Call call) {
        return forCluster(call, cluster());
    }

    static Call forCluster(Call call, String cluster) {
        return call.header(CLUSTER_HEADER, cluster.isEmpty() ? "*" : cluster);
    }

    synchronized void learnCluster(String id) {
        if (cluster.isEmpty() && id.chars().allMatch(HexFormat::isHexDigit)) {
            cluster = id;
        }
    }

    synchronized void forgetCluster(String id) {
        cluster = cluster.equals(id) ? "" : cluster;
    }
}
