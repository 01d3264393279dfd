package dev.paxoskv.node.snapshot.etcd;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.paxoskv.etcd.AlarmMember;
import dev.paxoskv.etcd.AlarmType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** An alarm that was active when etcd saved a snapshot. */
public record EtcdAlarm(String type, long member) {
    private static final int MOST = 100;

    static List<EtcdAlarm> read(BoltFile file) throws IOException {
        List<EtcdAlarm> alarms = new ArrayList<>();
        BoltCursor all = file.bucket("alarm");
        while (alarms.size() < MOST && all.next()) {
            try {
                AlarmMember alarm = AlarmMember.parseFrom(all.key());
                alarms.add(new EtcdAlarm(alarm.getAlarm().name(), alarm.getMemberID()));
            } catch (InvalidProtocolBufferException _) {
                alarms.add(new EtcdAlarm(AlarmType.UNRECOGNIZED.name(), 0));
            }
        }
        return alarms;
    }

    public boolean isCorruption() {
        return type.equals(AlarmType.CORRUPT.name());
    }
}
