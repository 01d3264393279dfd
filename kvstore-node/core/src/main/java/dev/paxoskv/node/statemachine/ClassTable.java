package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.ClassOperation;
import dev.paxoskv.node.statemachine.command.Operation.RemoveClass;
import dev.paxoskv.node.statemachine.command.Operation.SetClass;
import dev.paxoskv.node.statemachine.command.RequestClass;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The current classes of requests. Only the applier calls it. The limit may change only together with the feature level. */
final class ClassTable {
    static final int MAX_CLASSES = 256;

    private RequestClasses state = RequestClasses.NONE;

    RequestClasses state() {
        return state;
    }

    void replace(List<RequestClass> classes) {
        state = new RequestClasses(classes);
    }

    /** Executes a command. Returns why it failed, and changes nothing then; null if it succeeded. */
    @Nullable ErrorCode execute(ClassOperation operation) {
        List<RequestClass> next = new ArrayList<>(state.all());
        boolean existed = next.removeIf(rule -> rule.name().equals(operation.name()));
        ErrorCode error = switch (operation) {
            case SetClass(RequestClass rule) -> {
                next.add(rule);
                yield next.size() > MAX_CLASSES ? ErrorCode.TOO_MANY_CLASSES : null;
            }
            case RemoveClass _ -> existed ? null : ErrorCode.CLASS_NOT_FOUND;
        };
        if (error == null) {
            replace(next);
        }
        return error;
    }
}
