package dev.paxoskv.node.data.storage.mvstore.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * A disk on which writes do not fail because the volume is full. It releases the reserve and tries again; after that it
 * waits until there is space. To the journal and to MVStore this looks like a slow disk, so their state remains consistent,
 * and only stored data is acknowledged.
 *
 * <p>Writing the same bytes again is safe, because the operating system rejected them. A failed {@link Disk.File#force} is
 * different, and remains an error.
 *
 * <p>While the directory is being opened, a write fails if there is no space after the reserve was released. Then the
 * operator sees why the node does not start.
 */
public final class WaitForSpaceDisk implements Disk {
    private final Disk disk;
    private final SpaceReserve reserve;
    private final Runnable pause;
    private final AtomicInteger waiting = new AtomicInteger();
    private volatile boolean patient;

    private interface Work<T> {
        T run() throws IOException;
    }

    /**
     * Creates a disk that does not wait yet.
     *
     * @param disk the volume
     * @param reserve released when the volume is full
     * @param pauseNanos the pause before a write is tried again
     */
    public WaitForSpaceDisk(Disk disk, SpaceReserve reserve, long pauseNanos) {
        this.disk = disk;
        this.reserve = reserve;
        this.pause = () -> LockSupport.parkNanos(pauseNanos);
    }

    /** Sets whether writes wait for space, or fail immediately. */
    public void setPatient(boolean waits) {
        patient = waits;
    }

    /** Whether a write is waiting for space. */
    public boolean isWaiting() {
        return waiting.get() > 0;
    }

    private <T> T patiently(Work<T> work) throws IOException {
        try {
            return work.run();
        } catch (IOException full) {
            requireFullDisk(full);
            reserve.release();
        }
        waiting.incrementAndGet();
        try {
            return retry(work);
        } finally {
            waiting.decrementAndGet();
        }
    }

    private <T> T retry(Work<T> work) throws IOException {
        while (true) {
            try {
                return work.run();
            } catch (IOException full) {
                requireFullDisk(full);
                if (!patient) {
                    throw full;
                }
                pause.run();
            }
        }
    }

    private static void requireFullDisk(IOException failure) throws IOException {
        if (!FullDisk.causes(failure)) {
            throw failure;
        }
    }

    @Override
    public File open(String name, Access access) throws IOException {
        return new PatientFile(patiently(() -> disk.open(name, access)));
    }

    @Override
    public SortedSet<String> list() throws IOException {
        return disk.list();
    }

    @Override
    public void rename(String from, String to) throws IOException {
        disk.rename(from, to);
    }

    @Override
    public void delete(String name) throws IOException {
        disk.delete(name);
    }

    @Override
    public void syncDirectory() throws IOException {
        disk.syncDirectory();
    }

    @Override
    public long freeBytes() throws IOException {
        return disk.freeBytes();
    }

    @Override
    public Object identity(String name) throws IOException {
        return disk.identity(name);
    }

    @Override
    public String path(String name) {
        return disk.path(name);
    }

    private final class PatientFile implements File {
        private final File file;

        PatientFile(File file) {
            this.file = file;
        }

        /** Writes everything again after a failure, because a part may have been written. */
        @Override
        public void write(ByteBuffer from, long position) throws IOException {
            int begin = from.position();
            int end = from.limit();
            patiently(() -> {
                file.write(from.limit(end).position(begin), position);
                return from;
            });
        }

        @Override
        public void prefill(ByteBuffer from, long position) throws IOException {
            patiently(() -> {
                file.prefill(from.duplicate(), position);
                return from;
            });
        }

        @Override
        public void read(ByteBuffer into, long position) throws IOException {
            file.read(into, position);
        }

        @Override
        public void force() throws IOException {
            file.force();
        }

        @Override
        public File watched() throws IOException {
            return new PatientFile(file.watched());
        }

        @Override
        public boolean isOverwritten() {
            return file.isOverwritten();
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void truncate(long size) throws IOException {
            file.truncate(size);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
