package dev.paxoskv.client;

import dev.paxoskv.client.error.ConditionFailedException;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The options of a put, or the condition of a deletion. Only the last condition counts. A write throws a
 * {@link ConditionFailedException} if it does not hold. Each method changes this object, and returns it.
 */
public final class WriteOptions {
    private UnaryOperator<Call> condition = UnaryOperator.identity();
    private @Nullable String lease;
    private @Nullable Long ttl;

    /** Writes only if the key was last written in this revision. 0 means that the key does not exist. */
    public WriteOptions ifRevision(long modRevision) {
        if (modRevision == 0) {
            return ifAbsent();
        }
        long checked = Arguments.revision(modRevision);
        return when(call -> KeyCalls.ifRevision(call, checked));
    }

    public WriteOptions ifAbsent() {
        return when(call -> KeyCalls.ifExists(call, false));
    }

    public WriteOptions ifPresent() {
        return when(call -> KeyCalls.ifExists(call, true));
    }

    private WriteOptions when(UnaryOperator<Call> changed) {
        condition = changed;
        return this;
    }

    /** Attaches the key to the lease with this id. */
    public WriteOptions lease(String id) {
        lease = Arguments.name(id);
        return this;
    }

    /** Deletes the key after this time, unless it is written again. */
    public WriteOptions ttl(Duration ttl) {
        this.ttl = Arguments.seconds(ttl);
        return this;
    }

    Call addTo(Call call) {
        return KeyCalls.expiring(condition.apply(call), lease, ttl);
    }
}
