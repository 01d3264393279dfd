package dev.paxoskv.node.server.service.auth;

import com.google.common.collect.MapMaker;
import dev.paxoskv.node.platform.tls.CommonName;
import dev.paxoskv.node.platform.tls.NodeTls;
import java.security.cert.X509Certificate;
import java.util.Map;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** The users that client certificates name. */
public final class Certificates {
    /** Not a value of the session: Java would send a ticket for that value, and share it with each resumed session. */
    private static final Map<SSLSession, String> USERS =
            new MapMaker().weakKeys().makeMap();

    private Certificates() {}

    /**
     * The common name of a client's certificate; empty if the client has none that is valid.
     *
     * @param session of the connection; null for plain text
     */
    public static String userOf(NodeTls tls, @Nullable SSLSession session) {
        if (session == null) {
            return "";
        }
        String known = USERS.get(session);
        if (known != null) {
            return known;
        }
        X509Certificate certificate = tls.clientOf(session);
        String user = certificate == null ? "" : CommonName.of(certificate);
        USERS.put(session, user);
        return user;
    }
}
