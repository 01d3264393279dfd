package dev.paxoskv.node.data.snapshot;

import dev.paxoskv.node.statemachine.store.BorrowedVersion;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Verifies the frames of a snapshot with a {@link SnapshotReader}, and returns the content of each. Not thread-safe. */
public final class FrameDecoder {
    private final List<Consumer<SnapshotSink>> calls = new ArrayList<>();
    private final SnapshotReader reader = new SnapshotReader(new Recorder());

    /** The reader, for the header and the position. Only this decoder may give it frames. */
    public SnapshotReader reader() {
        return reader;
    }

    /**
     * Decodes the next frame.
     *
     * @param onWritten runs when the array of the frame may be reused
     * @throws SnapshotException if it is damaged or a different one; none of its content is ever returned
     */
    public DecodedFrame decode(ByteBuffer frame, Runnable onWritten) {
        try {
            reader.accept(frame);
            return new DecodedFrame(List.copyOf(calls), frame.remaining(), reader.isComplete(), onWritten);
        } finally {
            calls.clear();
        }
    }

    private final class Recorder implements SnapshotSink {
        @Override
        public void begin(SnapshotHeader header) {
            calls.add(sink -> sink.begin(header));
        }

        @Override
        public void versions(List<BorrowedVersion> versions) {
            calls.add(sink -> sink.versions(versions));
        }

        @Override
        public void sessions(byte[] part) {
            calls.add(sink -> sink.sessions(part));
        }

        @Override
        public void authors(byte[] part) {
            calls.add(sink -> sink.authors(part));
        }
    }
}
