package dev.paxoskv.node.api.etcd;

import dev.paxoskv.etcd.AlarmMember;
import dev.paxoskv.etcd.AlarmRequest;
import dev.paxoskv.etcd.AlarmType;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.replica.space.SpaceStatus;
import java.util.List;

/** The members without space, as etcd's alarm {@code NOSPACE}. */
final class Alarms {
    private Alarms() {}

    /** Returns the requested alarms: of one member or, for 0, of all members; of one type or, for {@code NONE}, of all types. */
    static List<AlarmMember> listed(SpaceStatus space, AlarmRequest request) {
        if (request.getAlarm() != AlarmType.NONE && request.getAlarm() != AlarmType.NOSPACE) {
            return List.of();
        }
        return space.fullMembers().stream()
                .filter(member -> request.getMemberID() == 0 || request.getMemberID() == member.value())
                .map(Alarms::alarm)
                .toList();
    }

    static AlarmMember alarm(MemberId member) {
        return AlarmMember.newBuilder()
                .setMemberID(member.value())
                .setAlarm(AlarmType.NOSPACE)
                .build();
    }

    /** Returns the alarms as etcd's status lists them among its errors. */
    static List<String> texts(SpaceStatus space) {
        return space.fullMembers().stream()
                .map(member -> "memberID:" + Long.toUnsignedString(member.value()) + " alarm:NOSPACE")
                .toList();
    }
}
