package dev.paxoskv.node.data.codec;

import dev.paxoskv.command.v1.FollowOp;
import dev.paxoskv.etcd.ApplyRevisionsRequest;
import dev.paxoskv.etcd.CopiedChange;
import dev.paxoskv.etcd.CopiedDelete;
import dev.paxoskv.etcd.CopiedLease;
import dev.paxoskv.etcd.CopiedPut;
import dev.paxoskv.etcd.CopiedRevision;
import dev.paxoskv.etcd.CutoverEvidence;
import dev.paxoskv.etcd.EtcdSurvey;
import dev.paxoskv.etcd.FollowPhase;
import dev.paxoskv.etcd.FollowReport;
import dev.paxoskv.etcd.SetFollowStateRequest;
import dev.paxoskv.etcd.SurveyedMember;
import dev.paxoskv.node.statemachine.command.FollowOperation;
import dev.paxoskv.node.statemachine.command.FollowOperation.ApplyRevisions;
import dev.paxoskv.node.statemachine.command.FollowOperation.Change;
import dev.paxoskv.node.statemachine.command.FollowOperation.Deleted;
import dev.paxoskv.node.statemachine.command.FollowOperation.Evidence;
import dev.paxoskv.node.statemachine.command.FollowOperation.Phase;
import dev.paxoskv.node.statemachine.command.FollowOperation.ReplaceUsers;
import dev.paxoskv.node.statemachine.command.FollowOperation.Report;
import dev.paxoskv.node.statemachine.command.FollowOperation.SetFollowState;
import dev.paxoskv.node.statemachine.command.FollowOperation.Written;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Survey;
import java.util.List;

/** Converts the messages of {@code follow.proto}, for the client port and the log. It fails like {@link OperationCodec}. */
public final class FollowCodec {
    private FollowCodec() {}

    static FollowOp.Builder encode(FollowOperation operation) {
        FollowOp.Builder out = FollowOp.newBuilder();
        return switch (operation) {
            case SetFollowState step ->
                out.setSetState(SetFollowStateRequest.newBuilder()
                        .setExpectedPhase(phase(step.expected()))
                        .setExpectedAttempt(step.attempt())
                        .setPhase(phase(step.next()))
                        .setFinalRevision(step.finalRevision()));
            case Evidence seen ->
                out.setEvidence(CutoverEvidence.newBuilder()
                        .setAttempt(seen.attempt())
                        .setSurvey(survey(seen.survey()))
                        .setDisarmed(seen.disarmed())
                        .setStopped(seen.stopped()));
            case ApplyRevisions copy -> out.setApply(copy(copy));
            case ReplaceUsers users -> out.setReplaceUsers(CopiedUsersCodec.encode(users));
            case Report report -> out.setReport(report(report)).setMillis(report.millis());
        };
    }

    static FollowOperation decode(FollowOp in) {
        UnknownFieldCheck.require(in, "request of a follower");
        return switch (in.getRequestCase()) {
            case SET_STATE -> step(in.getSetState());
            case EVIDENCE -> evidence(in.getEvidence());
            case APPLY -> copy(in.getApply());
            case REPLACE_USERS -> CopiedUsersCodec.decode(in.getReplaceUsers());
            case REPORT -> report(in.getReport(), in.getMillis());
            case REQUEST_NOT_SET -> throw new MalformedException("a request of a follower is empty");
        };
    }

    public static SetFollowState step(SetFollowStateRequest in) {
        UnknownFieldCheck.require(in, "step of a cut-over");
        return new SetFollowState(
                phase(in.getExpectedPhase()), in.getExpectedAttempt(), phase(in.getPhase()), in.getFinalRevision());
    }

    private static ApplyRevisionsRequest.Builder copy(ApplyRevisions copy) {
        ApplyRevisionsRequest.Builder out = ApplyRevisionsRequest.newBuilder()
                .setExpectedPhase(phase(copy.expected()))
                .setExpectedAttempt(copy.attempt())
                .setSourceClusterId(copy.source())
                .setExpectedRevision(copy.expectedRevision())
                .addAllEndedLeases(copy.endedLeases());
        copy.leases()
                .forEach(lease ->
                        out.addLeases(CopiedLease.newBuilder().setId(lease.id()).setTtl(lease.ttl())));
        for (List<Change> changes : copy.revisions()) {
            CopiedRevision.Builder revision = CopiedRevision.newBuilder();
            changes.forEach(each -> revision.addChanges(change(each)));
            out.addRevisions(revision);
        }
        return out;
    }

    public static ApplyRevisions copy(ApplyRevisionsRequest in) {
        UnknownFieldCheck.require(in, "list of revisions");
        return new ApplyRevisions(
                phase(in.getExpectedPhase()),
                in.getExpectedAttempt(),
                in.getSourceClusterId(),
                in.getExpectedRevision(),
                in.getLeasesList().stream().map(FollowCodec::lease).toList(),
                in.getRevisionsList().stream().map(FollowCodec::changes).toList(),
                in.getEndedLeasesList());
    }

    private static GrantLease lease(CopiedLease in) {
        UnknownFieldCheck.require(in, "copied lease");
        return new GrantLease(in.getId(), in.getTtl());
    }

    private static List<Change> changes(CopiedRevision in) {
        UnknownFieldCheck.require(in, "copied revision");
        return in.getChangesList().stream().map(FollowCodec::change).toList();
    }

    private static CopiedChange.Builder change(Change change) {
        CopiedChange.Builder out = CopiedChange.newBuilder();
        return switch (change) {
            case Written put ->
                out.setPut(CopiedPut.newBuilder()
                        .setKey(Bytes.wrap(put.key()))
                        .setValue(Bytes.wrap(put.value()))
                        .setLease(put.lease())
                        .setCreateRevision(put.createRevision())
                        .setVersion(put.version()));
            case Deleted delete ->
                out.setDelete(CopiedDelete.newBuilder()
                        .setKey(Bytes.wrap(delete.key()))
                        .setRangeEnd(Bytes.wrap(delete.rangeEnd()))
                        .setLease(delete.lease())
                        .setCount(delete.count()));
        };
    }

    private static Change change(CopiedChange in) {
        CopiedPut put = in.getPut();
        CopiedDelete delete = in.getDelete();
        UnknownFieldCheck.require(in, "copied change");
        UnknownFieldCheck.require(put, "copied put");
        UnknownFieldCheck.require(delete, "copied delete");
        return switch (in.getChangeCase()) {
            case PUT ->
                new Written(
                        Bytes.unwrap(put.getKey()),
                        Bytes.unwrap(put.getValue()),
                        put.getLease(),
                        put.getCreateRevision(),
                        put.getVersion());
            case DELETE ->
                new Deleted(
                        Bytes.unwrap(delete.getKey()),
                        Bytes.unwrap(delete.getRangeEnd()),
                        delete.getLease(),
                        delete.getCount());
            case CHANGE_NOT_SET -> throw new MalformedException("a copied change is empty");
        };
    }

    public static FollowReport.Builder report(Report report) {
        return FollowReport.newBuilder()
                .setSourceRevision(report.sourceRevision())
                .setLagMillis(report.lagMillis())
                .addAllObstacles(report.obstacles())
                .setComparedRevision(report.comparedRevision())
                .setFailure(report.failure())
                .setSourceCompactRevision(report.sourceCompacted());
    }

    public static Report report(FollowReport in, long millis) {
        UnknownFieldCheck.require(in, "report of a follower");
        return new Report(
                millis,
                in.getSourceRevision(),
                in.getLagMillis(),
                in.getObstaclesList(),
                in.getComparedRevision(),
                in.getFailure(),
                in.getSourceCompactRevision());
    }

    public static Evidence evidence(CutoverEvidence in) {
        EtcdSurvey survey = in.getSurvey();
        UnknownFieldCheck.require(in, "evidence of a cut-over");
        UnknownFieldCheck.require(survey, "survey of etcd");
        List<Survey.Member> members =
                survey.getMembersList().stream().map(FollowCodec::member).toList();
        return new Evidence(
                in.getAttempt(),
                new Survey(survey.getHost(), members, List.copyOf(survey.getClientAddressesList())),
                in.getDisarmed(),
                in.getStopped());
    }

    private static Survey.Member member(SurveyedMember in) {
        UnknownFieldCheck.require(in, "member of etcd");
        return new Survey.Member(in.getId(), List.copyOf(in.getClientUrlsList()), List.copyOf(in.getOwnUrlsList()));
    }

    public static EtcdSurvey.Builder survey(Survey survey) {
        EtcdSurvey.Builder out =
                EtcdSurvey.newBuilder().setHost(survey.host()).addAllClientAddresses(survey.clientAddresses());
        survey.members()
                .forEach(member -> out.addMembers(SurveyedMember.newBuilder()
                        .setId(member.id())
                        .addAllClientUrls(member.clientUrls())
                        .addAllOwnUrls(member.ownUrls())));
        return out;
    }

    public static FollowPhase phase(Phase phase) {
        return switch (phase) {
            case LIVE -> FollowPhase.LIVE;
            case FOLLOWING -> FollowPhase.FOLLOWING;
            case SEALED -> FollowPhase.SEALED;
        };
    }

    private static Phase phase(FollowPhase in) {
        return switch (in) {
            case LIVE -> Phase.LIVE;
            case FOLLOWING -> Phase.FOLLOWING;
            case SEALED -> Phase.SEALED;
            case UNRECOGNIZED -> throw UnknownFieldCheck.value("phase");
        };
    }
}
