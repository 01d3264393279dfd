package dev.paxoskv.node.platform.network;

import io.grpc.netty.NettyChannelBuilder;
import java.net.URI;
import java.net.URISyntaxException;

/** Turns addresses into the targets of gRPC. */
public final class GrpcChannels {
    private GrpcChannels() {}

    /**
     * Begins a channel to {@code HOST:PORT}. Its {@code build} throws {@link IllegalArgumentException} if gRPC cannot use the
     * address.
     */
    public static NettyChannelBuilder to(String address) {
        try {
            // the address is the path of a URI, in which the brackets of an IPv6 address must be escaped
            return NettyChannelBuilder.forTarget(new URI("dns", "", "/" + address, null).toString());
        } catch (URISyntaxException invalid) {
            throw new IllegalArgumentException(invalid.getMessage(), invalid);
        }
    }
}
