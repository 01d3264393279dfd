package dev.paxoskv.node.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.AddRole;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class MetadataLimitTest {
    private final ReadView empty = new LocalKeyValueService().applied();
    private final MetadataLimit twoRoles =
            new MetadataLimit(2 * empty.metadataSize().growthBy(new AddRole("a")));

    private boolean admits(Operation operation, CompletableFuture<Reply> result) {
        Reply rejection = new Reply.Failure(ErrorCode.METADATA_TOO_LARGE, 1);
        return !twoRoles.admit(empty, operation, () -> result, () -> CompletableFuture.completedFuture(rejection))
                .isDone();
    }

    @Test
    void countsWritesUntilTheirResultsAndAlwaysAdmitsRootAndRemovals() {
        CompletableFuture<Reply> first = new CompletableFuture<>();
        CompletableFuture<Reply> never = new CompletableFuture<>();
        assertThat(admits(new AddRole("a"), first)).isTrue();
        assertThat(admits(new AddRole("b"), never)).isTrue();
        assertThat(admits(new AddRole("c"), never)).isFalse();

        assertThat(admits(new Operation.DeleteRole("a"), never)).isTrue();
        assertThat(admits(new Operation.AddUser("root", new byte[0]), never)).isTrue();
        assertThat(admits(new Operation.GrantRole("root", "root"), never)).isTrue();

        first.completeExceptionally(new IllegalStateException("no leader"));
        assertThat(admits(new AddRole("c"), never)).isTrue();
    }
}
