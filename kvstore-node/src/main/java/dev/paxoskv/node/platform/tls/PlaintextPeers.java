package dev.paxoskv.node.platform.tls;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The nodes that support only plain text, while a cluster switches to TLS. After a failed connection, the next one to the
 * same address uses the other mode. Thread-safe.
 */
final class PlaintextPeers {
    /**
     * Addresses also come from other nodes. Above this limit the list is cleared, which costs one failed connection per
     * node.
     */
    private static final int MAX_ADDRESSES = 1000;

    private final Set<String> addresses = ConcurrentHashMap.newKeySet();

    boolean contains(String address) {
        return addresses.contains(address);
    }

    /** Learns from the result of a channel's first connection. */
    ManagedChannel watch(ManagedChannel channel, String address, boolean plaintext) {
        channel.notifyWhenStateChanged(
                ConnectivityState.IDLE,
                () -> channel.notifyWhenStateChanged(ConnectivityState.CONNECTING, () -> {
                    if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
                        failed(address, plaintext);
                    }
                }));
        return channel;
    }

    private void failed(String address, boolean plaintext) {
        if (plaintext) {
            addresses.remove(address);
        } else {
            if (addresses.size() >= MAX_ADDRESSES) {
                addresses.clear();
            }
            addresses.add(address);
        }
    }
}
