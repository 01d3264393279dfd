package dev.paxoskv.node.statemachine.command;

import dev.paxoskv.node.statemachine.store.KeyRange;

/**
 * The first permission that a user lacks for a request. The client gets it, so it names only what the request has named. It is
 * never stored or sent to other members.
 */
public record Denial(String user, Access access, Target target) {
    /** What the user wanted to do. */
    public enum Access {
        READ,
        WRITE,
        ADMINISTER,
        /** A certificate or a token names a user that does not exist. */
        USE
    }

    /** What the access is to. */
    public sealed interface Target {}

    /** A key, or all keys of a range. */
    public record OfKeys(KeyRange keys) implements Target {}

    /** All keys that are attached to a lease. */
    public record OfLease(long id) implements Target {}

    /** The roles and the changes of another user. */
    public record OfUser(String name) implements Target {}

    /** The permissions of a role. */
    public record OfRole(String name) implements Target {}

    /** Targets that a request does not name. */
    public enum Whole implements Target {
        CLUSTER,
        ALL_LEASES,
        /** The keys in the first result of a write that is repeated in a client session. */
        STORED_RESULT
    }
}
