package dev.paxoskv.node.data.codec;

import dev.paxoskv.command.v1.ClassOp;
import dev.paxoskv.node.statemachine.command.Operation.ClassOperation;
import dev.paxoskv.node.statemachine.command.Operation.RemoveClass;
import dev.paxoskv.node.statemachine.command.Operation.SetClass;
import dev.paxoskv.node.statemachine.command.RequestClass;

/** Converts the operations on classes of requests for {@link OperationCodec}. */
final class ClassCodec {
    private ClassCodec() {}

    static ClassOp.Builder encode(ClassOperation operation) {
        ClassOp.Builder out = ClassOp.newBuilder().setName(operation.name());
        return switch (operation) {
            case SetClass(RequestClass rule) ->
                out.addAllUsers(rule.users())
                        .addAllRoles(rule.roles())
                        .addAllPrefixes(
                                rule.prefixes().stream().map(Bytes::wrap).toList())
                        .setWeight(rule.weight())
                        .setMaxRequestsPerSecond(rule.maxRequestsPerSecond())
                        .setMaxBytesPerSecond(rule.maxBytesPerSecond());
            case RemoveClass _ -> out.setRemove(true);
        };
    }

    static ClassOperation decode(ClassOp in) {
        UnknownFieldCheck.require(in, "class");
        if (in.getRemove()) {
            return new RemoveClass(in.getName());
        }
        return new SetClass(new RequestClass(
                in.getName(),
                in.getUsersList(),
                in.getRolesList(),
                in.getPrefixesList().stream().map(Bytes::unwrap).toList(),
                in.getWeight(),
                in.getMaxRequestsPerSecond(),
                in.getMaxBytesPerSecond()));
    }
}
