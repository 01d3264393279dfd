package dev.paxoskv.node.data.codec;

import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.peer.v1.ConfigurationChange;
import dev.paxoskv.peer.v1.ConfigurationMember;
import dev.paxoskv.peer.v1.PeerMessage;

/** Converts membership changes and their outcomes to and from protobuf. Stateless and thread-safe. */
final class AdministrationCodec {
    private static final int LONGEST_TEXT = 4096;

    private AdministrationCodec() {}

    static ConfigurationChange encode(Change change) {
        ConfigurationChange.Builder out = ConfigurationChange.newBuilder();
        return switch (change) {
            case Change.AddLearner(Member member) ->
                out.setAddLearner(encode(member)).build();
            case Change.Reserve(MemberId id, String peerAddress, boolean asVoter) ->
                out.setReserve(ConfigurationChange.Reserve.newBuilder()
                                .setId(id.value())
                                .setPeerAddress(peerAddress)
                                .setAsVoter(asVoter))
                        .build();
            case Change.Claim(Member member, MemberId directory) ->
                out.setClaim(ConfigurationChange.Claim.newBuilder()
                                .setMember(encode(member))
                                .setDirectory(directory.value()))
                        .build();
            case Change.Promote(MemberId member) ->
                out.setPromote(member.value()).build();
            case Change.Demote(MemberId member) -> out.setDemote(member.value()).build();
            case Change.Remove(MemberId member) -> out.setRemove(member.value()).build();
            case Change.Update(Member member) -> out.setUpdate(encode(member)).build();
            case Change.RaiseFeatures(int level) -> out.setRaiseFeatures(level).build();
        };
    }

    static Change decode(ConfigurationChange in) {
        return switch (in.getKindCase()) {
            case ADD_LEARNER -> new Change.AddLearner(decode(in.getAddLearner()));
            case RESERVE ->
                new Change.Reserve(
                        new MemberId(in.getReserve().getId()),
                        text(in.getReserve().getPeerAddress()),
                        in.getReserve().getAsVoter());
            case CLAIM ->
                new Change.Claim(
                        decode(in.getClaim().getMember()),
                        new MemberId(in.getClaim().getDirectory()));
            case PROMOTE -> new Change.Promote(new MemberId(in.getPromote()));
            case DEMOTE -> new Change.Demote(new MemberId(in.getDemote()));
            case REMOVE -> new Change.Remove(new MemberId(in.getRemove()));
            case UPDATE -> new Change.Update(decode(in.getUpdate()));
            case RAISE_FEATURES -> new Change.RaiseFeatures(in.getRaiseFeatures());
            case KIND_NOT_SET -> throw new MalformedException("unknown kind of change");
        };
    }

    private static ConfigurationMember encode(Member member) {
        return ConfigurationMember.newBuilder()
                .setId(member.id().value())
                .setName(member.name())
                .setPeerAddress(member.peerAddress())
                .setHttpAddress(member.httpAddress())
                .setGrpcAddress(member.grpcAddress())
                .addAllClientUrls(member.clientUrls())
                .build();
    }

    /** The details of a new or updated member; the leader decides its role. */
    private static Member decode(ConfigurationMember in) {
        if (in.getClientUrlsCount() > Member.MAX_CLIENT_URLS) {
            throw new MalformedException("a member has more than " + Member.MAX_CLIENT_URLS + " client URLs");
        }
        return new Member(
                new MemberId(in.getId()),
                text(in.getName()),
                Member.Role.LEARNER,
                text(in.getPeerAddress()),
                text(in.getHttpAddress()),
                text(in.getGrpcAddress()),
                in.getClientUrlsList().stream().map(AdministrationCodec::text).toList(),
                null);
    }

    static PeerMessage.Answer encode(long request, ChangeOutcome outcome) {
        PeerMessage.Answer.Builder out = PeerMessage.Answer.newBuilder().setRequest(request);
        return switch (outcome) {
            case ChangeOutcome.Done(long epoch, long slot) ->
                out.setDone(PeerMessage.Answer.Done.newBuilder().setEpoch(epoch).setSlot(slot))
                        .build();
            case ChangeOutcome.Rejected(ChangeOutcome.Reason reason, String text) ->
                out.setRejected(PeerMessage.Answer.Rejected.newBuilder()
                                .setReason(reason.name())
                                .setText(text))
                        .build();
            case ChangeOutcome.Unknown() ->
                out.setUnknown(PeerMessage.Answer.Unknown.getDefaultInstance()).build();
        };
    }

    static ChangeOutcome decode(PeerMessage.Answer in) {
        return switch (in.getOutcomeCase()) {
            case DONE ->
                new ChangeOutcome.Done(in.getDone().getEpoch(), in.getDone().getSlot());
            case REJECTED ->
                new ChangeOutcome.Rejected(
                        reason(in.getRejected().getReason()),
                        text(in.getRejected().getText()));
            case UNKNOWN, OUTCOME_NOT_SET -> new ChangeOutcome.Unknown();
        };
    }

    private static ChangeOutcome.Reason reason(String name) {
        try {
            return ChangeOutcome.Reason.valueOf(name);
        } catch (IllegalArgumentException unknown) {
            throw new MalformedException("unknown rejection reason " + name + "", unknown);
        }
    }

    private static String text(String text) {
        if (text.length() > LONGEST_TEXT) {
            throw new MalformedException(
                    "a text has " + text.length() + " characters, but the limit is " + LONGEST_TEXT + "");
        }
        return text;
    }
}
