package dev.paxoskv.node.statemachine.store;

/**
 * A view of the state that stays readable until it is closed: {@link StateStore#pin()}. Thread-safe; close it when no thread
 * is reading it. Repeated calls of close have no effect.
 */
public final class PinnedView implements AutoCloseable {
    private final StateView view;
    private final Runnable release;
    private boolean closed;

    /**
     * Creates a pinned view.
     *
     * @param view the view
     * @param release releases the view; called once, on the thread that closes
     */
    public PinnedView(StateView view, Runnable release) {
        this.view = view;
        this.release = release;
    }

    /**
     * The view.
     *
     * @throws IllegalStateException if this is closed
     */
    public synchronized StateView view() {
        if (closed) {
            throw new IllegalStateException("the view is closed");
        }
        return view;
    }

    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        release.run();
    }
}
