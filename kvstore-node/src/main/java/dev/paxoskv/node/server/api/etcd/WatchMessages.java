package dev.paxoskv.node.server.api.etcd;

import com.google.protobuf.UnsafeByteOperations;
import dev.paxoskv.etcd.Event;
import dev.paxoskv.etcd.WatchCreateRequest;
import dev.paxoskv.node.server.watch.KeyChange;
import dev.paxoskv.node.server.watch.WatchRequest;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.KeyValue;
import java.util.List;

/** Converts watch requests and events between etcd's messages and the node's own. */
final class WatchMessages {

    private static final byte[] FIRST_KEY = {0};

    private WatchMessages() {}

    /**
     * Converts the request for a watcher.
     *
     * @param present the revision of the store; without a start revision, the watcher starts with the next one
     */
    static WatchRequest request(WatchCreateRequest create, long present) {
        byte[] key = create.getKey().isEmpty() ? FIRST_KEY : create.getKey().toByteArray();
        long start = create.getStartRevision() == 0 ? present + 1 : create.getStartRevision();
        List<Integer> filters = create.getFiltersValueList();
        return new WatchRequest(
                        key,
                        null,
                        start,
                        !filters.contains(WatchCreateRequest.FilterType.NOPUT_VALUE),
                        !filters.contains(WatchCreateRequest.FilterType.NODELETE_VALUE),
                        create.getPrevKv(),
                        create.getFragment())
                .withRangeEnd(create.getRangeEnd().toByteArray());
    }

    /** Why a client may not watch, as etcd says it: in the words that its client library has for errors. */
    static String reason(ErrorCode rejection) {
        String code = switch (rejection.status()) {
            case PERMISSION_DENIED -> "PermissionDenied";
            case UNAUTHENTICATED -> "Unauthenticated";
            default -> "InvalidArgument";
        };
        return "rpc error: code = " + code + " desc = " + rejection.message();
    }

    /** Returns the event, which is created once for all watchers. */
    static Event event(KeyChange change, boolean withPrevious) {
        return change.message(withPrevious, Event.class, each -> make(each, withPrevious));
    }

    private static Event make(KeyChange change, boolean withPrevious) {
        Event.Builder event = Event.newBuilder();
        var version = change.version();
        if (version.isTombstone()) {
            event.setType(Event.EventType.DELETE)
                    .getKvBuilder()
                    .setKey(UnsafeByteOperations.unsafeWrap(change.key()))
                    .setModRevision(version.modRevision());
        } else {
            event.setKv(EtcdReplies.keyValue(KeyValue.of(change.key(), version)));
        }
        var previous = change.previous();
        if (withPrevious && previous != null) {
            event.setPrevKv(EtcdReplies.keyValue(previous));
        }
        return event.build();
    }
}
