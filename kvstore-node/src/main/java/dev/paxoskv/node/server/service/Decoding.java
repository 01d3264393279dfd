package dev.paxoskv.node.server.service;

import dev.paxoskv.node.data.kubernetes.ObjectView;
import dev.paxoskv.node.server.admission.MemoryLimits;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Decodes Kubernetes objects that a client sends. It reads no keys, so it needs a login, but no permission or quorum. */
public final class Decoding {
    private final Access access;

    /** One thread, because a decoded object takes far more memory than its bytes. */
    private final ReadPool thread = new ReadPool("client-decode-", 1);

    Decoding(Access access) {
        this.access = access;
    }

    /** See {@link ObjectView#of}. The encoder runs before the next request is decoded. */
    public <T> CompletableFuture<T> decode(
            RequestContext request,
            List<byte[]> versions,
            boolean showSecrets,
            Function<List<Optional<ObjectView>>, T> encoder) {
        access.rights(request).requireLogin();
        CompletableFuture<T> result =
                thread.run(request, () -> encoder.apply(ObjectView.of(versions, showSecrets, MemoryLimits.forJson())));
        request.hold(versions.stream().mapToLong(value -> value.length).sum(), result);
        return result;
    }

    void close() {
        thread.stop();
    }
}
