package dev.paxoskv.node.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import at.favre.lib.crypto.bcrypt.BCrypt;
import dev.paxoskv.etcd.AuthGrpc;
import dev.paxoskv.etcd.AuthUserAddRequest;
import dev.paxoskv.node.platform.tls.TestCertificates;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.util.Base64;
import java.util.concurrent.TimeUnit;

/**
 * Adds users whose passwords a node checks at once. It sends a ready hash of the lowest cost, as etcd's API allows, so a node
 * needs no setting that would weaken its own hashes.
 */
public final class CheapLogins {
    private CheapLogins() {}

    /** Adds a user, unless it exists. With TLS, the node must have the {@link TestCertificates}. */
    public static void addUser(NodePorts node, boolean tls, String name, String password) {
        byte[] hash = BCrypt.withDefaults().hash(BCrypt.MIN_COST, password.getBytes(UTF_8));
        AuthUserAddRequest request = AuthUserAddRequest.newBuilder()
                .setName(name)
                .setHashedPassword(Base64.getEncoder().encodeToString(hash))
                .build();
        try (GrpcClient client = new GrpcClient(node, TestCluster.PATIENCE, tls)) {
            Await.until("the user " + name + " exists", TestCluster.PATIENCE, () -> isAdded(client.channel(), request));
        }
    }

    private static boolean isAdded(Channel channel, AuthUserAddRequest request) {
        try {
            var _ = AuthGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS)
                    .userAdd(request);
            return true;
        } catch (StatusRuntimeException failure) {
            return switch (failure.getStatus().getCode()) {
                case FAILED_PRECONDITION -> true; // an earlier attempt has added it
                case UNAVAILABLE, DEADLINE_EXCEEDED -> false;
                default -> throw failure;
            };
        }
    }
}
