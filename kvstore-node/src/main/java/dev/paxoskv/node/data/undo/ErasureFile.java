package dev.paxoskv.node.data.undo;

import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.undo.Erasures;
import java.io.IOException;
import org.jboss.logging.Logger;

/** The erasures that a member knows. They apply at once, even if the disk does not take them. Thread-safe. */
public final class ErasureFile {
    private static final Logger LOG = Logger.getLogger(ErasureFile.class);

    private final SmallFile file;
    private volatile Erasures known = Erasures.NONE;
    private boolean isDurable = true;
    private volatile boolean isLost;

    public ErasureFile(Disk disk, long cluster) {
        file = new SmallFile(disk, "erasures", cluster);
        try {
            known = file.read().map(Erasures::decode).orElse(Erasures.NONE);
        } catch (IOException e) {
            isLost = true;
            LOG.warnf(
                    "cannot read %s, and serves no compacted values until a majority of the members has sent the erasures: %s",
                    disk.path(file.name()), Causes.of(e));
        }
    }

    /** The same object until there is a new erasure. */
    public Erasures known() {
        return known;
    }

    /** Whether the file was unreadable, so that this member may have forgotten erasures. It then leaves the file as it is. */
    public boolean isLost() {
        return isLost;
    }

    /** The erasures of a majority were added, which includes all that were acknowledged. */
    public synchronized void recovered() {
        if (isLost) {
            isLost = false;
            isDurable = false;
            add(Erasures.NONE);
        }
    }

    /** Adds erasures, and returns whether all that are known are durable. It tries again with each call. */
    public synchronized boolean add(Erasures more) {
        if (!known.includes(more)) {
            known = known.and(more);
            isDurable = false;
        }
        if (!isDurable && !isLost) {
            try {
                file.write(known.encode());
                isDurable = true;
            } catch (IOException e) {
                LOG.debugf("cannot store the erasures: %s", Causes.of(e));
            }
        }
        return isDurable && !isLost;
    }
}
