package dev.paxoskv.node.server.api.etcd;

import dev.paxoskv.etcd.AlarmMember;
import dev.paxoskv.etcd.AlarmRequest;
import dev.paxoskv.etcd.AlarmType;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.NodeStatus;
import java.util.List;
import java.util.stream.Stream;

/**
 * etcd's alarms: {@code NOSPACE} for members without space, and {@code CORRUPT} for members with different data and for the fence.
 */
final class Alarms {
    private Alarms() {}

    /** Returns the requested alarms: of one member or, for 0, of all members; of one type or, for {@code NONE}, of all types. */
    static List<AlarmMember> listed(NodeStatus status, List<MemberId> reported, AlarmRequest request) {
        return all(status, reported)
                .filter(alarm -> request.getAlarm() == AlarmType.NONE || request.getAlarm() == alarm.getAlarm())
                .filter(alarm -> request.getMemberID() == 0 || request.getMemberID() == alarm.getMemberID())
                .toList();
    }

    /** Joins what this node knows with the members that have reported a lack of space. */
    private static Stream<AlarmMember> all(NodeStatus status, List<MemberId> reported) {
        Stream<MemberId> fence = status.fence() == 0 ? Stream.empty() : Stream.of(new MemberId(status.fence()));
        return Stream.concat(
                Stream.concat(status.space().fullMembers().stream(), reported.stream())
                        .distinct()
                        .map(member -> alarm(member, AlarmType.NOSPACE)),
                Stream.concat(status.corruptMembers().stream(), fence).map(member -> alarm(member, AlarmType.CORRUPT)));
    }

    static AlarmMember alarm(MemberId member, AlarmType type) {
        return AlarmMember.newBuilder()
                .setMemberID(member.value())
                .setAlarm(type)
                .build();
    }

    /** Returns the alarms as etcd's status lists them among its errors. */
    static List<String> texts(NodeStatus status, List<MemberId> reported) {
        return all(status, reported)
                .map(alarm -> "memberID:" + Long.toUnsignedString(alarm.getMemberID()) + " alarm:"
                        + alarm.getAlarm().name())
                .toList();
    }
}
