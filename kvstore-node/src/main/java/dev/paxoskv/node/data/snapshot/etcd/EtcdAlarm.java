package dev.paxoskv.node.data.snapshot.etcd;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.paxoskv.etcd.AlarmMember;
import dev.paxoskv.etcd.AlarmType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * An alarm that was active when etcd saved a snapshot.
 *
 * @param isOfEtcd whether it names a member or the whole cluster, unlike an alarm that a client has set with an invented id
 */
public record EtcdAlarm(String type, long member, boolean isOfEtcd) {
    private static final int MOST = 100;

    /** The invented id with which an administrator fences etcd for a migration. */
    private static final long FENCE = 1;

    static List<EtcdAlarm> read(BoltFile file) throws IOException {
        List<EtcdAlarm> alarms = new ArrayList<>();
        BoltCursor all = file.bucket("alarm");
        while (alarms.size() < MOST && all.next()) {
            try {
                AlarmMember alarm = AlarmMember.parseFrom(all.key());
                long member = alarm.getMemberID();
                boolean isOfEtcd = member == 0 || file.find("members", Long.toHexString(member)) != null;
                alarms.add(new EtcdAlarm(alarm.getAlarm().name(), member, isOfEtcd));
            } catch (InvalidProtocolBufferException _) {
                alarms.add(new EtcdAlarm(AlarmType.UNRECOGNIZED.name(), 0, true));
            }
        }
        return alarms;
    }

    /** Whether etcd has found different data on its members. */
    public boolean isCorruption() {
        return isOfEtcd && type.equals(AlarmType.CORRUPT.name());
    }

    /** Whether an administrator has stopped all writes for a migration, so that the snapshot has etcd's last revision. */
    public boolean isFence() {
        return member == FENCE && type.equals(AlarmType.CORRUPT.name());
    }
}
