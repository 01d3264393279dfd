package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.platform.tls.ClientCertificate;
import dev.paxoskv.node.platform.tls.NodeTls;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Ends the access of a connection when its credentials lapse. An expired token ends its stream or waiting call. A revoked or
 * expired certificate ends all of them and the connection, because a client presents its new certificate only in a handshake.
 *
 * <p>Streams check at each message. A check each second finds the quiet ones, and also follows a clock that is set. Runs on the
 * event loop of the connection, unless a method says otherwise.
 */
public final class CredentialCheck {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The time in which short calls can finish, so that their clients learn the outcome. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private final ClientConnection connection;
    private final Set<Pass> passes = new HashSet<>();
    private volatile @Nullable ClientCertificate certificate;
    private volatile @Nullable String lapse;
    private boolean following;
    private boolean scheduled;
    private boolean closing;

    CredentialCheck(ClientConnection connection) {
        this.connection = connection;
    }

    /** Follows the certificate of the connection, if it has one. Only the first call has an effect. */
    public void follow(NodeTls tls, @Nullable SSLSession session) {
        if (!following && session != null) {
            following = true;
            certificate = tls.certificateOf(session);
            schedule();
        }
    }

    /** Returns why the certificate has lapsed, and then begins to close the connection; else null. Any thread. */
    public @Nullable String certificateLapse() {
        ClientCertificate presented = certificate;
        String found = lapse == null && presented != null ? presented.lapse() : null;
        if (found != null) {
            lapse = found;
            connection.later(this::check);
        }
        return lapse;
    }

    /**
     * Ties a call to the credentials until its scope ends.
     *
     * @param tokenExpired null if the call has no token with a fixed end
     * @param end ends the call for a reason; runs at each check that fails, on the thread of that check
     */
    public Pass guard(Scope call, @Nullable BooleanSupplier tokenExpired, Consumer<String> end) {
        Pass pass = new Pass(tokenExpired, end);
        if (certificate != null || tokenExpired != null) {
            passes.add(pass);
            call.onEnd(() -> connection.later(() -> passes.remove(pass)));
            schedule();
        }
        return pass;
    }

    /** All connections check at the same moment, so that an idle event loop wakes only once. */
    private void schedule() {
        if (!scheduled && (certificate != null || !passes.isEmpty())) {
            scheduled = true;
            Duration delay = Duration.ofNanos(INTERVAL_NANOS - Math.floorMod(System.nanoTime(), INTERVAL_NANOS));
            connection.scope().schedule(connection.loop(), delay, () -> {
                scheduled = false;
                schedule();
                check();
            });
        }
    }

    private void check() {
        String reason = certificateLapse();
        if (reason != null && !closing) {
            closing = true;
            connection.refused(reason);
            connection.scope().schedule(connection.loop(), GRACE, connection::close);
            connection.goAway();
        }
        List.copyOf(passes).forEach(pass -> pass.check(reason));
    }

    /** The access of one call. */
    public final class Pass {
        private final @Nullable BooleanSupplier tokenExpired;
        private final Consumer<String> end;

        private Pass(@Nullable BooleanSupplier tokenExpired, Consumer<String> end) {
            this.tokenExpired = tokenExpired;
            this.end = end;
        }

        /** Returns whether the call may continue, and ends it if not. Any thread. */
        public boolean check() {
            return check(certificateLapse());
        }

        private boolean check(@Nullable String ofCertificate) {
            boolean lapsed = ofCertificate != null || (tokenExpired != null && tokenExpired.getAsBoolean());
            if (lapsed) {
                end.accept(Objects.requireNonNullElse(ofCertificate, "the token has expired; continue with a new one"));
            }
            return !lapsed;
        }
    }
}
