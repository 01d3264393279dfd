package dev.paxoskv.node.server.replica.space;

/** Files beside the data that give way to it, and so count as free space. Thread-safe. */
public interface Expendable {
    /** No such files. */
    Expendable NONE = new Expendable() {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public void yieldTo(long freeBytes) {}
    };

    long bytes();

    /**
     * Deletes what exceeds their share. May wait for the disk.
     *
     * @param freeBytes the space that the data could still take without them; negative if it has taken too much
     */
    void yieldTo(long freeBytes);
}
