package dev.paxoskv.node.api.etcd;

import com.google.protobuf.UnsafeByteOperations;
import dev.paxoskv.etcd.ResponseHeader;
import dev.paxoskv.etcd.SnapshotResponse;
import dev.paxoskv.node.api.admin.EtcdProbe;
import dev.paxoskv.node.replica.SnapshotHandle;
import dev.paxoskv.node.snapshot.SnapshotStream;
import org.jspecify.annotations.Nullable;

/** Converts a snapshot to messages of etcd's service {@code Maintenance}. */
final class SnapshotParts implements StreamedAnswer.Parts<SnapshotResponse> {

    private final SnapshotHandle snapshot;
    private final SnapshotStream stream;
    private final ResponseHeader header;

    SnapshotParts(SnapshotHandle snapshot, ResponseHeader header) {
        this.snapshot = snapshot;
        this.header = header;
        stream = new SnapshotStream(snapshot);
    }

    @Override
    public @Nullable SnapshotResponse next() {
        byte[] part = stream.next();
        return part == null
                ? null
                : SnapshotResponse.newBuilder()
                        .setHeader(header)
                        .setBlob(UnsafeByteOperations.unsafeWrap(part))
                        .setVersion(EtcdProbe.API_VERSION)
                        .build();
    }

    @Override
    public void close() {
        snapshot.close();
    }
}
