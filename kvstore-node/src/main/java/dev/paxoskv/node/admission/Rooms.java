package dev.paxoskv.node.admission;

import dev.paxoskv.node.scope.Scope;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The access of one call to the {@link Room} for requests and to that for answers. One step of the call at a time may use it. */
public final class Rooms {
    private final ClientConnection connection;
    private final Scope call;
    private final MemoryLimits memory;
    private volatile @Nullable Scope answer;

    Rooms(ClientConnection connection, Scope call, MemoryLimits memory) {
        this.connection = connection;
        this.call = call;
        this.memory = memory;
    }

    /** Counts a decoded request until it has a result, so that the port reads no faster than the node works. */
    public void holdRequest(long bytes, CompletableFuture<?> result) {
        if (bytes > Http2Intake.SMALL) {
            Scope held = call.child();
            // gRPC on the HTTP port arrives in the room of that port
            Http2Intake intake = connection.intake();
            (intake == null ? memory : intake.memory()).room().add(connection, held, bytes);
            var _ = result.whenComplete((_, _) -> held.end());
        }
    }

    /**
     * Reserves room for an answer, and returns whether it is free now. This replaces an earlier reservation, so no call holds
     * room while it waits for more.
     *
     * @param granted otherwise runs when it is, unless the call has ended
     */
    public boolean reserveAnswer(long bytes, Runnable granted) {
        releaseAnswer();
        if (!UnreadAnswers.isLarge(bytes)) {
            return true;
        }
        Scope holder = call.child();
        answer = holder;
        return memory.answers().room().reserve(connection, holder, bytes, granted);
    }

    /** Ends the reservation before the call ends, because the port counts the bytes now. */
    public void releaseAnswer() {
        Scope holder = answer;
        if (holder != null) {
            holder.end();
        }
    }
}
