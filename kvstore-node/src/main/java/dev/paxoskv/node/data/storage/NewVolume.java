package dev.paxoskv.node.data.storage;

import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;

/** What a directory may contain and still count as empty. */
public final class NewVolume {
    private static final Set<String> NAMES = Set.of("lost+found", "#snapshot", "#recycle", "@eaDir", "~snapshot");

    /** Such as {@code .journal-1.Ab3dE9}, which rsync writes while it copies a member. */
    private static final Pattern PARTIAL_COPY = Pattern.compile("\\.(journal|.*\\.mv\\b).*");

    private NewVolume() {}

    /** Whether file systems and file servers create an entry like this by themselves, such as {@code .snapshot}. */
    public static boolean mayContain(String name) {
        return NAMES.contains(name)
                || (name.startsWith(".") && !PARTIAL_COPY.matcher(name).matches());
    }

    /** Whether an entry looks like a part of a store, or holds one. An empty store beside it would look like a loss. */
    public static boolean mayBeData(Path entry) {
        return String.valueOf(entry.getFileName()).matches("db|\\.?journal.*|.*\\.mv\\b.*")
                || EtcdDirectory.hasDataOfEtcd(entry)
                || EtcdDirectory.hasOwnData(entry);
    }
}
