package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.RequestClass;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** All classes at one moment, with an index that finds the class of a request. Immutable: each change creates a new instance. */
public final class RequestClasses {
    public static final RequestClasses NONE = new RequestClasses(List.of());

    private static final Comparator<Map.Entry<byte[], RequestClass>> PRECEDENCE =
            Comparator.<Map.Entry<byte[], RequestClass>>comparingInt(match -> -match.getKey().length)
                    .thenComparing(match -> match.getValue().name());

    private final List<RequestClass> all;
    private final Map<String, NavigableMap<byte[], RequestClass>> ofUsers = new HashMap<>();
    private final Map<String, NavigableMap<byte[], RequestClass>> ofRoles = new HashMap<>();
    private final NavigableMap<byte[], RequestClass> ofAllClients = new TreeMap<>(Keys.ORDER);

    /** Indexes valid classes with different names. */
    public RequestClasses(Collection<RequestClass> classes) {
        all = classes.stream().sorted(Comparator.comparing(RequestClass::name)).toList();
        for (RequestClass rule : all) {
            rule.users().forEach(user -> index(rule, ofUsers.computeIfAbsent(user, _ -> new TreeMap<>(Keys.ORDER))));
            rule.roles().forEach(role -> index(rule, ofRoles.computeIfAbsent(role, _ -> new TreeMap<>(Keys.ORDER))));
            if (rule.users().isEmpty() && rule.roles().isEmpty()) {
                index(rule, ofAllClients);
            }
        }
    }

    private static void index(RequestClass rule, NavigableMap<byte[], RequestClass> byPrefix) {
        if (rule.prefixes().isEmpty()) {
            byPrefix.putIfAbsent(new byte[0], rule);
        }
        rule.prefixes().forEach(prefix -> byPrefix.putIfAbsent(prefix, rule));
    }

    /** All classes, by name. */
    public List<RequestClass> all() {
        return all;
    }

    /**
     * Returns the class of a request; null if none matches. A class of the user comes before one of a role, and that before one
     * of all clients, so that a tenant cannot leave its class by choosing a key. Then the longest prefix wins, and then the first
     * name.
     *
     * @param user empty if the client has not logged in
     * @param key the first key of the request; empty if it has none
     */
    public @Nullable RequestClass match(String user, Collection<String> roles, byte[] key) {
        if (all.isEmpty()) {
            return null;
        }
        Map.Entry<byte[], RequestClass> match = longest(ofUsers.get(user), key);
        if (match == null) {
            match = matchRoles(roles, key);
        }
        if (match == null) {
            match = longest(ofAllClients, key);
        }
        return match == null ? null : match.getValue();
    }

    private Map.@Nullable Entry<byte[], RequestClass> matchRoles(Collection<String> roles, byte[] key) {
        Map.Entry<byte[], RequestClass> best = null;
        for (String role : roles) {
            Map.Entry<byte[], RequestClass> match = longest(ofRoles.get(role), key);
            if (match != null && (best == null || PRECEDENCE.compare(match, best) < 0)) {
                best = match;
            }
        }
        return best;
    }

    private static Map.@Nullable Entry<byte[], RequestClass> longest(
            @Nullable NavigableMap<byte[], RequestClass> byPrefix, byte[] key) {
        return byPrefix == null ? null : Keys.longestPrefix(byPrefix, key);
    }
}
