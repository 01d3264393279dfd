package dev.paxoskv.node.statemachine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.fuzzing.FuzzTarget;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.AddRole;
import dev.paxoskv.node.statemachine.command.Operation.AddTokenKey;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.GrantPermission;
import dev.paxoskv.node.statemachine.command.Operation.GrantRole;
import dev.paxoskv.node.statemachine.command.Operation.OpenSession;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.SetQuota;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Outcome;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.RequestClass;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import dev.paxoskv.node.statemachine.session.SessionTable;
import java.util.List;
import java.util.Set;

/** Fuzz targets for the sessions, leases, users and quotas in a snapshot. */
public final class TableTargets {
    private TableTargets() {}

    /** All targets. */
    public static List<FuzzTarget> all() {
        return List.of(new FuzzTarget(
                "sessions, leases, users and quotas",
                List.of(tables(false), tables(true)),
                Set.of(IllegalStateException.class),
                input -> LeaseTableCodec.decode(
                        AuthTableCodec.decode(
                                QuotaTableCodec.decode(
                                        ClassTableCodec.decode(
                                                FenceCodec.decode(input).others(), new ClassTable()),
                                        new QuotaTable()),
                                new AuthTable()),
                        new SessionTable(Limits.DEFAULT),
                        new LeaseTable())));
    }

    /** The format differs if there are quotas. */
    private static byte[] tables(boolean withQuota) {
        StateMachine machine = new StateMachine(new MemoryStateStore(), Limits.DEFAULT);
        machine.featureLevel(FeatureLevel.MIGRATION.number());
        byte[] key = "key".getBytes(UTF_8);
        Put put = new Put(key, key, 0, true, false, false);
        List<Operation> operations = List.of(
                new OpenSession(1, 1),
                new GrantLease(7, 60),
                put,
                new Txn(List.of(), List.of(put), List.of()),
                new AddRole("app"),
                new GrantPermission("app", new Permission(Permission.Access.READWRITE, key, new byte[0])),
                new AddUser("alice", key),
                new GrantRole("alice", "app"),
                new AddTokenKey(key));
        for (int i = 0; i < operations.size(); i++) {
            apply(machine, Math.max(0, i - 1), operations.get(i));
        }
        if (withQuota) {
            apply(machine, operations.size() - 1, new SetQuota(key, 10, 1000));
            apply(
                    machine,
                    operations.size(),
                    new Operation.SetClass(new RequestClass("a", List.of("alice"), List.of(), List.of(), 1, 2, 3)));
            apply(machine, operations.size() + 1, new Operation.SetFence(1, true));
        }
        machine.finishSlot(1);
        return machine.capture().sessions();
    }

    /** A failed operation would leave its table out of the sample. */
    private static void apply(StateMachine machine, long sequence, Operation operation) {
        Outcome outcome = machine.apply(1, sequence, 0, operation);
        if (!(outcome instanceof Outcome.Applied applied) || applied.reply() instanceof Reply.Failure) {
            throw new AssertionError(operation + " failed: " + outcome);
        }
    }
}
