package dev.paxoskv.client.internal.wire;

import static com.fasterxml.jackson.annotation.JsonFormat.Shape.NUMBER;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.paxoskv.client.model.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies and answers below {@code /locks}. */
public final class LockWire {
    private LockWire() {}

    @Texts
    public record Contender(String lease, String value) {}

    /** The revision is the fencing token. */
    public record Acquired(Bytes key, String lease, long revision) {}

    /** The locks that have an owner. */
    public record All(long revision, List<Listed> locks, boolean more) {}

    public record Listed(Bytes name, int contenders) {}

    /** The start of a queue, the owner first. */
    public record Queue(
            long revision, @JsonFormat(shape = NUMBER) long count, List<Waiter> queue) {}

    public record Waiter(
            Bytes key,
            long revision,
            Bytes value,
            @JsonUnwrapped @Nullable Life life) {}

    public record Life(String lease, long ttl, long remaining) {}
}
