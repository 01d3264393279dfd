package dev.paxoskv.node.statemachine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.statemachine.command.FollowOperation.Phase;
import dev.paxoskv.node.statemachine.command.FollowOperation.Report;
import dev.paxoskv.node.statemachine.command.Survey;
import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import java.util.ArrayList;
import java.util.List;

/** The state of following in bytes, before all tables. A cluster that has never followed stores only the latter. */
final class FollowStateCodec {
    /** The first byte; the tables use other ones. */
    private static final int WITH_FOLLOWING = 21;

    /** Added to the phase if a {@link CutoverState} follows. Without one, the bytes are those of feature level 15. */
    private static final int WITH_CUTOVER = 0x10;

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
        boolean hasCutover = !state.cutover().equals(CutoverState.NONE);
        BinaryWriter out = new BinaryWriter()
                .putByte(WITH_FOLLOWING)
                .putByte(PHASES.indexOf(state.phase()) | (hasCutover ? WITH_CUTOVER : 0))
                .putVarint(state.attempt())
                .putVarint(state.finalRevision())
                .putFixed(state.source())
                .putVarint(state.authRevision())
                .putVarint(report.millis())
                .putVarint(report.sourceRevision())
                .putVarint(report.lagMillis());
        put(out, report.obstacles());
        out.putVarint(report.comparedRevision())
                .putBytes(report.failure().getBytes(UTF_8))
                .putVarint(report.sourceCompacted())
                .putVarint(state.comparedMillis());
        if (hasCutover) {
            put(out, state.cutover());
        }
        return out;
    }

    private static void put(BinaryWriter out, CutoverState state) {
        Survey survey = state.survey();
        out.putBytes(survey.host().getBytes(UTF_8)).putVarint(survey.members().size());
        for (Survey.Member member : survey.members()) {
            out.putFixed(member.id());
            put(out, member.clientUrls());
            put(out, member.ownUrls());
        }
        put(out, survey.clientAddresses());
        out.putByte(state.disarmed() ? 1 : 0)
                .putByte(state.holdsLeases() ? 1 : 0)
                .putVarint(state.mostPuts())
                .putVarint(state.mostPutBytes());
    }

    private static void put(BinaryWriter out, List<String> texts) {
        out.putVarint(texts.size());
        texts.forEach(text -> out.putBytes(text.getBytes(UTF_8)));
    }

    static Decoded decode(byte[] bytes) {
        if (bytes.length == 0 || bytes[0] != WITH_FOLLOWING) {
            return new Decoded(FollowState.NEVER, bytes);
        }
        BinaryReader in = new BinaryReader(bytes, "state of following");
        in.getByte();
        int head = in.getByte();
        int phase = head & ~WITH_CUTOVER;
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
                in.getVarint(),
                head == phase ? CutoverState.NONE : cutover(in));
        byte[] others = in.getBytes();
        in.requireEnd();
        return new Decoded(state, others);
    }

    private static CutoverState cutover(BinaryReader in) {
        String host = new String(in.getBytes(), UTF_8);
        List<Survey.Member> members = new ArrayList<>();
        for (int left = in.getCount(); left > 0; left--) {
            members.add(new Survey.Member(in.getFixed(), texts(in), texts(in)));
        }
        return new CutoverState(
                new Survey(host, members, texts(in)),
                in.getByte() != 0,
                in.getByte() != 0,
                in.getVarint(),
                in.getVarint());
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
