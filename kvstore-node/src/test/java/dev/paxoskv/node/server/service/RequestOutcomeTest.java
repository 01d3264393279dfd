package dev.paxoskv.node.server.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.api.rest.LocalServices;
import dev.paxoskv.node.server.replica.request.Failures;
import dev.paxoskv.node.server.replica.request.RequestException.Kind;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RequestOutcomeTest {

    private static final byte[] KEY = {'a'};

    private final LocalKeyValueService store = new LocalKeyValueService();
    private final Services services = LocalServices.of(store);
    private final RequestContext request = new RequestContext();

    @AfterEach
    void stop() {
        services.close();
        store.watches().close();
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void aLaterRejectionDoesNotTakeBackAnUnknownOutcome(Kind first) {
        for (Kind kind : List.of(first, Kind.NO_LEADER)) {
            store.failWith(kind);
            assertThat(services.keyValues().write(request, Put.of(KEY, KEY))).isCompletedExceptionally();
        }
        assertThat(request.mayHaveTakenEffect()).isEqualTo(first == Kind.UNKNOWN);
        assertThat(request.next().mayHaveTakenEffect()).isFalse();
    }

    @Test
    void aWriteThatChangesNothingHasNoEffect() {
        services.keyValues()
                .write(
                        request,
                        new Txn(List.of(), List.of(DeleteRange.of(KEY), Range.of(KEY)), List.of(Put.of(KEY, KEY))))
                .join();
        assertThat(request.mayHaveTakenEffect()).isFalse();
    }

    @Test
    void aContenderWhoseNodeStopsServingHasTakenAPlace() {
        services.locks().acquire(new RequestContext(), KEY, 0, KEY).join();
        store.holdNextRead().completeExceptionally(Failures.notServing("it is out"));
        assertThatThrownBy(() -> services.locks().acquire(request, KEY, 0, KEY).join())
                .hasMessageContaining("it is out");
        assertThat(request.mayHaveTakenEffect()).isTrue();
    }
}
