package dev.paxoskv.node.server.service.audit;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.platform.input.Visible;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Writes a JSON line for each login, rejected request and administrative change. It never contains values or passwords.
 *
 * <p>Any thread may call; no call blocks. Clients without rights can cause entries, so the number of entries for rejected requests
 * is limited. Otherwise they could replace all others in the rotated files.
 */
public final class AuditLog implements AutoCloseable {
    private static final long MAX_REJECTED_PER_PERIOD = 100;
    private static final long PERIOD_SECONDS = 10;

    /** The longest text of a field. Requests contain keys, which may be long. */
    private static final int MAX_TEXT = 1000;

    private final Consumer<String> lines;
    private final Runnable close;
    private final InstantSource clock;
    private final boolean on;
    private final AtomicLong skipped = new AtomicLong();
    private long periodEnd;
    private long rejectedInPeriod;

    private AuditLog(Consumer<String> lines, Runnable close, InstantSource clock, boolean on) {
        this.lines = lines;
        this.close = close;
        this.clock = clock;
        this.on = on;
    }

    /** An audit log that records nothing. */
    public static AuditLog off() {
        return new AuditLog(_ -> {}, () -> {}, InstantSource.system(), false);
    }

    /**
     * Appends to a file.
     *
     * @throws IOException if the file cannot be written
     */
    public static AuditLog to(Path file) throws IOException {
        AuditFile opened = new AuditFile(file);
        return new AuditLog(opened::add, opened::close, InstantSource.system(), true);
    }

    /** Gives each line to a consumer, which must not block. */
    public static AuditLog to(Consumer<String> lines, InstantSource clock) {
        return new AuditLog(lines, () -> {}, clock, true);
    }

    /** Whether entries are recorded. */
    public boolean isOn() {
        return on;
    }

    record Line(
            String event,
            String api,
            String client,
            String user,
            String request,
            String change,
            String access,
            String target,
            String status) {}

    void write(Line entry) {
        Instant now = clock.instant();
        boolean rejected = entry.event().equals(AuditedRequest.REJECTED);
        if (rejected && !mayWriteRejected(now.getEpochSecond())) {
            skipped.incrementAndGet();
            return;
        }
        ObjectNode line = JsonNodeFactory.instance
                .objectNode()
                .put("time", now.truncatedTo(ChronoUnit.MILLIS).toString())
                .put("event", entry.event())
                .put("api", entry.api());
        put(line, "client", entry.client());
        put(line, "user", entry.user());
        put(line, "request", entry.request());
        put(line, "change", entry.change());
        put(line, "access", entry.access());
        put(line, "target", entry.target());
        line.put("status", entry.status());
        long others = rejected ? skipped.getAndSet(0) : 0;
        if (others > 0) {
            line.put("skipped", others);
        }
        lines.accept(Visible.lines(line.toString())); // JSON leaves characters that control a terminal
    }

    private static void put(ObjectNode line, String name, String text) {
        if (!text.isEmpty()) {
            line.put(name, text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) + "..." : text);
        }
    }

    private synchronized boolean mayWriteRejected(long second) {
        if (second >= periodEnd) {
            periodEnd = second + PERIOD_SECONDS;
            rejectedInPeriod = 0;
        }
        rejectedInPeriod++;
        return rejectedInPeriod <= MAX_REJECTED_PER_PERIOD;
    }

    /** Writes the entries that are waiting. */
    @Override
    public void close() {
        close.run();
    }
}
