package dev.paxoskv.node.tools.undo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.statemachine.command.RequestSize;
import dev.paxoskv.node.undo.Batches;
import dev.paxoskv.node.undo.PlanSize;
import dev.paxoskv.node.undo.Step;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import org.apache.commons.io.input.BoundedInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a revert with their values, and how far it got. So a revert needs neither memory for its keys, nor the
 * history of the store, which may be compacted meanwhile. Used by one thread.
 *
 * <p>The file has the {@link Progress} with a checksum, which is overwritten in place. Then follow a magic number, the
 * cluster, the steps, an end mark that says whether the plan is complete, and the checksum of these. An ordered plan has another magic number, its {@link Anchor}
 * after the cluster, and the stage of each step. The revisions that {@code apply} has made are appended.
 */
public final class PlanFile implements Closeable {
    private static final long MAGIC = 0x504b56504c414e31L; // PKVPLAN1
    private static final long ORDERED_MAGIC = 0x504b56504c414e32L; // PKVPLAN2
    private static final int PROGRESS_BYTES = 3 * Long.BYTES;
    private static final int BUFFER_BYTES = 1 << 16;
    /** In the place of the length of a key. */
    private static final int END = -1;

    private static final int END_OF_INCOMPLETE = -2;
    private static final int NO_STAGE = -1;
    /** More than a key or value has. A damaged length must not exhaust the memory. */
    private static final int MAX_BYTES = RequestSize.MOST.bytes();

    /**
     * How far a revert got.
     *
     * @param done the number of finished steps, in the order of execution
     * @param left how many of those left their key alone
     */
    public record Progress(long done, long left) {}

    /**
     * The key on whose state all writes of an ordered plan depend. The store that executes the plan checks it.
     *
     * @param value its old value
     * @param revision the point of the plan
     * @param stage the one that writes this key; null if it was written before the plan
     */
    public record Anchor(
            byte[] key,
            byte[] value,
            long revision,
            @Nullable Integer stage) {
        /** Whether the key exists when a stage begins. */
        public boolean precedes(int other) {
            return stage == null || stage < other;
        }

        /** Whether the key is still missing when a stage ends. */
        public boolean follows(int other) {
            return stage != null && stage > other;
        }
    }

    private final FileChannel file;
    private String cluster = "";
    private @Nullable Anchor anchor;
    private long stepsBeforeAnchor;
    private boolean isComplete;
    private long endOfPlan;
    private PlanSize size = PlanSize.EMPTY;
    private Progress progress = new Progress(0, 0);

    private PlanFile(FileChannel file) {
        this.file = file;
    }

    /** Writes a plan into an existing, empty file. The plan is valid only after {@link #finish}. */
    public static final class Writer implements Closeable {
        private final FileChannel file;
        private final CRC32C checksum = new CRC32C();
        private final DataOutputStream out;

        /** @param cluster the id of the cluster whose revisions the steps name */
        public Writer(Path path, String cluster) throws IOException {
            this(path, cluster, MAGIC);
        }

        /** Begins an ordered plan: its steps are executed as they are added, whether or not they free space. */
        public Writer(Path path, String cluster, Anchor anchor) throws IOException {
            this(path, cluster, ORDERED_MAGIC);
            write(anchor.key());
            write(anchor.value());
            out.writeLong(anchor.revision());
            out.writeInt(Objects.requireNonNullElse(anchor.stage(), NO_STAGE));
        }

        private Writer(Path path, String cluster, long magic) throws IOException {
            file = FileChannel.open(path, StandardOpenOption.WRITE).position(PROGRESS_BYTES);
            out = new DataOutputStream(new CheckedOutputStream(
                    new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_BYTES), checksum));
            out.writeLong(magic);
            out.writeUTF(cluster);
        }

        /** Adds steps to an ordered plan. They share a transaction if they fit one. Different stages never do. */
        public void add(int stage, List<Step> group) throws IOException {
            for (int i = 0; i < group.size(); i++) {
                add(group.get(i));
                out.writeInt(stage);
                out.writeBoolean(i == 0 && group.size() > 1);
            }
        }

        /** Adds a step to a plan that is not ordered. */
        public void add(Step step) throws IOException {
            write(step.key());
            write(step.value());
            out.writeLong(step.seenRevision());
            out.writeBoolean(step.grows());
        }

        private void write(byte @Nullable [] bytes) throws IOException {
            out.writeInt(bytes == null ? -1 : bytes.length);
            if (bytes != null) {
                out.write(bytes);
            }
        }

        /**
         * Ends the plan, and makes it durable.
         *
         * @param isComplete whether its steps undo all that the user has asked for
         */
        public void finish(boolean isComplete) throws IOException {
            out.writeInt(isComplete ? END : END_OF_INCOMPLETE);
            out.writeLong(checksum.getValue());
            out.flush();
            writeProgress(file, new Progress(0, 0));
            file.force(true);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    /** Opens and locks a plan, and checks all of it. */
    public static PlanFile open(Path path) throws IOException {
        PlanFile plan = new PlanFile(FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE));
        try {
            plan.lock();
            plan.check();
            return plan;
        } catch (IOException e) {
            plan.close();
            throw e instanceof EOFException ? damaged() : e;
        }
    }

    private void lock() throws IOException {
        try {
            if (file.tryLock() != null) {
                return;
            }
        } catch (OverlappingFileLockException _) {
            // reported below
        }
        throw new IOException("another revert uses this plan");
    }

    private void check() throws IOException {
        DataInputStream in = new DataInputStream(Channels.newInputStream(file));
        progress = new Progress(in.readLong(), in.readLong());
        if (in.readLong() != encoded(progress).getLong(2 * Long.BYTES)) {
            throw damaged();
        }
        Reader reader = new Reader();
        for (Step step = reader.next(); step != null; step = reader.next()) {
            size = size.plus(step);
            stepsBeforeAnchor += anchor != null && anchor.follows(reader.stage) ? 1 : 0;
        }
        endOfPlan = PROGRESS_BYTES + reader.counted.getCount();
    }

    /** Reads the steps from the first one. Only the newest reader of a file works. */
    private final class Reader {
        private final CRC32C checksum = new CRC32C();
        private final BoundedInputStream counted;
        private final DataInputStream in;

        /** Of the last step. */
        private int stage;

        private boolean beginsGroup;

        private Reader() throws IOException {
            counted = BoundedInputStream.builder()
                    .setInputStream(new BufferedInputStream(
                            Channels.newInputStream(file.position(PROGRESS_BYTES)), BUFFER_BYTES))
                    .get();
            in = new DataInputStream(new CheckedInputStream(counted, checksum));
            long magic = in.readLong();
            if (magic != MAGIC && magic != ORDERED_MAGIC) {
                throw damaged();
            }
            cluster = in.readUTF();
            if (magic == ORDERED_MAGIC) {
                anchor = new Anchor(required(), required(), in.readLong(), stageOfAnchor());
            }
        }

        private @Nullable Integer stageOfAnchor() throws IOException {
            int stored = in.readInt();
            return stored == NO_STAGE ? null : stored;
        }

        /** Returns null after the last step. */
        @Nullable Step next() throws IOException {
            int length = in.readInt();
            byte[] key = bytes(length);
            if (key != null) {
                Step step = new Step(key, bytes(), in.readLong(), in.readBoolean());
                if (anchor != null) {
                    stage = in.readInt();
                    beginsGroup = in.readBoolean();
                }
                return step;
            }
            isComplete = length == END;
            long expected = checksum.getValue();
            if (in.readLong() != expected) {
                throw damaged();
            }
            return null;
        }

        private byte[] required() throws IOException {
            byte[] bytes = bytes();
            if (bytes == null) {
                throw damaged();
            }
            return bytes;
        }

        private byte @Nullable [] bytes() throws IOException {
            return bytes(in.readInt());
        }

        private byte @Nullable [] bytes(int length) throws IOException {
            if (length > MAX_BYTES) {
                throw damaged();
            }
            if (length < 0) {
                return null;
            }
            byte[] bytes = new byte[length];
            in.readFully(bytes);
            return bytes;
        }
    }

    /** Reports all steps. */
    void forEach(Consumer<Step> receiver) throws IOException {
        Reader reader = new Reader();
        for (Step step = reader.next(); step != null; step = reader.next()) {
            receiver.accept(step);
        }
    }

    /** Returns the revisions that are recorded as made by this plan. */
    public NavigableSet<Long> revisions() throws IOException {
        NavigableSet<Long> revisions = new TreeSet<>();
        DataInputStream in =
                new DataInputStream(new BufferedInputStream(Channels.newInputStream(file.position(endOfPlan))));
        for (long left = (file.size() - endOfPlan) / Long.BYTES; left > 0; left--) {
            revisions.add(in.readLong());
        }
        revisions.remove(0L); // what a power loss can leave of an append
        return revisions;
    }

    void addRevision(long revision) {
        try {
            long end = file.size() - (file.size() - endOfPlan) % Long.BYTES;
            write(file, ByteBuffer.allocate(Long.BYTES).putLong(0, revision), end);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the longest text with which all keys start. */
    public String commonPrefix() throws IOException {
        Reader reader = new Reader();
        Step step = reader.next();
        byte[] common = step == null ? new byte[0] : step.key();
        for (; step != null; step = reader.next()) {
            int length = Arrays.mismatch(common, step.key());
            common = length < 0 ? common : Arrays.copyOf(common, length);
        }
        return new String(common, UTF_8).split("[\\x00\\ufffd]", 2)[0];
    }

    /** Executes the steps that are not recorded as done. {@link #progress()} includes what the listener is told. */
    public void execute(Batches.Store store, Batches.Listener listener) throws IOException {
        if (anchor == null) {
            executeBySpace(new Batches(store, recording(listener)));
        } else {
            PlanSize condition = new PlanSize(1, anchor.key().length);
            executeInOrder(new Batches(store, recording(listener), condition), store);
        }
    }

    private Batches.Listener recording(Batches.Listener listener) {
        return new Batches.Listener() {
            @Override
            public void reverted(int keys) {
                advance(keys, 0);
                listener.reverted(keys);
            }

            @Override
            public void left(byte[] key, Batches.Reason reason) {
                advance(1, 1);
                listener.left(key, reason);
            }

            @Override
            public void divides() {
                if (anchor == null && size.isOneTransaction()) {
                    listener.divides();
                }
            }
        };
    }

    private void executeInOrder(Batches batches, Batches.Store store) throws IOException {
        long toSkip = progress.done();
        int stage = NO_STAGE;
        Reader reader = new Reader();
        for (Step step = reader.next(); step != null; step = reader.next()) {
            if (toSkip-- > 0) {
                continue;
            }
            if (reader.stage != stage || reader.beginsGroup) {
                batches.flush();
            }
            if (reader.stage != stage) {
                stage = reader.stage;
                store.begin(stage);
            }
            batches.add(step);
        }
        batches.flush();
    }

    private void executeBySpace(Batches batches) throws IOException {
        long toSkip = progress.done();
        for (boolean growing : new boolean[] {false, true}) {
            Reader reader = new Reader();
            for (Step step = reader.next(); step != null; step = reader.next()) {
                if (step.grows() == growing && toSkip-- <= 0) {
                    batches.add(step);
                }
            }
            if (growing || !size.isOneTransaction()) {
                batches.flush();
            }
        }
    }

    /** The id of the cluster for which the plan was made. */
    public String cluster() {
        return cluster;
    }

    /** Null unless the plan is ordered. */
    public @Nullable Anchor anchor() {
        return anchor;
    }

    /** Goes back to the first step, unless the anchor is recorded as written. Repeated steps do no harm. */
    public void rewindBeforeAnchor() {
        if (progress.done() <= stepsBeforeAnchor) {
            progress = new Progress(0, 0);
        }
    }

    /** Whether the steps undo all that the user has asked for. */
    public boolean isComplete() {
        return isComplete;
    }

    public long steps() {
        return size.steps();
    }

    public Progress progress() {
        return progress;
    }

    /** Records the progress without a sync: if it is lost, the conditions of the repeated steps fail. */
    private void advance(int done, int left) {
        progress = new Progress(progress.done() + done, progress.left() + left);
        try {
            writeProgress(file, progress);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void writeProgress(FileChannel file, Progress progress) throws IOException {
        write(file, encoded(progress), 0);
    }

    private static void write(FileChannel file, ByteBuffer bytes, long position) throws IOException {
        while (bytes.hasRemaining()) {
            file.write(bytes, position + bytes.position());
        }
    }

    private static ByteBuffer encoded(Progress progress) {
        ByteBuffer bytes =
                ByteBuffer.allocate(PROGRESS_BYTES).putLong(progress.done()).putLong(progress.left());
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.array(), 0, bytes.position());
        return bytes.putLong(checksum.getValue()).flip();
    }

    private static IOException damaged() {
        return new IOException("the file is not a complete plan of a revert, or it is damaged");
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
