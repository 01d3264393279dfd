package dev.paxoskv.node.data.codec;

import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.RequestClass;
import dev.paxoskv.node.statemachine.command.RequestId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/** Generates operations with random fields, including boundary values. */
final class RandomOperations {

    /** The number of operation kinds, without the sealed interface for transactions. */
    static final int KINDS = 30;

    private static final int TXN_KINDS = 4;
    private static final int TXN_DEPTH = 3;

    private final Random random;

    RandomOperations(long seed) {
        random = new Random(seed);
    }

    Operation next(int kind) {
        return switch (kind) {
            case 4 -> new Operation.Compact(number());
            case 5 -> new Operation.TokenWrite(bytes(), bytes(), number());
            case 6 -> new Operation.OpenSession(number(), number());
            case 7 -> new Operation.GrantLease(number(), number());
            case 8 -> new Operation.RevokeLease(number());
            case 9 -> new Operation.KeepLeases(listOf(this::number));
            case 10 -> new Operation.LeaseTime(number(), number());
            case 11 -> new Operation.SwitchAuth(random.nextBoolean());
            case 12 -> new Operation.AddUser(text(), bytes());
            case 13 -> new Operation.DeleteUser(text());
            case 14 -> new Operation.ChangePassword(text(), bytes());
            case 15 -> new Operation.GrantRole(text(), text());
            case 16 -> new Operation.RevokeRole(text(), text());
            case 17 -> new Operation.AddRole(text());
            case 18 -> new Operation.DeleteRole(text());
            case 19 ->
                new Operation.GrantPermission(
                        text(), new Permission(oneOf(Permission.Access.values()), bytes(), bytes()));
            case 20 -> new Operation.RevokePermission(text(), bytes(), bytes());
            case 21 -> new Operation.AddTokenKey(bytes());
            case 22 ->
                new Operation.OnBehalf(
                        new Principal(text(), number()), next(random.nextInt(4) == 0 ? 29 : random.nextInt(22)));
            case 23 -> new Operation.SetQuota(bytes(), number(), number());
            case 24 -> new Operation.RemoveQuota(bytes());
            case 25 ->
                new Operation.SetClass(new RequestClass(
                        text(),
                        listOf(this::text),
                        listOf(this::text),
                        listOf(this::bytes),
                        random.nextInt(),
                        number(),
                        number()));
            case 26 -> new Operation.RemoveClass(text());
            case 27 -> new Operation.SetFence(number(), random.nextBoolean());
            case 28 -> new Operation.OpenClientSession(new Operation.GrantLease(number(), number()));
            case 29 ->
                new Operation.SessionWrite(
                        new RequestId(number(), number(), number()),
                        number(),
                        random.nextBoolean() ? null : new Operation.GrantLease(number(), number()),
                        next(random.nextInt(4)));

            default -> inTxn(kind, TXN_DEPTH);
        };
    }

    private Operation.TxnOperation inTxn(int kind, int depth) {
        return switch (kind) {
            case 0 ->
                new Operation.Put(
                        bytes(), bytes(), number(), random.nextBoolean(), random.nextBoolean(), random.nextBoolean());
            case 1 -> new Operation.DeleteRange(bytes(), bytes(), random.nextBoolean());
            case 2 -> range();
            case 3 ->
                new Operation.Txn(
                        listOf(this::compare), listOf(() -> inTxn(depth - 1)), listOf(() -> inTxn(depth - 1)));
            default -> throw new IllegalArgumentException("no kind " + kind);
        };
    }

    private Operation.TxnOperation inTxn(int depth) {
        return inTxn(random.nextInt(depth == 0 ? TXN_KINDS - 1 : TXN_KINDS), depth);
    }

    private Operation.Range range() {
        return new Operation.Range(
                bytes(),
                bytes(),
                number(),
                number(),
                oneOf(Operation.SortOrder.values()),
                oneOf(Operation.SortTarget.values()),
                random.nextBoolean(),
                random.nextBoolean(),
                new Operation.Bounds(number(), number(), number(), number()));
    }

    private Compare compare() {
        return new Compare(
                bytes(), bytes(), oneOf(Compare.Target.values()), oneOf(Compare.Result.values()), number(), bytes());
    }

    private String text() {
        return Long.toString(number(), 36);
    }

    private long number() {
        return switch (random.nextInt(5)) {
            case 0 -> 0;
            case 1 -> Long.MAX_VALUE;
            case 2 -> Long.MIN_VALUE;
            case 3 -> -random.nextInt(1000);
            default -> random.nextInt(1_000_000);
        };
    }

    private byte[] bytes() {
        byte[] bytes = new byte[random.nextInt(4) == 0 ? 0 : random.nextInt(100)];
        random.nextBytes(bytes);
        return bytes;
    }

    private <T> T oneOf(T[] values) {
        return values[random.nextInt(values.length)];
    }

    private <T> List<T> listOf(Supplier<? extends T> item) {
        List<T> items = new ArrayList<>();
        int count = random.nextInt(4);
        for (int i = 0; i < count; i++) {
            items.add(item.get());
        }
        return items;
    }
}
