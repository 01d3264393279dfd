package dev.paxoskv.node.server.api.etcd;

import dev.paxoskv.etcd.ApplyRevisionsRequest;
import dev.paxoskv.etcd.CutoverEvidence;
import dev.paxoskv.etcd.FollowGrpc;
import dev.paxoskv.etcd.FollowReport;
import dev.paxoskv.etcd.FollowStatus;
import dev.paxoskv.etcd.FollowStatusRequest;
import dev.paxoskv.etcd.ReplaceUsersRequest;
import dev.paxoskv.etcd.ReplaceUsersResponse;
import dev.paxoskv.etcd.SetFollowStateRequest;
import dev.paxoskv.node.data.codec.CopiedUsersCodec;
import dev.paxoskv.node.data.codec.FollowCodec;
import dev.paxoskv.node.data.codec.MalformedException;
import dev.paxoskv.node.data.codec.UnknownCommandException;
import dev.paxoskv.node.server.service.Following;
import dev.paxoskv.node.statemachine.FollowState;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.FollowOperation;
import dev.paxoskv.node.statemachine.command.RequestSize;
import io.grpc.stub.StreamObserver;
import java.util.function.Supplier;

/** The service {@code paxoskv.Follow}, which etcd does not have. */
final class FollowService extends FollowGrpc.FollowImplBase {
    /** In the log, a request also has the name of its user. */
    private static final int COMMAND_BYTES = 8 << 10;

    private final Following following;
    private final Calls.Kind requests;
    private final int maxRequestBytes;
    private final RequestSize largest;

    FollowService(Calls calls) {
        following = calls.services().following();
        requests = calls.of("follow");
        largest = calls.services().largestRequest();
        maxRequestBytes = largest.messageBytes() - COMMAND_BYTES;
    }

    @Override
    public void status(FollowStatusRequest request, StreamObserver<FollowStatus> observer) {
        requests.begin(observer).answer(following::status, this::encode);
    }

    @Override
    public void setState(SetFollowStateRequest request, StreamObserver<FollowStatus> observer) {
        execute(() -> FollowCodec.step(request), observer);
    }

    @Override
    public void apply(ApplyRevisionsRequest request, StreamObserver<FollowStatus> observer) {
        execute(() -> FollowCodec.copy(request), observer);
    }

    @Override
    public void report(FollowReport request, StreamObserver<FollowStatus> observer) {
        execute(() -> FollowCodec.report(request, System.currentTimeMillis()), observer);
    }

    @Override
    public void replaceUsers(ReplaceUsersRequest request, StreamObserver<ReplaceUsersResponse> observer) {
        requests.begin(observer)
                .answer(
                        context -> following.write(context, decode(() -> CopiedUsersCodec.decode(request))),
                        _ -> ReplaceUsersResponse.getDefaultInstance());
    }

    @Override
    public void remember(CutoverEvidence request, StreamObserver<FollowStatus> observer) {
        execute(() -> FollowCodec.evidence(request), observer);
    }

    private void execute(Supplier<FollowOperation> request, StreamObserver<FollowStatus> observer) {
        requests.begin(observer).answer(context -> following.execute(context, decode(request)), this::encode);
    }

    private static FollowOperation decode(Supplier<FollowOperation> request) {
        try {
            return request.get();
        } catch (MalformedException | UnknownCommandException _) {
            throw EtcdErrors.of(ErrorCode.INVALID_FOLLOW_REQUEST);
        }
    }

    private FollowStatus encode(Following.Status status) {
        FollowState state = status.state();
        return FollowStatus.newBuilder()
                .setPhase(FollowCodec.phase(state.phase()))
                .setAttempt(state.attempt())
                .setFinalRevision(state.finalRevision())
                .setSourceClusterId(state.source())
                .setSourceAuthRevision(state.authRevision())
                .setRevision(status.revision())
                .setCompactRevision(status.compactRevision())
                .setReport(FollowCodec.report(state.report()))
                .setReportAgeMillis(age(state.report().millis()))
                .setComparisonAgeMillis(age(state.comparedMillis()))
                .setHistoryMillis(Math.max(0, age(status.historySinceMillis())))
                .setMaxRequestBytes(maxRequestBytes)
                .setSurvey(FollowCodec.survey(state.cutover().survey()))
                .setDisarmed(state.cutover().disarmed())
                .setHoldsLeases(state.cutover().holdsLeases())
                .setMostPuts(state.cutover().mostPuts())
                .setMostPutBytes(state.cutover().mostPutBytes())
                .setMaxTxnOps(largest.operations())
                .setMaxWriteBytes(largest.bytes())
                .build();
    }

    private static long age(long millis) {
        return millis == 0 ? -1 : Math.max(0, System.currentTimeMillis() - millis);
    }
}
