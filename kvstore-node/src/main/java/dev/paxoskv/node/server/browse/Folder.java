package dev.paxoskv.node.server.browse;

import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the keys and folders directly below a prefix. Each costs one step or one seek, however many keys a folder has.
 *
 * @param count the number of all keys with the prefix
 * @param next the start of the next page; null if this is the last one
 */
public record Folder(long revision, long count, List<Child> folders, List<Key> keys, byte @Nullable [] next) {
    private static final int ENOUGH_BYTES = 1 << 20;

    /** A folder, and the number of keys in it and below it. */
    public record Child(byte[] prefix, long count) {}

    /** A key without its value. */
    public record Key(byte[] key, VersionInfo info) {}

    /** Reads at most {@code limit} keys and folders, which is 1 or more, from the key {@code start} on. */
    public static Folder read(ReadView view, Grouping grouping, byte[] start, int limit) {
        try (ReadView.Hold _ = view.hold()) {
            KeyRange all = KeyRange.ofPrefix(grouping.prefix());
            ReadableKeys walk = new ReadableKeys(view, all.intersection(new KeyRange(start, null)));
            List<Child> folders = new ArrayList<>();
            List<Key> keys = new ArrayList<>();
            byte[] last = start;
            int bytes = 0;
            VersionCursor at = walk.next();
            for (; at != null && folders.size() + keys.size() < limit && bytes < ENOUGH_BYTES; at = walk.next()) {
                last = at.key();
                Place place = grouping.folderOf(last);
                bytes += place.bytes().length;
                if (place.prefix()) {
                    folders.add(new Child(place.bytes(), ReadableKeys.count(view, place.range())));
                    walk.skipTo(place.range().to());
                } else {
                    keys.add(new Key(last, at.info()));
                }
            }
            byte[] next = at == null ? null : ReadableKeys.between(last, at.key());
            return new Folder(view.revision(), ReadableKeys.count(view, all), folders, keys, next);
        }
    }
}
