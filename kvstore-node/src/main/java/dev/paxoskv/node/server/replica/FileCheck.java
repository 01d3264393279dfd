package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.data.storage.StorageException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Looks once a second whether the files of this member are still in its data directory. Belongs to one thread. */
final class FileCheck implements Runnable {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Supplier<Optional<String>> missingFile;
    private final LongSupplier nanoTime;
    private long due;
    private boolean wasMissing;

    FileCheck(Supplier<Optional<String>> missingFile, LongSupplier nanoTime) {
        this.missingFile = missingFile;
        this.nanoTime = nanoTime;
        due = nanoTime.getAsLong();
    }

    /**
     * Looks if that is due. One miss is tolerated, because a directory may be moved and then linked at its old path.
     *
     * @throws StorageException at the second miss in a row
     */
    @Override
    public void run() {
        if (nanoTime.getAsLong() - due < 0) {
            return;
        }
        Optional<String> missing = missingFile.get();
        if (missing.isPresent() && wasMissing) {
            throw new StorageException(missing.get() + " was deleted, moved or overwritten");
        }
        wasMissing = missing.isPresent();
        due = nanoTime.getAsLong() + INTERVAL_NANOS;
    }
}
