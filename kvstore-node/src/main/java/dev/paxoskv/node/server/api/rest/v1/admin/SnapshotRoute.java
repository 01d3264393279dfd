package dev.paxoskv.node.server.api.rest.v1.admin;

import dev.paxoskv.node.data.snapshot.SnapshotFormat;
import dev.paxoskv.node.server.api.rest.request.ChunkedAnswer;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.service.Maintenance;
import dev.paxoskv.node.server.service.Maintenance.SnapshotPart;
import dev.paxoskv.node.server.service.Services;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import jakarta.ws.rs.core.MediaType;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

/** {@code GET /api/v1/admin/snapshot}: the whole store in the format of snapshot files. A raw route, because it is a stream. */
public record SnapshotRoute(Services services) {
    /** Sends a snapshot in a format that the client can read. */
    public void send(Exchange exchange) {
        int oldest = SnapshotFormat.BY_REVISION.number();
        long readable = exchange.onlyReads().target().positive("max_format", oldest);
        if (readable < oldest) {
            throw Problem.invalid("max_format is " + readable + ", but snapshots have at least format 2."
                    + " Omit the parameter, and read the snapshot with this version of paxoskv");
        }
        SnapshotFormat format = SnapshotFormat.forReader(readable);
        exchange.when(
                exchange.target().flag("rescue")
                        ? services.maintenance().rescue(exchange.context(), format)
                        : services.maintenance().snapshot(exchange.context(), format),
                snapshot -> new Download(exchange, snapshot).start());
    }

    /** A client that reads nothing for a minute is disconnected, because an open snapshot uses disk space. */
    private static final class Download extends ChunkedAnswer<SnapshotPart> {
        private final HttpServerResponse response;
        private final Maintenance.Snapshot snapshot;

        Download(Exchange exchange, Maintenance.Snapshot snapshot) {
            super(exchange, snapshot.bytes(), MediaType.APPLICATION_OCTET_STREAM);
            this.snapshot = snapshot;
            response = exchange.response();
        }

        @Override
        @SuppressWarnings("deprecation") // Vert.x 4 has no other way to send bytes without a copy
        protected Buffer encode(SnapshotPart part) {
            if (!response.headWritten()) { // not earlier: an error is no file
                String name = "paxoskv-" + snapshot.cluster() + "-" + snapshot.revision() + ".snapshot";
                response.putHeader(HttpHeaderNames.CONTENT_DISPOSITION, "attachment; filename=\"" + name + "\"")
                        .putHeader("X-KV-Revision", Long.toString(snapshot.revision()));
            }
            return Buffer.buffer(Unpooled.wrappedBuffer(part.bytes().slices().toArray(ByteBuffer[]::new)));
        }

        @Override
        protected boolean isLast(SnapshotPart part) {
            return false;
        }

        @Override
        protected long patienceMillis() {
            return TimeUnit.MINUTES.toMillis(1);
        }
    }
}
