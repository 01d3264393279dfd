package dev.paxoskv.node.data.snapshot;

import java.util.List;
import java.util.function.Consumer;

/**
 * The verified content of a frame, which another thread can pass to a sink. Its values are parts of the frame's array.
 *
 * @param calls the calls of the sink, in their order
 * @param bytes the size of the frame
 * @param isLast whether this frame has proved that the snapshot is complete
 * @param onWritten lets the array be reused
 */
public record DecodedFrame(List<Consumer<SnapshotSink>> calls, int bytes, boolean isLast, Runnable onWritten) {

    /** Passes the content once, to a sink that has received all earlier frames. */
    public void writeTo(SnapshotSink sink) {
        calls.forEach(call -> call.accept(sink));
        onWritten.run();
    }
}
