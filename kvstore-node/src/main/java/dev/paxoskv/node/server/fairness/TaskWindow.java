package dev.paxoskv.node.server.fairness;

/** A window for work whose cost is known only afterwards: as many tasks as fit into a budget at the recent average cost. */
final class TaskWindow implements Window {
    private static final int AVERAGED = 16;

    private final int leastTasks;
    private final long budget;
    private long average = Cost.REQUEST;
    private int tasks;

    /** @param budget 0 for a fixed number of tasks */
    TaskWindow(int leastTasks, long budget) {
        this.leastTasks = leastTasks;
        this.budget = budget;
    }

    @Override
    public boolean hasRoom(long now) {
        return tasks < leastTasks || tasks * average < budget;
    }

    @Override
    public void started(long cost, long now) {
        tasks++;
    }

    @Override
    public void ended(long cost, long extra, long started, long now) {
        assert tasks > 0 : "more tasks have ended than started";
        tasks--;
        if (extra >= 0) {
            average += (cost + extra - average) / AVERAGED;
        }
    }
}
