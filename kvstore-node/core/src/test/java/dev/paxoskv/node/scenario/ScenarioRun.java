package dev.paxoskv.node.scenario;

import dev.paxoskv.node.simulation.faults.Tamper;
import java.util.function.Consumer;

/** Runs the scenario of a file. Callers of {@code PatchedCore} use it as a {@link Consumer}. */
public final class ScenarioRun implements Consumer<String> {

    /** Creates a runner. */
    public ScenarioRun() {}

    @Override
    public void accept(String file) {
        ScenarioTest.scenario(file, Tamper.Factory.NONE).run();
    }
}
