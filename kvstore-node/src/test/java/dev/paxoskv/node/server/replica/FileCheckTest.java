package dev.paxoskv.node.server.replica;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.data.storage.StorageException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class FileCheckTest {
    private boolean isMissing;
    private long nanos;
    private final FileCheck check = new FileCheck(() -> Optional.of("data/file").filter(_ -> isMissing), () -> nanos);

    private void look(long afterMillis, boolean missing) {
        nanos += TimeUnit.MILLISECONDS.toNanos(afterMillis);
        isMissing = missing;
        check.run();
    }

    @Test
    void failsOnlyIfAFileIsStillMissingAfterASecond() {
        look(0, true);
        look(1000, false);
        look(1000, true);
        look(999, true);

        assertThatThrownBy(() -> look(1, true))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("data/file");
    }
}
