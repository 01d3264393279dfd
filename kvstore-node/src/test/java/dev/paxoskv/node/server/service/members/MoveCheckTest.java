package dev.paxoskv.node.server.service.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.api.LocalClusterAdmin;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.replica.NodeAdmin.NodeIdentity;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MoveCheckTest {

    private final LocalKeyValueService store = new LocalKeyValueService();
    private final LocalClusterAdmin admin = new LocalClusterAdmin(store);
    private final Membership membership = new Membership(admin, admin);

    @AfterEach
    void stop() {
        store.watches().close();
    }

    private static MemberId id(int number) {
        return number == 1 ? LocalKeyValueService.MEMBER : new MemberId(number);
    }

    private void voters(int count) {
        for (int i = 2; i <= count; i++) {
            String address = "h" + i + ":1";
            admin.change(
                            admin.view().epoch(),
                            new Change.AddLearner(new Member(id(i), "n" + i, Member.Role.LEARNER, address, "", "")))
                    .join();
            admin.change(admin.view().epoch(), new Change.Promote(id(i))).join();
            answers(i, address, address);
        }
    }

    private void answers(int number, String address, String startedWith) {
        admin.running(
                address,
                new NodeIdentity(
                        id(number), "n" + number, startedWith, "", "", Optional.of(LocalKeyValueService.CLUSTER)));
    }

    private ChangeOutcome move(int number, String address, boolean force) {
        return membership
                .update(admin.view().epoch(), new MemberDetails(id(number), "", address, "", ""), force)
                .join();
    }

    private void assertMoves(int number, String address) {
        assertThat(move(number, address, false)).isInstanceOf(ChangeOutcome.Done.class);
    }

    private void assertStays(int number, String address) {
        long epoch = admin.view().epoch();
        assertThatThrownBy(() -> move(number, address, false)).hasMessageContaining("--peer " + address + " --force");
        assertThat(admin.view().epoch()).isEqualTo(epoch);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 4, 5})
    void aMistypedAddressCanBeTakenBack(int size) {
        voters(size);
        assertMoves(size, "typo:1");
        assertMoves(size, "h" + size + ":1");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theNextMemberMovesOnlyWhenThePreviousOneHasArrived(int previous) {
        voters(3);
        assertMoves(previous, "new:1");
        assertStays(3, "new:3");
        answers(previous, "new:1", "new:1");
        assertMoves(3, "new:3");
    }

    @Test
    void whileAMemberIsOutOnlyThatOneMoves() {
        voters(3);
        admin.disconnect(id(3));
        assertStays(2, "new:2");
        assertMoves(3, "new:3");
    }

    @Test
    void theAdvisedCommandQuotesTheAddress() {
        voters(2);
        assertThatThrownBy(() -> move(2, "[::2]:1", false)).hasMessageEndingWith("--peer '[::2]:1' --force");
    }

    @Test
    void oneOfTwoVotersMovesByForce() {
        voters(2);
        assertStays(2, "new:2");
        assertThat(move(2, "new:2", true)).isInstanceOf(ChangeOutcome.Done.class);
    }

    @Test
    void anotherAddressOfTheRunningMemberIsSafeButACopyIsNot() {
        voters(2);
        answers(2, "copy:1", "copy:1");
        answers(3, "stranger:1", "h2:1");
        answers(2, "alias:1", "h2:1");
        assertStays(2, "copy:1");
        assertStays(2, "stranger:1");
        assertMoves(2, "alias:1");
    }

    @Test
    void aCheckDoesNotCountForALaterConfiguration() {
        voters(3);
        long epoch = admin.view().epoch();
        assertThat(membership.update(epoch + 1, new MemberDetails(id(2), "", "new:2", "", ""), false))
                .isCompletedWithValue(ChangeOutcome.Rejected.epochMoved(epoch, epoch + 1));
    }
}
