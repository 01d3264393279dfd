package dev.paxoskv.node.statemachine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.statemachine.command.FollowOperation.Phase;
import dev.paxoskv.node.statemachine.command.FollowOperation.Report;
import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import java.util.ArrayList;
import java.util.List;

/** The state of following in bytes, before all tables. A cluster that has never followed stores only the latter. */
final class FollowStateCodec {
    /** The first byte; the tables use other ones. */
    private static final int WITH_FOLLOWING = 21;

    private static final List<Phase> PHASES = List.of(Phase.LIVE, Phase.FOLLOWING, Phase.SEALED);

    /** The state, and the bytes that follow it. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Decoded(FollowState state, byte[] others) {}

    private FollowStateCodec() {}

    static BinaryWriter encode(FollowState state, BinaryWriter others) {
        return state.equals(FollowState.NEVER) ? others : encode(state).putBytesOf(others);
    }

    static byte[] encode(FollowState state, byte[] others) {
        return state.equals(FollowState.NEVER)
                ? others
                : encode(state).putBytes(others).toBytes();
    }

    static BinaryWriter encode(FollowState state) {
        Report report = state.report();
        BinaryWriter out = new BinaryWriter()
                .putByte(WITH_FOLLOWING)
                .putByte(PHASES.indexOf(state.phase()))
                .putVarint(state.attempt())
                .putVarint(state.finalRevision())
                .putFixed(state.source())
                .putVarint(state.authRevision())
                .putVarint(report.millis())
                .putVarint(report.sourceRevision())
                .putVarint(report.lagMillis())
                .putVarint(report.obstacles().size());
        report.obstacles().forEach(text -> out.putBytes(text.getBytes(UTF_8)));
        return out.putVarint(report.comparedRevision())
                .putBytes(report.failure().getBytes(UTF_8))
                .putVarint(report.sourceCompacted())
                .putVarint(state.comparedMillis());
    }

    static Decoded decode(byte[] bytes) {
        if (bytes.length == 0 || bytes[0] != WITH_FOLLOWING) {
            return new Decoded(FollowState.NEVER, bytes);
        }
        BinaryReader in = new BinaryReader(bytes, "state of following");
        in.getByte();
        int phase = in.getByte();
        if (phase < 0 || phase >= PHASES.size()) {
            throw in.damaged("an unknown phase");
        }
        FollowState state = new FollowState(
                PHASES.get(phase),
                in.getVarint(),
                in.getVarint(),
                in.getFixed(),
                in.getVarint(),
                report(in),
                in.getVarint());
        byte[] others = in.getBytes();
        in.requireEnd();
        return new Decoded(state, others);
    }

    private static Report report(BinaryReader in) {
        return new Report(
                in.getVarint(),
                in.getVarint(),
                in.getVarint(),
                texts(in),
                in.getVarint(),
                new String(in.getBytes(), UTF_8),
                in.getVarint());
    }

    private static List<String> texts(BinaryReader in) {
        List<String> all = new ArrayList<>();
        for (int left = in.getCount(); left > 0; left--) {
            all.add(new String(in.getBytes(), UTF_8));
        }
        return all;
    }
}
