package dev.paxoskv.node.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.peer.v1.ConnectReply.Reason;
import dev.paxoskv.peer.v1.Handshake;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AdmissionTest {
    private static final LocalMember SELF = new LocalMember(new ClusterId(7), new MemberId(1), "n1", "a:3000");
    private static final MemberId CALLER = new MemberId(2);
    private static final AddressBook BOOK = AddressBook.of(List.of(new Peer(CALLER, "n2", "b:3000")));

    @Test
    void admitsMemberOfSameCluster() {
        assertThat(Admission.check(hello().build(), SELF, BOOK, false))
                .isEqualTo(new Admission.Admitted(Envelope.OLDEST_VERSION));
    }

    @Test
    void admitsNewerBuildWithCompatibleVersion() {
        assertThat(Admission.check(hello().setVersionMax(99).build(), SELF, BOOK, false))
                .isEqualTo(new Admission.Admitted(Envelope.PROTOCOL_VERSION));
    }

    @Test
    void admitsUnknownMembersUpToLimit() {
        Handshake unknown = hello().setFromMember(5).build();
        assertThat(Admission.check(unknown, SELF, BOOK, true))
                .isEqualTo(new Admission.Admitted(Envelope.OLDEST_VERSION));
        assertThat(Admission.check(unknown, SELF, BOOK, false)).isInstanceOf(Admission.Denied.class);
    }

    @Test
    void deniesOthersAndSaysWhatToDo() {
        denied(hello().setClusterId(8).build(), BOOK, Reason.REASON_OTHER_CLUSTER, "data directory");
        denied(
                hello().setToMember(5).build(),
                BOOK,
                Reason.REASON_OTHER_MEMBER,
                "Check that it runs at its listed address");
        denied(hello().setFromMember(1).build(), BOOK, Reason.REASON_OTHER_MEMBER, "Stop the caller");
        denied(hello().setFromMember(5).build(), BOOK, Reason.REASON_UNKNOWN_MEMBER, "add any other member first");
        denied(
                hello().setVersionMin(Envelope.PROTOCOL_VERSION + 1)
                        .setVersionMax(Envelope.PROTOCOL_VERSION + 2)
                        .build(),
                BOOK,
                Reason.REASON_VERSION,
                "Upgrade");
        denied(hello().setVersionMin(0).setVersionMax(0).build(), BOOK, Reason.REASON_VERSION, "Upgrade");
        denied(hello().setVersionMin(1).setVersionMax(0).build(), BOOK, Reason.REASON_VERSION, "Upgrade");
        denied(hello().setVersionMax(-1).build(), BOOK, Reason.REASON_VERSION, "Upgrade");
    }

    @Test
    void deniesRemovedMemberEvenWithKnownAddress() {
        AddressBook removed = new AddressBook(3, BOOK.peers(), Set.of(CALLER), List.of());
        denied(hello().build(), removed, Reason.REASON_REMOVED_MEMBER, "its data is kept");
        denied(
                hello().build(),
                new AddressBook(3, Map.of(), Set.of(CALLER), List.of()),
                Reason.REASON_REMOVED_MEMBER,
                "was removed from the cluster");
    }

    private static Handshake.Builder hello() {
        return Handshake.newBuilder()
                .setClusterId(7)
                .setFromMember(CALLER.value())
                .setToMember(1)
                .setVersionMin(1)
                .setVersionMax(Envelope.OLDEST_VERSION);
    }

    private static void denied(Handshake hello, AddressBook book, Reason reason, String part) {
        assertThat(Admission.check(hello, SELF, book, false)).isInstanceOfSatisfying(Admission.Denied.class, denied -> {
            assertThat(denied.reason()).isEqualTo(reason);
            assertThat(denied.text()).contains(part);
        });
    }
}
