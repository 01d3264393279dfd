package dev.paxoskv.node.data.snapshot;

import dev.paxoskv.node.data.storage.versions.BlockSizes;
import dev.paxoskv.node.data.storage.versions.HeapStateFile;
import dev.paxoskv.node.data.storage.versions.VersionStore;
import dev.paxoskv.node.fuzzing.FuzzTarget;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;

/** Fuzz targets for snapshots: damaged files, invalid content with valid checksums, and positions from other members. */
public final class SnapshotTargets {
    /** The offset of the capture number in the frame of the header: after the text and the format. */
    private static final int CAPTURE_AT = FrameCodec.ENVELOPE_BYTES + 16 + Integer.BYTES;

    private SnapshotTargets() {}

    /** Returns all targets. */
    public static List<FuzzTarget> all() {
        Sample sample = new Sample(smallBlocks(), 1, 10, 30).run(60);
        List<byte[]> files = List.of(Snapshots.ofFormat1("small"), Snapshots.file(sample.capture()));
        return List.of(
                new FuzzTarget(
                        "snapshot file",
                        files,
                        Set.of(SnapshotException.class),
                        input -> SnapshotFile.read(new ByteArrayInputStream(input), SnapshotSink.NONE)),
                new FuzzTarget("snapshot frames", files, Set.of(SnapshotException.class), SnapshotTargets::readFrames),
                new FuzzTarget(
                        "snapshot position",
                        List.of(
                                FramePosition.START.encoded(),
                                new FramePosition(3, Section.LIVE, new byte[] {1}, 9).encoded()),
                        Set.of(SnapshotException.class),
                        FramePosition::decode));
    }

    private static VersionStore smallBlocks() {
        HeapStateFile file = new HeapStateFile();
        return new VersionStore(file, file.heads(), 0, new BlockSizes(256, 4, 2), System::nanoTime);
    }

    /** Reads the frames with corrected checksums. */
    private static void readFrames(byte[] file) {
        ByteBuffer in = ByteBuffer.wrap(file);
        SnapshotReader reader = new SnapshotReader(SnapshotSink.NONE);
        long capture = file.length < CAPTURE_AT + Long.BYTES ? 0 : in.getLong(CAPTURE_AT);
        while (!reader.isComplete()) {
            long index = reader.position().index();
            if (in.remaining() < FrameCodec.ENVELOPE_BYTES) {
                throw FrameCodec.damaged(index, "no envelope");
            }
            int length = Math.clamp(in.getInt(), 0, in.remaining() - 1 - Integer.BYTES);
            in.position(in.position() + 1 + Integer.BYTES);
            byte[] content = new byte[length];
            in.get(content);
            reader.accept(FrameCodec.wrap(
                            index == 0 ? 0 : capture, index, reader.position().section(), Rope.of(content))
                    .toArray());
        }
    }
}
