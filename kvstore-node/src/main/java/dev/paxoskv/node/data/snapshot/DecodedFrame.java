package dev.paxoskv.node.data.snapshot;

import java.util.List;
import java.util.function.Consumer;

/**
 * The verified content of a frame, which another thread can pass to a sink. It does not refer to the frame's array.
 *
 * @param calls the calls of the sink, in their order
 * @param bytes the size of the frame
 * @param isLast whether this frame has proved that the snapshot is complete
 */
public record DecodedFrame(List<Consumer<SnapshotSink>> calls, int bytes, boolean isLast) {

    /** Passes the content to a sink that has received all earlier frames. */
    public void writeTo(SnapshotSink sink) {
        calls.forEach(call -> call.accept(sink));
    }
}
