package dev.paxoskv.node.tools.follow;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.CopiedChange;
import dev.paxoskv.etcd.CopiedDelete;
import dev.paxoskv.etcd.CopiedPut;
import dev.paxoskv.etcd.Event;
import dev.paxoskv.etcd.KeyValue;
import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What one revision of etcd has changed.
 *
 * @param changes the last change of each key, in etcd's order
 * @param written the keys with a put, also if a deletion followed it
 */
record Revision(long number, List<Change> changes, NavigableSet<ByteString> written) {
    static final Comparator<ByteString> KEY_ORDER = ByteString.unsignedLexicographicalComparator();

    /** A put, or without one a deletion. */
    record Change(ByteString key, @Nullable KeyValue put) {
        CopiedChange copied() {
            CopiedChange.Builder change = CopiedChange.newBuilder();
            if (put == null) {
                return change.setDelete(CopiedDelete.newBuilder().setKey(key)).build();
            }
            return change.setPut(CopiedPut.newBuilder()
                            .setKey(key)
                            .setValue(put.getValue())
                            .setLease(put.getLease())
                            .setCreateRevision(put.getCreateRevision())
                            .setVersion(put.getVersion()))
                    .build();
        }
    }

    /** Keeps the last change of each key, as the import of a snapshot does. Only a key with a put can have several. */
    static Revision of(long number, List<Change> events) {
        NavigableSet<ByteString> written = new TreeSet<>(KEY_ORDER);
        events.stream().filter(event -> event.put() != null).forEach(event -> written.add(event.key()));
        Set<ByteString> seen = new HashSet<>();
        List<Change> last = new ArrayList<>(events.size());
        for (Change event : events.reversed()) {
            if (!written.contains(event.key()) || seen.add(event.key())) {
                last.add(event);
            }
        }
        return new Revision(number, last.reversed(), written);
    }

    /** Collects the events of one revision, as far as the heap allows. */
    static final class Builder {
        /** An estimate of the memory for a change, without its key and value. */
        private static final int CHANGE_BYTES = 80;

        private final long number;
        private final List<Change> events = new ArrayList<>();
        private long room = MemoryPlan.ofProcess().followedRevisionBytes();

        Builder(long number) {
            this.number = number;
        }

        /** Adds an event, unless it belongs to another revision. */
        boolean add(Event event) {
            KeyValue entry = event.getKv();
            if (entry.getModRevision() != number) {
                return false;
            }
            events.add(new Change(entry.getKey(), event.getType() == Event.EventType.PUT ? entry : null));
            room -= CHANGE_BYTES + entry.getKey().size() + entry.getValue().size();
            if (room < 0) {
                throw new FollowException(
                        Kind.FAILED,
                        "revision " + number + " changes at least " + events.size()
                                + " keys. Repeat the command with a larger heap, for example PAXOSKV_JAVA_OPTS=-Xmx2g");
            }
            return true;
        }

        Revision build() {
            return of(number, events);
        }
    }
}
