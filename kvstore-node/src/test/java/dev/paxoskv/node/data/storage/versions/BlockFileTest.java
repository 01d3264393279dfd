package dev.paxoskv.node.data.storage.versions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.data.storage.versions.index.StoredVersion;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import dev.paxoskv.node.statemachine.store.Version;
import java.util.List;
import org.junit.jupiter.api.Test;

class BlockFileTest {
    private final byte[] content = BlockFormat.encode(
            List.of(new StoredVersion(7, new byte[] {1}, new Version(2, 0, 2, 1, 0, new byte[] {1}))));
    private boolean verified;
    private final HeapStateFile file = new HeapStateFile() {
        @Override
        public boolean isVerified() {
            return verified;
        }
    };
    private final BlockFile blocks = new BlockFile(file, file.heads());

    @Test
    void skipsTheChecksumOnlyIfTheFileHasVerifiedIt() {
        content[content.length - 1]++;
        file.put(7, content);
        assertThatThrownBy(() -> blocks.get(7)).isInstanceOf(DamagedStateException.class);
        verified = true;
        assertThat(blocks.get(7)).isSameAs(content);
    }

    @Test
    void rejectsAVerifiedBlockWithAnotherNumber() {
        verified = true;
        file.put(8, content);
        assertThatThrownBy(() -> blocks.get(8)).isInstanceOf(DamagedStateException.class);
    }
}
