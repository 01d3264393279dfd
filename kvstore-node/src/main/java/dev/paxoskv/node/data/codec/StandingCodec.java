package dev.paxoskv.node.data.codec;

import dev.paxoskv.node.paxos.formation.JournalHistory;
import dev.paxoskv.node.paxos.formation.JournalMark;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Comparison;
import dev.paxoskv.node.paxos.standing.ContentComparison;
import dev.paxoskv.node.paxos.standing.ContentRounds;
import dev.paxoskv.node.paxos.standing.Digest;
import dev.paxoskv.node.paxos.standing.OtherClusters;
import dev.paxoskv.node.paxos.standing.Standing;
import dev.paxoskv.peer.v1.ContentHash;
import dev.paxoskv.peer.v1.ContentRound;
import dev.paxoskv.peer.v1.Mark;
import dev.paxoskv.peer.v1.PeerMessage.StateDigest;
import dev.paxoskv.peer.v1.SavedHistory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Converts the evidence of a {@link Standing} to and from protobuf. Stateless and thread-safe. */
public final class StandingCodec {
    private StandingCodec() {}

    /** Returns the content of the history file of a member. */
    public static byte[] encode(MemberId member, Standing.State state) {
        SavedHistory.Builder out = SavedHistory.newBuilder()
                .setMember(member.value())
                .putAllWriters(state.journal().writers())
                .setRolledBack(state.journal().rolledBack())
                .setCompleteAfter(state.comparison().completeAfter())
                .setServed(state.others().served())
                .setRetired(state.retired())
                .setDisplacement(state.displacement());
        state.journal().marks().forEach(mark -> out.addMarks(encode(mark)));
        state.comparison().digests().forEach(digest -> out.addDigests(encode(digest)));
        state.comparison().differences().forEach((other, slot) -> out.putDifferences(other.value(), slot));
        for (OtherClusters.Rival rival : state.others().rivals()) {
            out.addRivalsBuilder()
                    .setCluster(rival.cluster().value())
                    .addAllAddresses(rival.addresses())
                    .setText(rival.text())
                    .setUntilQuorum(rival.isProvisional())
                    .setMetWhileServing(rival.metWhileServing());
        }
        OtherClusters.Predecessor predecessor = state.others().predecessor();
        if (predecessor != null) {
            out.setReplacedCluster(predecessor.cluster().value())
                    .addAllReplacedAddresses(predecessor.addresses())
                    .setReplacedByReadmission(predecessor.byReadmission());
        }
        state.others().ignored().forEach(cluster -> out.addIgnoredClusters(cluster.value()));
        state.content().disputes().forEach(other -> out.addContentDisputes(other.value()));
        ContentComparison.Hash outvotedBy = state.content().outvotedBy();
        if (outvotedBy != null) {
            out.setOutvotedBy(encode(outvotedBy));
        }
        return out.build().toByteArray();
    }

    public static ContentHash encode(ContentComparison.Hash hash) {
        return ContentHash.newBuilder()
                .setRevision(hash.revision())
                .setValue(hash.value())
                .build();
    }

    public static ContentRound encode(ContentRounds.Progress progress) {
        return ContentRound.newBuilder()
                .setNumber(progress.round().number())
                .setRevision(progress.round().revision())
                .setFinished(progress.isFinished())
                .build();
    }

    public static Mark encode(JournalMark mark) {
        return Mark.newBuilder()
                .setMember(mark.member().value())
                .setPosition(mark.position())
                .setWriter(mark.writer())
                .build();
    }

    public static StateDigest encode(Digest digest) {
        return StateDigest.newBuilder()
                .setSlot(digest.slot())
                .setHash(digest.hash())
                .setTurn(digest.isTurn())
                .build();
    }

    static long encode(@Nullable ClusterId cluster) {
        return cluster == null ? 0 : cluster.value();
    }

    /** Parses a history file. That of another member counts as empty, because a restore gives a directory to a new one. */
    public static Standing.State decode(MemberId member, byte[] bytes) throws IOException {
        SavedHistory in = SavedHistory.parseFrom(bytes);
        if (in.getMember() != member.value()) {
            return Standing.State.empty();
        }
        List<JournalMark> marks =
                in.getMarksList().stream().map(StandingCodec::decode).toList();
        SortedMap<MemberId, Long> differences = new TreeMap<>();
        in.getDifferencesMap().forEach((other, slot) -> differences.put(new MemberId(other), slot));
        List<OtherClusters.Rival> rivals = in.getRivalsList().stream()
                .map(each -> new OtherClusters.Rival(
                        new ClusterId(each.getCluster()),
                        List.copyOf(each.getAddressesList()),
                        each.getText(),
                        each.getUntilQuorum(),
                        each.getMetWhileServing()))
                .toList();
        List<ClusterId> ignored =
                in.getIgnoredClustersList().stream().map(ClusterId::new).toList();
        OtherClusters.Predecessor predecessor = in.getReplacedCluster() == 0
                ? null
                : new OtherClusters.Predecessor(
                        new ClusterId(in.getReplacedCluster()),
                        List.copyOf(in.getReplacedAddressesList()),
                        in.getReplacedByReadmission());
        return new Standing.State(
                new JournalHistory.State(new TreeMap<>(in.getWritersMap()), marks, in.getRolledBack()),
                new Comparison.State(decode(in.getDigestsList()), in.getCompleteAfter(), differences),
                new ContentComparison.State(
                        in.getContentDisputesList().stream().map(MemberId::new).toList(),
                        in.hasOutvotedBy() ? decode(in.getOutvotedBy()) : null),
                new OtherClusters.State(rivals, ignored, predecessor, in.getServed()),
                in.getRetired(),
                in.getDisplacement());
    }

    public static ContentComparison.Hash decode(ContentHash hash) {
        return new ContentComparison.Hash(hash.getRevision(), hash.getValue());
    }

    public static ContentRounds.Progress decode(ContentRound round) {
        return new ContentRounds.Progress(
                new ContentRounds.Round(round.getNumber(), round.getRevision()), round.getFinished());
    }

    public static JournalMark decode(Mark mark) {
        return new JournalMark(new MemberId(mark.getMember()), mark.getPosition(), mark.getWriter());
    }

    /** Skips digests without a slot, which is what a missing field reads as. */
    public static List<Digest> decode(List<StateDigest> digests) {
        List<Digest> decoded = new ArrayList<>(digests.size());
        for (StateDigest digest : digests) {
            if (digest.getSlot() > 0) {
                decoded.add(new Digest(digest.getSlot(), digest.getHash(), digest.getTurn()));
            }
        }
        return decoded;
    }

    static @Nullable ClusterId cluster(long id) {
        return id == 0 ? null : new ClusterId(id);
    }
}
