package dev.paxoskv.node.tools.backup;

import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.ClusterCalls;
import dev.paxoskv.client.internal.http.Http;
import dev.paxoskv.client.internal.http.HttpReply;
import dev.paxoskv.client.internal.http.Problem;
import dev.paxoskv.client.internal.http.StoreCalls;
import dev.paxoskv.client.model.Cluster;
import dev.paxoskv.client.model.MemberList;
import dev.paxoskv.node.data.codec.LogPage;
import dev.paxoskv.node.data.codec.MalformedException;
import dev.paxoskv.node.data.snapshot.SnapshotFormat;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.tools.backup.archive.ArchiveException;
import dev.paxoskv.node.tools.backup.archive.ArchiveSource;
import dev.paxoskv.node.tools.rest.ClusterAccess;
import dev.paxoskv.node.tools.rest.OperationFailure;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log and snapshots from any member. It learns the members from the cluster, so it continues when all that it was
 * given have been replaced. {@link #remindMembers} is for a third thread.
 */
public final class RestSource implements ArchiveSource, AutoCloseable {
    private static final int MOST_ANSWER_BYTES = 64 << 20;
    private static final int LONGEST_ERROR = 400;
    private static final int NOTABLE_FAILURES = 10;

    /** A member that hangs must not delay the archive for long. */
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(3);

    /** How long a member that does not answer may have what the others lack. No later point is archived meanwhile. */
    static final Duration PATIENCE = Duration.ofSeconds(30);

    private final ClusterAccess access;
    private final Call snapshot;
    private final LongSupplier nanoTime;
    private final List<URI> given;
    private final Map<URI, Integer> failedReminders = new HashMap<>();
    private final Http reading;
    private final Http reminding;
    private volatile List<URI> members = List.of();
    private volatile long cluster;
    private volatile long wanted;
    private URI current;
    private int snapshots;
    private @Nullable Long lackingSince;

    public RestSource(ClusterAccess access, SnapshotFormat newest, LongSupplier nanoTime) {
        snapshot = StoreCalls.snapshot(newest.number());
        this.nanoTime = nanoTime;
        this.access = access;
        given = access.addresses();
        current = given.getFirst();
        access.askForLogin();
        reading = impatient(access);
        reminding = impatient(access);
    }

    private static Http impatient(ClusterAccess access) {
        Http http = access.http();
        http.setTimeout(Collections.min(List.of(LONGEST_SILENCE, access.timeout())));
        return http;
    }

    private List<URI> endpoints() {
        return Stream.concat(given.stream(), members.stream()).distinct().toList();
    }

    @Override
    public LogPage status() throws IOException {
        LogPage page = firstPage(StoreCalls.LOG_STATUS, _ -> true);
        cluster = page.cluster();
        return page;
    }

    @Override
    public LogPage read(long from) throws IOException {
        wanted = from;
        return firstPage(StoreCalls.readLog(from), page -> !page.isGone());
    }

    /**
     * Returns the first page that is complete. An incomplete one means a gap for good, so it is returned only if all members have
     * answered, or after {@link #PATIENCE}. Begins with the member that served the last page.
     */
    private LogPage firstPage(Call call, Predicate<LogPage> isComplete) throws IOException {
        boolean knowsMembers = !members.isEmpty();
        List<URI> endpoints = new ArrayList<>(endpoints());
        Collections.rotate(endpoints, -Math.max(0, endpoints.indexOf(current)));
        List<String> failures = new ArrayList<>();
        LogPage incomplete = null;
        LogPage foreign = null;
        IOException rejection = null;
        for (URI endpoint : endpoints) {
            try {
                LogPage page = page(endpoint, call);
                if (cluster != 0 && page.cluster() != cluster) {
                    foreign = page;
                } else if (isComplete.test(page)) {
                    current = endpoint;
                    lackingSince = null;
                    return page;
                } else {
                    incomplete = page;
                }
            } catch (IOException e) {
                failures.add(endpoint + ": " + Causes.of(e));
                rejection = RejectedLogins.isRejection(e) ? e : rejection;
            }
        }
        if (incomplete == null && foreign == null) {
            reading.close(); // the next connection reads the TLS files again
            throw new IOException("no endpoint delivered the log: " + String.join("; ", failures), rejection);
        }
        if (!(knowsMembers && failures.isEmpty()) && isPatient()) {
            throw new IOException("the endpoints that answer do not have the next part of the log, but others may: "
                    + (failures.isEmpty() ? "the members are not known yet" : String.join("; ", failures)));
        }
        lackingSince = null;
        if (incomplete != null) {
            return incomplete;
        }
        throw new ArchiveException("the endpoints now belong to cluster "
                + new ClusterId(Objects.requireNonNull(foreign).cluster()) + ", not " + new ClusterId(cluster)
                + ". Start the archiver again to archive that cluster");
    }

    private boolean isPatient() {
        long now = nanoTime.getAsLong();
        if (lackingSince == null) {
            lackingSince = now;
        }
        return now - lackingSince < PATIENCE.toNanos();
    }

    private LogPage page(URI endpoint, Call call) throws IOException {
        try {
            return LogPage.decode(get(reading, endpoint, call).body());
        } catch (MalformedException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private Answer get(Http http, URI endpoint, Call call) throws IOException {
        HttpReply reply = send(http, endpoint, call);
        try (InputStream body = reply.body()) {
            return new Answer(endpoint, reply.status(), reply.headers(), body.readNBytes(MOST_ANSWER_BYTES));
        }
    }

    /** Returns a successful response. A rejected login ends the archiver only at its start. */
    private HttpReply send(Http http, URI endpoint, Call call) throws IOException {
        int status = 0;
        try {
            HttpReply reply = http.send(endpoint, call.method(), call.target(), call.body(), call.headers());
            status = reply.status();
            if (status == HttpURLConnection.HTTP_OK || status == HttpURLConnection.HTTP_NO_CONTENT) {
                return reply;
            }
            try (InputStream body = reply.body()) {
                Answer answer =
                        new Answer(endpoint, reply.status(), reply.headers(), body.readNBytes(MOST_ANSWER_BYTES));
                throw OperationFailure.of(Problem.of(answer).asException(false));
            }
        } catch (OperationFailure rejected) {
            if (cluster == 0 && rejected.kind() != Kind.UNAVAILABLE) {
                throw rejected;
            }
            String reason = String.valueOf(rejected.getMessage());
            throw RejectedLogins.isRejection(status)
                    ? new RejectedLogins.RejectedException(reason, rejected)
                    : new IOException(reason, rejected);
        }
    }

    /** Each call begins with another member, in case one breaks off every snapshot. */
    @Override
    public InputStream snapshot() throws IOException {
        List<URI> endpoints = new ArrayList<>(endpoints());
        Collections.rotate(endpoints, snapshots++);
        List<String> failures = new ArrayList<>();
        Http http = access.http();
        for (URI endpoint : endpoints) {
            try {
                return new FilterInputStream(send(http, endpoint, snapshot).body()) {
                    @Override
                    public void close() {
                        http.close();
                    }
                };
            } catch (IOException e) {
                failures.add(endpoint + ": " + Causes.of(e));
            }
        }
        http.close();
        throw new IOException("no endpoint delivered a snapshot: " + String.join("; ", failures));
    }

    /**
     * Asks all members to keep the log that is not archived yet, so that each can take over, and learns of new members.
     *
     * @param failures hears once of each endpoint that keeps failing. That is no error of the archive while others serve it
     */
    void remindMembers(Consumer<String> failures) {
        if (wanted == 0) {
            return;
        }
        failedReminders.keySet().retainAll(endpoints());
        List<URI> newest = members;
        long newestEpoch = -1;
        for (URI endpoint : endpoints()) {
            try {
                byte[] status =
                        get(reminding, endpoint, StoreCalls.keepLog(wanted)).body();
                MemberList info = get(reminding, endpoint, ClusterCalls.VIEW)
                        .as(Cluster.class)
                        .configuration();
                if (LogPage.decode(status).cluster() == cluster && info.configEpoch() > newestEpoch) {
                    newest = info.members().stream()
                            .filter(member -> !member.httpAddress().isEmpty())
                            .map(member -> access.member(member.httpAddress()))
                            .toList();
                    newestEpoch = info.configEpoch();
                }
                failedReminders.remove(endpoint);
            } catch (IOException | MalformedException | OperationFailure | PaxosKvException e) {
                if (failedReminders.merge(endpoint, 1, Integer::sum) == NOTABLE_FAILURES) {
                    failures.accept("cannot ask " + endpoint + " to keep its log: " + e.getMessage());
                }
            }
        }
        members = newest;
        if (newestEpoch < 0) {
            reminding.close();
        }
    }

    /** Tells all members what fails, for their alarms. For the thread of {@link #remindMembers}. */
    void report(String error) {
        String text = error.length() > LONGEST_ERROR ? error.substring(0, LONGEST_ERROR) + "..." : error;
        for (URI endpoint : endpoints()) {
            try {
                send(reminding, endpoint, StoreCalls.reportArchiver(text))
                        .body()
                        .close();
            } catch (IOException | OperationFailure _) {
                // a member that hears nothing raises an alarm too
            }
        }
    }

    /**
     * Reports why the archiver ends, if the members have heard from it. Otherwise one that a service restarts again and again would
     * look alive. Call it after the other threads have ended.
     */
    public void reportExit(String reason) {
        if (wanted != 0) {
            report("it has exited: " + reason);
        }
    }

    @Override
    public void close() {
        reading.close();
        reminding.close();
    }
}
