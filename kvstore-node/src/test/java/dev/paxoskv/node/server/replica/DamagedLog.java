package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.data.storage.LogReader;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.LogRecord;
import java.util.List;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentSkipListSet;

/** A storage whose log has damaged entries until they are written again. */
final class DamagedLog extends StorageAround {
    private final NavigableSet<Long> damagedSlots = new ConcurrentSkipListSet<>();
    private final NavigableSet<Long> found = new ConcurrentSkipListSet<>();

    DamagedLog(NodeStorage delegate) {
        super(delegate);
    }

    /** Damages the entries of these slots. */
    void damage(Long... slots) {
        damagedSlots.addAll(List.of(slots));
    }

    /** Whether each damaged entry was read. */
    boolean isFound() {
        return found.containsAll(damagedSlots);
    }

    boolean isRepaired() {
        return damagedSlots.isEmpty();
    }

    @Override
    public void append(List<LogRecord> batch) {
        super.append(batch);
        for (LogRecord written : batch) {
            if (written instanceof LogRecord.Learned(AcceptedEntry entry)) {
                damagedSlots.remove(entry.slot());
                found.remove(entry.slot());
            }
        }
    }

    @Override
    public LogReader log() {
        LogReader log = super.log();
        return new LogReader() {
            @Override
            public long firstSlot() {
                return log.firstSlot();
            }

            @Override
            public long lastSlot() {
                return log.lastSlot();
            }

            @Override
            public List<AcceptedEntry> read(long fromSlot, int maxBytes, long upToSlot) {
                Long damaged = damagedSlots.ceiling(fromSlot);
                if (damaged == null || damaged > upToSlot) {
                    return log.read(fromSlot, maxBytes, upToSlot);
                }
                found.add(damaged);
                return log.read(fromSlot, maxBytes, damaged - 1);
            }

            @Override
            public OptionalLong damaged() {
                return found.stream().mapToLong(Long::longValue).findFirst();
            }

            @Override
            public boolean isDamaged(long slot) {
                return found.contains(slot);
            }
        };
    }
}
