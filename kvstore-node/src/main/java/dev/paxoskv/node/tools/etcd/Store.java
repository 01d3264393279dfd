package dev.paxoskv.node.tools.etcd;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.etcd.ResponseHeader;
import dev.paxoskv.node.platform.network.Sockets;
import io.grpc.MethodDescriptor;
import io.netty.channel.EventLoopGroup;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The given members of a cluster with etcd's API. Thread-safe. Calls block, and throw {@link StoreFailure}. */
public final class Store implements AutoCloseable {
    /** As a key, the lowest one. As the end of a range, no end. */
    public static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private final EventLoopGroup threads = Sockets.eventLoops(1, "store-io");
    private final List<StoreMember> members;
    private final StoreAccess access;
    private volatile int preferred;

    public Store(List<URI> addresses, StoreAccess access) {
        this(addresses, access, null);
    }

    /** @param authority the host and port that certificates must be valid for, as behind a balancer; null for the addresses */
    public Store(List<URI> addresses, StoreAccess access, @Nullable String authority) {
        this.access = access;
        try {
            members = addresses.stream()
                    .map(address -> new StoreMember(address, access, threads, authority, StoreMember.MAX_IDLE))
                    .toList();
        } catch (RuntimeException e) {
            var _ = threads.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            throw e;
        }
    }

    public StoreAccess access() {
        return access;
    }

    public List<StoreMember> members() {
        return members;
    }

    /** Runs work that may be repeated: at the member that answered last, and after transient failures once at each other. */
    public <A> A atAnyMember(Function<StoreMember, A> work) {
        int first = preferred;
        for (int tried = 0; ; tried++) {
            int index = (first + tried) % members.size();
            try {
                A answer = work.apply(members.get(index));
                preferred = index;
                return answer;
            } catch (StoreFailure failure) {
                if (!failure.isTransient() || tried == members.size() - 1) {
                    throw failure;
                }
            }
        }
    }

    /** Calls a unary method that may be repeated. */
    public <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
        return atAnyMember(member -> member.call(method, request));
    }

    /** Returns the header of a linearizable read, with the revision and the cluster id. */
    public ResponseHeader header() {
        RangeRequest read =
                RangeRequest.newBuilder().setKey(ZERO).setCountOnly(true).build();
        return call(KVGrpc.getRangeMethod(), read).getHeader();
    }

    @Override
    public void close() {
        members.forEach(StoreMember::close);
        var _ = threads.shutdownGracefully(100, 1000, TimeUnit.MILLISECONDS);
    }
}
