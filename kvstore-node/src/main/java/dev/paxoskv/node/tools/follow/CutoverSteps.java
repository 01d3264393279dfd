package dev.paxoskv.node.tools.follow;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The work of a cut-over in the real stores. Used by one thread. */
public final class CutoverSteps implements Cutover.Steps, AutoCloseable {
    private static final int ROUNDS_TO_CATCH_UP = 5;

    private final Obstacles obstacles;
    private final RevisionCopy revisions;
    private final LeaseCopy leases;
    private final Observer observer;
    private final Consumer<Stage> clientSwitch;
    private final Duration maxPause;
    private final Duration timeout;
    private final Consumer<String> progress;
    private boolean prepared;

    public CutoverSteps(
            Obstacles obstacles,
            Observer observer,
            Consumer<Stage> clientSwitch,
            Duration maxPause,
            Duration timeout,
            Path workDirectory,
            Consumer<String> progress) {
        this.obstacles = obstacles;
        this.observer = observer;
        this.clientSwitch = clientSwitch;
        this.maxPause = maxPause;
        this.timeout = timeout;
        this.progress = progress;
        revisions = new RevisionCopy(obstacles.source(), obstacles.target(), timeout, workDirectory, progress);
        leases = new LeaseCopy(obstacles.source(), obstacles.target());
    }

    /** Also opens the watch and reads all TTLs, so that little remains to be done behind the fence. */
    @Override
    public void check(Stage following) {
        var _ = obstacles.target().usableStatus();
        obstacles.source().requireRoot();
        revisions.catchUpUsers(following);
        refuse(obstacles.all());
        revisions.catchUp(following);

        progress.accept("comparing all keys, while etcd still accepts writes");
        new Comparisons(obstacles.source(), obstacles.target(), progress).next(KeyComparison.Pace.NONE);
        leases.poll(following);
        revisions.catchUpUsers(following);
        refuse(obstacles.all()); // minutes may have passed
        obstacles.risks().forEach(warning -> progress.accept("warning: " + warning));
        refuse(observer.rehearse(clientSwitch instanceof ExternalSwitch));
        if (clientSwitch instanceof SwitchScript script && script.isShipped()) {
            refuse(observer.problemsOfBalancer());
            script.rehearse(observer.runningMembers());
        }
        for (int round = 1; !prepared; round++) {
            long start = System.nanoTime();
            leases.poll(following);
            revisions.catchUp(following);
            Duration lag = Duration.ofNanos(System.nanoTime() - start);
            // a round predicts the pause, so a longer --max-pause allows a longer one
            prepared = lag.compareTo(Obstacles.LONGEST_LAG) <= 0 || lag.compareTo(maxPause.dividedBy(3)) <= 0;
            if (!prepared && round == ROUNDS_TO_CATCH_UP) {
                refuse(List.of("the copy stays " + lag.toMillis()
                        + " ms behind etcd. Wait for less load, or raise --max-pause"));
            }
        }
        observer.signal().delayExit();
    }

    /** A repeated command has not prepared itself, and etcd probably rejects writes already, so it gets more time. */
    @Override
    public Stage inTime(Supplier<Stage> work) {
        Duration limit = prepared ? maxPause : maxPause.plus(timeout);
        return observer.signal()
                .interruptibly(() -> TimeLimit.within(
                        limit, "the copy was not complete within " + limit.toMillis() + " ms (--max-pause)", work));
    }

    @Override
    public long copyRest(Stage sealed) {
        long last = revisions.catchUp(sealed);
        leases.finish(sealed);
        return last;
    }

    @Override
    public void recheck() {
        refuse(obstacles.inEtcd());
    }

    @Override
    public void switchClients(Stage copied) {
        revisions.disconnect(); // the watch would count as a client
        observer.signal().delayExit();
        clientSwitch.accept(copied);
    }

    private static void refuse(List<String> found) {
        FollowException.refuse("cannot cut over", found);
    }

    @Override
    public void close() {
        revisions.close();
    }
}
