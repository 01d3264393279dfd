package dev.paxoskv.node.simulation.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.replica.Replica;
import dev.paxoskv.node.simulation.ServiceSeed;
import dev.paxoskv.node.simulation.mutation.MembershipDefects.Defect;
import java.util.List;
import java.util.function.LongFunction;
import org.jboss.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plants defects in watches, leases and locks, as {@link MutationTest} does in the core. */
class ServiceMutationTest {
    private static final LongFunction<String> INTACT = MutationTest.remembering(new ServiceSeed());

    static List<Defect> defects() {
        return ServiceDefects.all();
    }

    @Test
    void eachDefectFitsTheSource() {
        assertThat(defects())
                .allSatisfy(defect ->
                        assertThat(PatchedCore.patchedTexts(defect.patches())).isNotEmpty());
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("defects")
    void findsDefect(Defect defect) {
        MutationTest.requireFound(defect, INTACT, ServiceSeed.class, Replica.class, Logger.class);
    }
}
