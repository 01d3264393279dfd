package dev.paxoskv.node.tools.backup;

import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.platform.scope.RepeatedTasks;
import dev.paxoskv.node.tools.backup.archive.ArchiveException;
import dev.paxoskv.node.tools.backup.s3.Bucket;
import java.io.IOException;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Ends an archiver whose credentials the cluster or the bucket keeps rejecting. Only a new process gets new variables, such as
 * those of a Kubernetes Secret. Members keep their log meanwhile, so the restart leaves no gap.
 */
public final class RejectedLogins implements RepeatedTasks.Task {
    static final Duration PATIENCE = Duration.ofMinutes(1);

    private final RepeatedTasks.Task task;
    private final LongSupplier nanoTime;
    private @Nullable Long since;

    /** A node has rejected the credentials. */
    static final class RejectedException extends IOException {
        RejectedException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    RejectedLogins(RepeatedTasks.Task task, LongSupplier nanoTime) {
        this.task = task;
        this.nanoTime = nanoTime;
    }

    @Override
    public boolean run() throws IOException {
        try {
            boolean more = task.run();
            since = null;
            return more;
        } catch (IOException e) {
            if (isRejection(e) && hasLasted()) {
                throw new ArchiveException("the credentials have been rejected for a minute: " + Causes.of(e)
                        + ". Start the archiver again, so that it reads the current ones");
            }
            throw e;
        }
    }

    private boolean hasLasted() {
        long now = nanoTime.getAsLong();
        if (since == null) {
            since = now;
        }
        return now - since >= PATIENCE.toNanos();
    }

    static boolean isRejection(int status) {
        return status == 401 || status == 403;
    }

    /** Whether a failure or one of its causes is a rejection of credentials. */
    public static boolean isRejection(@Nullable Throwable failure) {
        return failure instanceof RejectedException
                || Bucket.rejectsCredentials(failure)
                || (failure != null && isRejection(failure.getCause()));
    }
}
