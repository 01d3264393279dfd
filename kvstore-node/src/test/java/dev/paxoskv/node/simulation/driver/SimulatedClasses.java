package dev.paxoskv.node.simulation.driver;

import dev.paxoskv.node.server.replica.Replica;
import dev.paxoskv.node.simulation.mutation.Patch;
import dev.paxoskv.node.simulation.mutation.PatchedCore;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.h2.mvstore.MVStore;
import org.jboss.logging.Logger;

/**
 * Loads the classes of the node and of MVStore again, so that they run in a {@link Scheduler}. The production code needs no
 * hooks for the simulation.
 */
public final class SimulatedClasses extends PatchedCore {
    private static final String SIMULATION = "dev.paxoskv.node.simulation.";
    private static final Map<String, byte[]> REDIRECTED = new ConcurrentHashMap<>();

    private final Redirection redirection = new Redirection(SimulatedClasses.class.getClassLoader());

    /**
     * Loads the classes with changes in their source.
     *
     * @param patches the changes; an empty list for the unchanged classes
     */
    public SimulatedClasses(List<Patch> patches) {
        super(patches, List.of("dev.paxoskv.node.", "org.h2."), Replica.class, Logger.class, MVStore.class);
    }

    /** Returns a function that runs a seed of {@link DriverRun} on these classes. */
    public BiFunction<Long, Boolean, Outcome> runs() {
        return runs(DriverRun.class);
    }

    /** Returns a function that runs a seed of this kind of run on these classes. */
    @SuppressWarnings("unchecked") // the class is loaded anew, and its interface is the JDK's
    public BiFunction<Long, Boolean, Outcome> runs(Class<? extends BiFunction<Long, Boolean, Outcome>> kind) {
        return create(kind, BiFunction.class);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return name.equals(Outcome.class.getName()) ? Outcome.class : super.loadClass(name, resolve);
    }

    @Override
    protected byte[] adapted(String name, byte[] bytes) {
        if (name.startsWith(SIMULATION)) {
            return bytes;
        }
        return isPatched(name)
                ? redirection.redirect(bytes)
                : REDIRECTED.computeIfAbsent(name, first -> redirection.redirect(bytes));
    }
}
