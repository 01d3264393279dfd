package dev.paxoskv.node.tools.rest;

import dev.paxoskv.client.internal.http.Http;
import dev.paxoskv.client.internal.http.UserPassword;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings with which a tool reaches single members. If one is invalid or a file is unreadable, the methods and the
 * connections throw an {@link OperationFailure}.
 */
public interface ClusterAccess {
    /** Returns the endpoints that were given. */
    List<URI> addresses();

    /** Returns the URL of a member's HTTP address. Members announce only host and port. */
    URI member(String announced);

    /** Creates a connection with the login and the current certificates. The caller closes it. */
    Http http();

    /** The time limit for a request. */
    Duration timeout();

    /** Returns user and password, and asks for a missing password. Returns null if there is no user, or a token instead. */
    @Nullable UserPassword askForLogin();
}
