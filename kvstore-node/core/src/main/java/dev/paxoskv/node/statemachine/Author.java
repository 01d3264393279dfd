package dev.paxoskv.node.statemachine;

import org.jspecify.annotations.Nullable;

/**
 * Who made a revision.
 *
 * @param user the user whose request it was; null if that is unknown, or if there was no request
 * @param leaseExpired whether the cluster itself deleted the keys of a lease that had expired
 * @param isHidden whether it was a user whom the reader may not see. Such an author is never stored.
 */
public record Author(@Nullable String user, boolean leaseExpired, boolean isHidden) {

    public static final Author UNKNOWN = new Author(null, false);
    public static final Author EXPIRY = new Author(null, true);
    public static final Author HIDDEN = new Author(null, false, true);

    public Author(@Nullable String user, boolean leaseExpired) {
        this(user, leaseExpired, false);
    }

    /** Returns the author for the name of a principal, which is empty without a login. */
    public static Author of(String user) {
        return user.isEmpty() ? UNKNOWN : new Author(user, false);
    }
}
