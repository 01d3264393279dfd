package dev.paxoskv.node.statemachine.command;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A rule that gives some requests a common share of each node. It matches a request whose user is one of {@code users} or has one
 * of {@code roles}, and whose key has one of {@code prefixes}. Without users and roles it matches every client, and without
 * prefixes every key. Immutable; the arrays are shared. What is valid may change only together with the cluster's feature level.
 *
 * @param name identifies the class, also as a label of metrics
 * @param weight the share under overload, relative to other classes and to the {@link #DEFAULT_WEIGHT} of each other client
 * @param maxRequestsPerSecond the limit on each node; 0 for none
 * @param maxBytesPerSecond the limit on each node; 0 for none
 */
public record RequestClass(
        String name,
        List<String> users,
        List<String> roles,
        List<byte[]> prefixes,
        int weight,
        long maxRequestsPerSecond,
        long maxBytesPerSecond) {

    /** The weight of a user or connection whose requests have no class. */
    public static final int DEFAULT_WEIGHT = 10;

    public static final int MAX_WEIGHT = 1000;

    /** The greatest limit of requests or bytes in a second. */
    public static final long MAX_RATE = 1_000_000_000_000L;

    /** The names with which metrics label requests without a class. */
    private static final List<String> RESERVED_NAMES = List.of("default", "reserved");

    private static final String NAME = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
    private static final int MAX_SELECTORS = 16;
    private static final int MAX_LENGTH = 1024;

    public RequestClass {
        users = List.copyOf(users);
        roles = List.copyOf(roles);
        prefixes = List.copyOf(prefixes);
    }

    /** Why the class is not valid, for its author; null if it is valid. */
    public @Nullable String problem() {
        if (!name.matches(NAME)) {
            return "the name must have 1 to 63 lowercase letters, digits and inner hyphens, such as team-a";
        }
        if (RESERVED_NAMES.contains(name)) {
            return "metrics use this name for requests without a class; choose another one";
        }
        if (weight < 1 || weight > MAX_WEIGHT) {
            return "the weight must be from 1 to " + MAX_WEIGHT + " (got " + weight + ")";
        }
        for (long limit : new long[] {maxRequestsPerSecond, maxBytesPerSecond}) {
            if (limit < 0 || limit > MAX_RATE) {
                return "a limit must be from 1 to " + MAX_RATE + ", or 0 for none (got " + limit + ")";
            }
        }
        return selectorProblem();
    }

    private @Nullable String selectorProblem() {
        int most = Math.max(prefixes.size(), Math.max(users.size(), roles.size()));
        if (most == 0) {
            return "it matches no request; give a user, a role or a prefix";
        }
        if (most > MAX_SELECTORS) {
            return "it may have " + MAX_SELECTORS + " users, roles and prefixes each (got " + most
                    + "); use a common role or a shorter prefix";
        }
        if (Stream.concat(users.stream(), roles.stream())
                .anyMatch(each -> each.isEmpty() || each.length() > MAX_LENGTH)) {
            return "the name of a user or role must have 1 to " + MAX_LENGTH + " characters";
        }
        return prefixes.stream().anyMatch(prefix -> prefix.length > MAX_LENGTH)
                ? "a prefix must have at most " + MAX_LENGTH + " bytes"
                : null;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RequestClass that
                && name.equals(that.name)
                && weight == that.weight
                && maxRequestsPerSecond == that.maxRequestsPerSecond
                && maxBytesPerSecond == that.maxBytesPerSecond
                && users.equals(that.users)
                && roles.equals(that.roles)
                && comparablePrefixes().equals(that.comparablePrefixes());
    }

    private List<ByteBuffer> comparablePrefixes() {
        return prefixes.stream().map(ByteBuffer::wrap).toList();
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }
}
