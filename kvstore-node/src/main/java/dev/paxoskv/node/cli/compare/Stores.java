package dev.paxoskv.node.cli.compare;

import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.platform.tls.ClientTls;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreAccess;
import dev.paxoskv.node.tools.follow.FollowException;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import java.net.URI;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens stores from options, and translates the failures of options that a store reads again later. */
public final class Stores {
    private Stores() {}

    /** Connects to PaxosKV, whose HTTP port also serves gRPC. */
    public static Store of(EndpointOptions options) {
        return open(
                options.addresses(),
                new StoreAccess(
                        "--", tls(options::tls), options.askForLogin(), token(options.token()), options.timeout()));
    }

    static Store open(List<URI> addresses, StoreAccess access) {
        try {
            return new Store(addresses, access);
        } catch (StoreAccess.UnreadableTls unreadable) {
            throw unreadable.getCause() instanceof CommandFailure failure ? failure : unreadable;
        }
    }

    static Supplier<ClientTls> tls(Supplier<ClientTls> files) {
        return () -> {
            try {
                return files.get();
            } catch (CommandFailure unreadable) {
                throw new StoreAccess.UnreadableTls(unreadable);
            }
        };
    }

    private static @Nullable Supplier<String> token(@Nullable Supplier<String> file) {
        if (file == null) {
            return null;
        }
        return () -> {
            try {
                return file.get();
            } catch (CommandFailure unreadable) {
                throw new FollowException(
                        unreadable.exitCode() == ExitCode.USAGE ? Kind.INVALID : Kind.FAILED,
                        String.valueOf(unreadable.getMessage()));
            }
        };
    }
}
