package dev.paxoskv.node.platform.memory;

import java.util.function.LongSupplier;

/**
 * Divides the memory among the parts of a node. No other class reads the size of the heap. All sizes are in bytes. Thread-safe.
 *
 * <p>The <em>data</em>, which is the index of all keys and the leases, may use up to half of the heap. The process, the cache,
 * the queues and one response have fixed parts. Checkpoints, arriving requests and events for watchers share the rest, so their
 * limits fall while the data grows. Fixed limits that fit beside a full index would slow down every small store.
 *
 * <p>Outside the heap, the JVM and the buffers of files have fixed parts. Network buffers get what the container has left.
 *
 * <p>The plan limits what a node accepts, and never the result of a command: members with different heaps have the same state.
 */
public final class MemoryPlan {
    private static final long MIB = 1 << 20;

    /** Below this heap, the limits that are usually constant shrink too. */
    private static final long ROOMY_HEAP = 512 * MIB;

    private static final long SMALLEST_HEAP = 128 * MIB;

    /** The JVM outside the heap: its own code, classes, compiled code, the compilers, stacks, and what the C library keeps. */
    private static final long JVM_BYTES = 232 * MIB;

    /** The tables of the collector, as a fraction of the heap. */
    private static final int COLLECTOR_SHARE = 32;

    /** The native executable outside the heap: stacks, and the pages of its file that it writes or uses often. */
    private static final long NATIVE_BYTES = 32 * MIB;

    /** Its collector copies small objects. They are at most this fraction of the heap, because the data is in large arrays. */
    private static final int COPIED_SHARE = 4;

    /** Direct buffers that no budget counts: those of the journal, the store file and the peers, and gaps in Netty's pools. */
    private static final long BUFFER_BYTES = 32 * MIB;

    /** Each client port has two shares for answers and one for requests, and the peer port has one. */
    private static final int NETWORK_SHARES = 7;

    /** Enough for usual bursts. A tighter container gets a warning, because all shares are rarely full at once. */
    private static final int LEAST_NETWORK_SHARE = 32 << 20;

    /** Fits a container of 256 MiB. */
    private static final int LEAST_NATIVE_NETWORK_SHARE = 24 << 20;

    /** The frameworks, the stored replies of sessions, and the cache for the inner pages of the store file. */
    private static final long PROCESS_BYTES = 32 * MIB;

    /** Enough for the largest request and the smallest checkpoint, even if the heap is too small for the plan. */
    private static final long LEAST_SHARED_BYTES = 16 * MIB;

    /** While a checkpoint is written, memory holds the pages, the buffer for them, and new changes. */
    private static final int CHECKPOINT_COPIES = 6;

    /** A conversion to JSON needs up to this multiple of the size of the response. */
    private static final int JSON_COPIES = 10;

    /** An entry of a queue uses about this multiple of its encoded size. */
    private static final int QUEUE_COPIES = 2;

    /** Messages, the journal and checkpoints copy a value, and each holds several however large they are. */
    private static final int VALUE_COPIES = 20;

    /** More than any log entry with the default limits for requests. */
    private static final long LEAST_VALUE_BYTES = 4 * MIB;

    /** As the launcher sets it. */
    private static final long REGION_BYTES = 4 * MIB;

    private static final int QUEUES = 2;
    private static final int CLIENT_PORTS = 2;
    private static final int HEAP_OF_CALL = 32 << 10;
    private static final int HEAP_OF_ELEMENT = 2 << 10;

    /** What a stream uses on the HTTP port. On the gRPC port, it uses half as much. */
    private static final int LASTING_CALL_BYTES = 8 << 10;

    private static final int CONNECTION_BYTES = 8 << 10;

    private static final MemoryPlan OF_PROCESS =
            new MemoryPlan(Runtime.getRuntime().maxMemory(), () -> Container.BYTES, Build.current());

    private final long heap;
    private final LongSupplier container;
    private final Build build;
    private volatile Store store = new Store(0, () -> 0);
    private volatile LongSupplier openLastingCalls = () -> 0;
    private volatile LongSupplier openConnections = () -> 0;
    private volatile LongSupplier usedWatcherBytes = () -> 0;

    private record Store(long cacheBytes, LongSupplier dataBytes) {}

    /** Read on first use, because that loads classes which commands do not need. */
    private static final class Container {
        static final long BYTES = ContainerLimits.memoryOfProcess();
    }

    /**
     * Creates a plan without a cache and without data.
     *
     * @param container the memory limit of the container, or else the memory of the machine
     */
    MemoryPlan(long heap, LongSupplier container, Build build) {
        this.build = build;
        this.heap = heap;
        this.container = container;
    }

    /** The plan for this process. */
    public static MemoryPlan ofProcess() {
        return OF_PROCESS;
    }

    /**
     * Makes the shared limits follow the memory use of a store.
     *
     * @param cacheBytes the size of its cache
     * @param dataBytes the current size of its data; called often, on any thread
     */
    public void follow(long cacheBytes, LongSupplier dataBytes) {
        store = new Store(cacheBytes, dataBytes);
    }

    /** Makes the shared limits follow the number of streams and waiting calls. */
    public void followLastingCalls(LongSupplier open) {
        openLastingCalls = open;
    }

    /** Makes the shared limits follow the number of connections of clients. */
    public void followConnections(LongSupplier open) {
        openConnections = open;
    }

    /** Makes the shared limits follow the size of the watchers. */
    public void followWatchers(LongSupplier bytes) {
        usedWatcherBytes = bytes;
    }

    /** The current limit for the streams and waiting calls of all client ports. */
    public long lastingCalls() {
        long room = LASTING_CALL_BYTES * openLastingCalls.getAsLong() + leftForClients();
        return Math.clamp(room, 0, heap / 4) / LASTING_CALL_BYTES;
    }

    /** The current limit for the connections of all client ports. Some always fit, so that a full node stays reachable. */
    public long connections() {
        long room = CONNECTION_BYTES * openConnections.getAsLong() + leftForClients();
        return Math.max(room, heap / 32) / CONNECTION_BYTES;
    }

    /** The current limit for the size of all watchers. They leave room for new connections and streams. */
    public long watcherBytes() {
        long room = usedWatcherBytes.getAsLong() + plannedForClients() + watcherOverdraft();
        return Math.max(room - heap / 32, heap / 64);
    }

    /**
     * The current size up to which open watchers can stay. They exceed {@link #watcherBytes()} if the data has grown since they began,
     * and a member cannot refuse the data of the log.
     */
    public long keptWatcherBytes() {
        return watcherBytes() + Math.max(heap / 32, watcherOverdraft() / 2);
    }

    /** Watchers really use what they count. So they get less beyond the plan in a small heap, and nothing in the smallest. */
    private long watcherOverdraft() {
        return Math.clamp((heap - SMALLEST_HEAP) / 6, 0, heap / 8);
    }

    /**
     * Connections, streams and watchers take from the shared part, and beyond the plan an eighth of the heap, since the queues
     * and the response are rarely all full.
     */
    private long leftForClients() {
        return plannedForClients() + heap / 8;
    }

    private long plannedForClients() {
        return restBytes() - LEAST_SHARED_BYTES - clientBytes();
    }

    private long clientBytes() {
        return LASTING_CALL_BYTES * openLastingCalls.getAsLong()
                + CONNECTION_BYTES * openConnections.getAsLong()
                + usedWatcherBytes.getAsLong();
    }

    /** The limit for the index of all keys and the leases together: half of the heap, or what a small heap has left. */
    public long dataBytes() {
        return Math.clamp(heap - fixedBytes(defaultCacheBytes()) - LEAST_SHARED_BYTES, heap / 8, heap / 2);
    }

    /** Returns the smallest heap whose {@link #dataBytes()} are at least this many. */
    public static long heapFor(long dataBytes) {
        long heap = Math.ceilDiv(2 * dataBytes, MIB) * MIB;
        while (new MemoryPlan(heap, () -> Long.MAX_VALUE, Build.current()).dataBytes() < dataBytes) {
            heap += MIB;
        }
        return heap;
    }

    /** The current size of the index and the leases. */
    public long usedDataBytes() {
        return store.dataBytes.getAsLong();
    }

    /** The size of the cache unless it is configured, in whole MiB. It shrinks faster than the heap, as the process does not. */
    public long defaultCacheBytes() {
        return Math.clamp((heap / MIB - 64) / 7, 1, 64) * MIB;
    }

    /** Returns a limit that suits a heap of 512 MiB or more, reduced in proportion for a smaller one. */
    public int scaled(int limit) {
        return (int) Math.ceilDiv(limit * Math.min(heap, ROOMY_HEAP), ROOMY_HEAP);
    }

    /** The limit for the encoded size of each queue: commands that wait for a slot, and entries that wait for the applier. */
    public long queueBytes() {
        return Math.min(64 * MIB, heap / 32);
    }

    /** The limit for the response of a read. */
    public long readBytes() {
        return Math.min(512 * MIB, heap / 8);
    }

    /** The largest value or log entry that this process can store and load. */
    public long valueBytes() {
        return Math.max(LEAST_VALUE_BYTES, heap / VALUE_COPIES);
    }

    /** Returns the smallest heap whose {@link #valueBytes()} are at least this many. */
    public static long heapForValue(long bytes) {
        return VALUE_COPIES * bytes;
    }

    /** The limit for the users, roles, quotas and classes. It is beyond the plan, because most stores have few of them. */
    public long metadataBytes() {
        return heap / 8;
    }

    /**
     * The limit for the decoded requests of all ports that are in no queue. It is beyond the plan too, because they usually enter
     * one at once. It equals the most that can arrive at one port.
     */
    public long decodedBytes() {
        return heap / 16 * 3;
    }

    /** The heap for an array of this size. From half of a region on, the JVM's collector gives it whole regions. */
    public static long heapOfArray(long bytes) {
        return bytes < REGION_BYTES / 2 ? bytes : Math.ceilDiv(bytes, REGION_BYTES) * REGION_BYTES;
    }

    /** The limit for the elements of all lists in one request. They fill at most half of the {@link #decodedBytes()}. */
    public int requestElements() {
        return (int) Math.min(Integer.MAX_VALUE, heap / HEAP_OF_ELEMENT);
    }

    /** The limit for one revision of etcd in the process that follows it. */
    public long followedRevisionBytes() {
        return heap / 3;
    }

    /** The limit for a response that is converted to JSON. */
    public int jsonBytes() {
        return (int) Math.min(64 * MIB, heap / 64);
    }

    /** The size at which a page of JSON takes no more items. Each thread for lists holds several copies of one. */
    public int pageBytes() {
        return scaled(4 << 20);
    }

    /** The highest value of {@link #unsavedBytes()}. */
    public long mostUnsavedBytes() {
        return Math.clamp(heap / MIB / 24, 1, 64) * MIB;
    }

    /** The current size of unsaved changes at which a checkpoint starts. */
    public long unsavedBytes() {
        return Math.min(mostUnsavedBytes(), sixteenthOfShared());
    }

    /** The current limit for the requests that are arriving at one client port. */
    public long requestBytes() {
        return Math.min(networkShare(), 4 * sixteenthOfShared());
    }

    /** The current limit for the events that wait for all watching clients. */
    public long eventBytes() {
        return Math.min(heap / 16, 2 * sixteenthOfShared());
    }

    private long sixteenthOfShared() {
        return Math.max(LEAST_SHARED_BYTES, restBytes() - clientBytes()) / 16;
    }

    private long restBytes() {
        return heap - fixedBytes() - store.dataBytes.getAsLong();
    }

    private long fixedBytes() {
        return fixedBytes(store.cacheBytes);
    }

    private long fixedBytes(long cacheBytes) {
        return PROCESS_BYTES + cacheBytes + QUEUES * QUEUE_COPIES * queueBytes() + responseBytes();
    }

    private long responseBytes() {
        return Math.max(readBytes(), (long) JSON_COPIES * jsonBytes());
    }

    /** The heap that is needed now if the data keeps its size and each other part reaches its limit. */
    long plannedBytes() {
        long shared = CHECKPOINT_COPIES * unsavedBytes() + CLIENT_PORTS * requestBytes() + eventBytes();
        return fixedBytes() + store.dataBytes.getAsLong() + shared;
    }

    /** The size of the data up to which all parts fit. Below {@link #dataBytes()} if the heap is too small for the cache. */
    public long safeDataBytes() {
        return Math.clamp(heap - fixedBytes() - LEAST_SHARED_BYTES, 0, dataBytes());
    }

    /** The limit for the concurrent calls or requests of one client port. */
    public int calls() {
        return (int) Math.min(Integer.MAX_VALUE, heap / HEAP_OF_CALL);
    }

    /** The memory limit of the container, or else the memory of the machine. */
    public long containerBytes() {
        return container.getAsLong();
    }

    /** The memory of the process if each part reaches its limit. Above {@link #containerBytes()} if the heap is too large. */
    public long residentBytes() {
        return heap + runtimeBytes() + bufferBytes() + NETWORK_SHARES * networkShare();
    }

    private long runtimeBytes() {
        return build == Build.JVM ? JVM_BYTES + heap / COLLECTOR_SHARE : NATIVE_BYTES + heap / COPIED_SHARE;
    }

    /** The native executable has fewer pools of buffers if its heap is small. */
    private long bufferBytes() {
        return build == Build.JVM ? BUFFER_BYTES : Math.clamp(heap / 8, BUFFER_BYTES / 2, BUFFER_BYTES);
    }

    /** By default, the JVM allows as many bytes for direct buffers as for the heap, whatever the container has. */
    private long networkShare() {
        long direct = Math.min(heap, containerBytes() - heap - runtimeBytes());
        int least = scaled(build == Build.JVM ? LEAST_NETWORK_SHARE : LEAST_NATIVE_NETWORK_SHARE);
        return Math.min(heap / 8, Math.max(least, (direct - bufferBytes()) / NETWORK_SHARES));
    }

    /**
     * The current limit for the answers that the clients of one port have not read. The HTTP port keeps them on the heap, in arrays
     * of up to twice their size.
     */
    public long unreadAnswerBytes() {
        return Math.min(2 * networkShare(), (Math.max(LEAST_SHARED_BYTES, restBytes()) + responseBytes()) / 2);
    }

    /** The limit for the first messages that are arriving at the peer port. */
    public int firstMessageBytes() {
        return (int) Math.min(Integer.MAX_VALUE, networkShare());
    }
}
