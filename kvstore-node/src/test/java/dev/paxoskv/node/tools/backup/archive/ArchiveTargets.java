package dev.paxoskv.node.tools.backup.archive;

import static dev.paxoskv.node.tools.backup.archive.ArchivedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.codec.LogPage;
import dev.paxoskv.node.fuzzing.FuzzTarget;
import dev.paxoskv.node.paxos.model.ClusterId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** The readers of an archive, for the fuzzer. */
public final class ArchiveTargets {
    private static final int HASH_BYTES = 32;

    private ArchiveTargets() {}

    public static List<FuzzTarget> all() {
        ArchivedCluster cluster = ArchivedCluster.withId(1);
        cluster.write(put("a", "1"), put("b", "2"));
        LogPage page = cluster.read(1);
        byte[] segment = new LogSegment(new ClusterId(1), 1, "", page.entries(), page.chainHashes()).encode();
        return List.of(
                new FuzzTarget(
                        "archive-segment",
                        List.of(Arrays.copyOf(segment, segment.length - HASH_BYTES)),
                        Set.of(IllegalArgumentException.class),
                        ArchiveTargets::segment),
                new FuzzTarget("archive-head", List.of(new Head(7, 9).encode()), Set.of(), Head::decode),
                new FuzzTarget(
                        "archive-listing",
                        List.of(new byte[] {0, 1, 1, 1, 1, 2, 5, 2, 2, 6, 7, 0, 0, 7, 4, 3}),
                        Set.of(),
                        ArchiveTargets::listing));
    }

    /** Adds the checksum, which a fuzzer cannot guess. */
    private static void segment(byte[] content) throws NoSuchAlgorithmException {
        LogSegment read = LogSegment.decode(ByteBuffer.allocate(content.length + HASH_BYTES)
                .put(content)
                .put(MessageDigest.getInstance("SHA-256").digest(content))
                .array());
        LogSegment again = LogSegment.decode(LogSegment.join(List.of(read)).encode());
        assertThat(again.continues(read)).isTrue();
        assertThat(again.part(0)).isEqualTo(read.part(0));
    }

    /** Four bytes are the kind and the numbers of a name. */
    private static void listing(byte[] input) throws IOException {
        ArchiveFiles files = new ArchiveFiles(new MemoryArchiveStore(), new ClusterId(1));
        for (int i = 0; i + 3 < input.length; i += 4) {
            files.mark(
                    switch (input[i] & 3) {
                        case 0 -> new Part.Snapshot(input[i + 1], input[i + 2], input[i + 3], 0);
                        case 1 -> new Part.Segment(input[i + 1], input[i + 2], input[i + 3], 0);
                        case 2 -> new Part.Skip(input[i + 1], input[i + 2]);
                        default -> new Part.Start(input[i + 1]);
                    });
        }
        Catalog catalog = Catalog.of(files);
        assertThat(catalog.windows().size() - catalog.gaps().size()).isEqualTo(catalog.reachesTheEnd() ? 1 : 0);
    }
}
