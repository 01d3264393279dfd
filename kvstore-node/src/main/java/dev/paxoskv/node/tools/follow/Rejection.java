package dev.paxoskv.node.tools.follow;

import dev.paxoskv.client.internal.http.Endpoints;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import io.grpc.Status;
import java.net.URI;
import java.util.stream.Stream;

/** Why a node does not serve a client of etcd. The failure of the call often says no more than that the connection has ended. */
enum Rejection {
    NEEDS_TLS("The node requires TLS, but the client speaks plain text."
            + " Start the nodes without TLS, or give etcd and its clients TLS before the move"),
    LACKS_TLS("The node speaks plain text, but the client uses TLS. Start the nodes with certificates of etcd's CA"),
    NAME("The node's certificate lacks the name that the client connects to."
            + " Issue it again with that subject alternative name"),
    /** Only clients of the JSON gateway are affected. */
    GATEWAY("It rejects this host name in the JSON gateway, which clients such as Patroni use."
            + " Start the nodes with the name in --allowed-hosts"),
    AUTHORITY("The client does not trust the node's certificate. Issue it from etcd's CA, and check its dates"),
    LOGIN("The node refuses the client's login. Check the user and the password."
            + " If the clients log in with certificates, the nodes must trust their CA"),
    CLIENT_CERTIFICATE("The node refuses the client's certificate, or requires one. Let the nodes trust the CA of the"
            + " clients, and require certificates only if etcd does. Give this command a client's with --client-cert"),
    OTHER("Check the node with 'paxoskv diagnose'");

    final String advice;

    Rejection(String advice) {
        this.advice = advice;
    }

    /**
     * @param client the address that the client believes it connects to
     * @param node the client URL that the node advertises
     */
    static Rejection of(StoreFailure failure, URI client, URI node) {
        boolean usesTls = Endpoints.isSecure(client);
        if ((failure.needsLogin() && failure.says("certificate"))
                || mentions(failure, "Received fatal alert: certificate", "bad_certificate")) {
            return CLIENT_CERTIFICATE;
        }
        if (failure.needsLogin() || failure.says("authentication failed")) {
            return LOGIN;
        }
        if (failure.code() == Status.Code.DEADLINE_EXCEEDED) {
            return OTHER;
        }
        if (usesTls != Endpoints.isSecure(node)) {
            return usesTls ? LACKS_TLS : NEEDS_TLS;
        }
        // Java's failed handshakes differ only by their texts.
        if (mentions(failure, "No subject alternative", "No name matching")) {
            return NAME;
        }
        if (mentions(failure, "PKIX", "NotAfter", "NotBefore")) {
            return AUTHORITY;
        }
        return OTHER;
    }

    private static boolean mentions(StoreFailure failure, String... texts) {
        return Stream.of(texts).anyMatch(failure.withoutAdvice()::contains);
    }
}
