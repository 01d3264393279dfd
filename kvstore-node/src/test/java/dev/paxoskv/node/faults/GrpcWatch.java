package dev.paxoskv.node.faults;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.Event;
import dev.paxoskv.etcd.WatchCreateRequest;
import dev.paxoskv.etcd.WatchGrpc;
import dev.paxoskv.etcd.WatchRequest;
import dev.paxoskv.etcd.WatchResponse;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.faults.WatchLog.Change;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CountDownLatch;

/** Watches over etcd's gRPC API. */
record GrpcWatch(String prefix) implements Watcher.Stream {

    @Override
    public void receive(Member node, WatchLog log) throws InterruptedException {
        Context.CancellableContext context = Context.current().withCancellation();
        Receiver receiver = new Receiver(log);
        try {
            context.run(() ->
                    WatchGrpc.newStub(node.grpc().channel()).watch(receiver).onNext(request(log.revision() + 1)));
            receiver.ended.await();
        } finally {
            receiver.close();
            context.cancel(null);
        }
    }

    private WatchRequest request(long from) {
        String end = prefix.substring(0, prefix.length() - 1) + (char) (prefix.charAt(prefix.length() - 1) + 1);
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(prefix))
                        .setRangeEnd(ByteString.copyFromUtf8(end))
                        .setStartRevision(from))
                .build();
    }

    /** Forwards messages until it is closed, so that late messages do not mix with those of the next connection. */
    private static final class Receiver implements StreamObserver<WatchResponse> {
        private final CountDownLatch ended = new CountDownLatch(1);
        private final WatchLog log;
        private boolean closed;

        Receiver(WatchLog log) {
            this.log = log;
        }

        synchronized void close() {
            closed = true;
        }

        @Override
        public synchronized void onNext(WatchResponse message) {
            if (!closed) {
                log.add(message.getEventsList().stream().map(GrpcWatch::change).toList());
            }
            if (message.getCanceled()) {
                ended.countDown();
            }
        }

        @Override
        public void onError(Throwable failure) {
            ended.countDown();
        }

        @Override
        public void onCompleted() {
            ended.countDown();
        }
    }

    private static Change change(Event event) {
        boolean deleted = event.getType() == Event.EventType.DELETE;
        return new Change(
                event.getKv().getModRevision(),
                event.getKv().getKey().toStringUtf8(),
                deleted ? null : event.getKv().getValue().toStringUtf8());
    }
}
