package dev.paxoskv.node.data.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.paxoskv.command.v1.CompactOp;
import dev.paxoskv.command.v1.DeleteRangeOp;
import dev.paxoskv.command.v1.FenceOp;
import dev.paxoskv.command.v1.LogCommand;
import dev.paxoskv.command.v1.OpenSessionOp;
import dev.paxoskv.command.v1.PutOp;
import dev.paxoskv.command.v1.QuotaOp;
import dev.paxoskv.command.v1.TokenWriteOp;
import dev.paxoskv.node.paxos.model.Payload;
import dev.paxoskv.node.statemachine.command.FollowOperation;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;

/**
 * Converts the state machine's operations to and from the payload of log commands: versioned protobuf,
 * {@code command.proto}.
 *
 * <p>All members must interpret the same bytes in the same way. So everything that this version does not know is an
 * {@link UnknownCommandException}, and is never skipped. Stateless and thread-safe.
 */
public final class OperationCodec {

    /** The newest version of the log's commands that this build writes and reads. */
    public static final int VERSION = 8;

    /** The version of log commands that every node reads. */
    private static final int FIRST_VERSION = 1;

    /** The first version with leases. */
    private static final int LEASES_VERSION = 2;

    /** The version since which there are users. */
    private static final int USERS_VERSION = 3;

    /** The first version with quotas. */
    private static final int QUOTAS_VERSION = 4;

    /** The first version with classes. */
    private static final int CLASSES_VERSION = 5;

    /** The first version that can follow an etcd. */
    private static final int FOLLOW_VERSION = 6;

    /** The first version with a fence, and with copied users. */
    private static final int FENCE_VERSION = 7;

    /** The first version with client sessions. */
    private static final int CLIENT_SESSIONS_VERSION = 8;

    private OperationCodec() {}

    /**
     * Returns the payload of the command for an operation.
     *
     * @throws IllegalArgumentException if transactions are nested deeper than {@link Operation.Txn#MAX_DEPTH}
     */
    public static byte[] encode(Operation operation) {
        return message(operation).build().toByteArray();
    }

    private static LogCommand.Builder message(Operation operation) {
        LogCommand.Builder out = LogCommand.newBuilder().setVersion(FIRST_VERSION);
        return switch (operation) {
            case Operation.Put put -> out.setPut(put(put));
            case Operation.DeleteRange delete -> out.setDeleteRange(deleteRange(delete));
            case Operation.Range range -> out.setRange(RangeCodec.encode(range));
            case Operation.Txn txn -> out.setTxn(TxnCodec.encode(txn));
            case Operation.Compact compact ->
                out.setCompact(CompactOp.newBuilder().setRevision(compact.revision()));
            case Operation.TokenWrite write ->
                out.setTokenWrite(TokenWriteOp.newBuilder()
                        .setKey(Bytes.wrap(write.key()))
                        .setValue(Bytes.wrap(write.value()))
                        .setToken(write.token()));
            case Operation.OpenSession open ->
                out.setOpenSession(
                        OpenSessionOp.newBuilder().setMemberId(open.memberId()).setIncarnation(open.incarnation()));
            case Operation.LeaseOperation lease ->
                out.setVersion(LEASES_VERSION).setLease(LeaseCodec.encode(lease));
            case Operation.AuthOperation auth -> out.setVersion(USERS_VERSION).setAuth(AuthCodec.encode(auth));
            case Operation.QuotaOperation quota ->
                out.setVersion(QUOTAS_VERSION).setQuota(quota(quota));
            case Operation.SetFence(long id, boolean on) ->
                out.setVersion(FENCE_VERSION)
                        .setFence(FenceOp.newBuilder().setId(id).setOn(on));
            case Operation.ClassOperation change ->
                out.setVersion(CLASSES_VERSION).setRequestClass(ClassCodec.encode(change));
            case FollowOperation.ReplaceUsers users ->
                out.setVersion(FENCE_VERSION).setFollow(FollowCodec.encode(users));
            case FollowOperation.Evidence seen -> out.setVersion(FENCE_VERSION).setFollow(FollowCodec.encode(seen));
            case FollowOperation follow -> out.setVersion(FOLLOW_VERSION).setFollow(FollowCodec.encode(follow));
            case Operation.OpenClientSession open ->
                out.setVersion(CLIENT_SESSIONS_VERSION).setOpenClientSession(ClientSessionCodec.encode(open.lease()));
            case Operation.SessionWrite attempt ->
                message(attempt.write())
                        .setVersion(CLIENT_SESSIONS_VERSION)
                        .setAttempt(ClientSessionCodec.encode(attempt));
            case Operation.OnBehalf(Principal principal, Operation inner) -> {
                LogCommand.Builder command = message(inner);
                yield command.setVersion(Math.max(USERS_VERSION, command.getVersion()))
                        .setPrincipal(AuthCodec.encode(principal));
            }
        };
    }

    /**
     * Parses the payload of a command. The operation has arrays of its own, because the state keeps them longer than the log
     * entry.
     *
     * @throws UnknownCommandException if a newer version wrote it: the node must stop
     * @throws MalformedException if it is not a command: the log is damaged
     */
    public static Operation decode(Payload payload) {
        LogCommand in = parse(payload);
        if (in.getVersion() > VERSION || in.getVersion() < 0) {
            throw new UnknownCommandException(
                    "the log has a command of version " + Integer.toUnsignedString(in.getVersion())
                            + ", but this node supports only versions up to " + VERSION);
        }
        if (in.getVersion() == 0) {
            throw new MalformedException("a log command has no version");
        }
        UnknownFieldCheck.require(in, "log command");
        Operation operation =
                in.hasAttempt() ? ClientSessionCodec.decode(in.getAttempt(), operation(in)) : operation(in);
        return in.hasPrincipal() ? new Operation.OnBehalf(AuthCodec.decode(in.getPrincipal()), operation) : operation;
    }

    private static Operation operation(LogCommand in) {
        return switch (in.getOperationCase()) {
            case PUT -> put(in.getPut());
            case DELETE_RANGE -> deleteRange(in.getDeleteRange());
            case RANGE -> RangeCodec.decode(in.getRange());
            case TXN -> TxnCodec.decode(in.getTxn());
            case COMPACT -> compact(in.getCompact());
            case TOKEN_WRITE -> tokenWrite(in.getTokenWrite());
            case OPEN_SESSION -> openSession(in.getOpenSession());
            case OPEN_CLIENT_SESSION ->
                new Operation.OpenClientSession(ClientSessionCodec.decode(in.getOpenClientSession()));
            case LEASE -> LeaseCodec.decode(in.getLease());
            case AUTH -> AuthCodec.decode(in.getAuth());
            case QUOTA -> quota(in.getQuota());
            case FENCE -> fence(in.getFence());
            case REQUEST_CLASS -> ClassCodec.decode(in.getRequestClass());
            case FOLLOW -> FollowCodec.decode(in.getFollow());
            case OPERATION_NOT_SET -> throw new MalformedException("a log command without an operation");
        };
    }

    private static LogCommand parse(Payload payload) {
        try {
            return LogCommand.parseFrom(payload.bytes());
        } catch (InvalidProtocolBufferException damaged) {
            throw new MalformedException(
                    "cannot parse the payload of a log command (" + payload.size() + " bytes): " + damaged.getMessage(),
                    damaged);
        }
    }

    static PutOp put(Operation.Put put) {
        return PutOp.newBuilder()
                .setKey(Bytes.wrap(put.key()))
                .setValue(Bytes.wrap(put.value()))
                .setLease(put.lease())
                .setPrevKv(put.prevKv())
                .setIgnoreValue(put.ignoreValue())
                .setIgnoreLease(put.ignoreLease())
                .build();
    }

    static Operation.Put put(PutOp in) {
        UnknownFieldCheck.require(in, "put");
        return new Operation.Put(
                Bytes.unwrap(in.getKey()),
                Bytes.unwrap(in.getValue()),
                in.getLease(),
                in.getPrevKv(),
                in.getIgnoreValue(),
                in.getIgnoreLease());
    }

    static DeleteRangeOp deleteRange(Operation.DeleteRange delete) {
        return DeleteRangeOp.newBuilder()
                .setKey(Bytes.wrap(delete.key()))
                .setRangeEnd(Bytes.wrap(delete.rangeEnd()))
                .setPrevKv(delete.prevKv())
                .build();
    }

    static Operation.DeleteRange deleteRange(DeleteRangeOp in) {
        UnknownFieldCheck.require(in, "delete");
        return new Operation.DeleteRange(Bytes.unwrap(in.getKey()), Bytes.unwrap(in.getRangeEnd()), in.getPrevKv());
    }

    private static Operation.SetFence fence(FenceOp in) {
        UnknownFieldCheck.require(in, "fence");
        return new Operation.SetFence(in.getId(), in.getOn());
    }

    private static Operation.Compact compact(CompactOp in) {
        UnknownFieldCheck.require(in, "compaction");
        return new Operation.Compact(in.getRevision());
    }

    private static Operation.TokenWrite tokenWrite(TokenWriteOp in) {
        UnknownFieldCheck.require(in, "token write");
        return new Operation.TokenWrite(Bytes.unwrap(in.getKey()), Bytes.unwrap(in.getValue()), in.getToken());
    }

    private static QuotaOp quota(Operation.QuotaOperation quota) {
        QuotaOp.Builder out = QuotaOp.newBuilder().setPrefix(Bytes.wrap(quota.prefix()));
        return switch (quota) {
            case Operation.SetQuota set ->
                out.setMaxKeys(set.maxKeys()).setMaxBytes(set.maxBytes()).build();
            case Operation.RemoveQuota _ -> out.setRemove(true).build();
        };
    }

    private static Operation.QuotaOperation quota(QuotaOp in) {
        UnknownFieldCheck.require(in, "quota");
        byte[] prefix = Bytes.unwrap(in.getPrefix());
        return in.getRemove()
                ? new Operation.RemoveQuota(prefix)
                : new Operation.SetQuota(prefix, in.getMaxKeys(), in.getMaxBytes());
    }

    private static Operation.OpenSession openSession(OpenSessionOp in) {
        UnknownFieldCheck.require(in, "opening of a session");
        return new Operation.OpenSession(in.getMemberId(), in.getIncarnation());
    }
}
