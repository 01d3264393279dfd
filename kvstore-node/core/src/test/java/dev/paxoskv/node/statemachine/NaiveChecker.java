package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.Permission;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Checks the permissions of operations key by key. The keys are letters. All keys between two letters have the same
 * permissions, so one key represents them.
 */
final class NaiveChecker {
    private final List<String> keys = new ArrayList<>();
    private final Map<String, List<Permission>> roles = new TreeMap<>();
    private final Set<String> granted = new TreeSet<>();

    NaiveChecker(String letters) {
        letters.chars().mapToObj(Character::toString).forEach(letter -> {
            keys.add(letter);
            keys.add(letter + "-");
        });
    }

    void grant(String role, Permission permission) {
        List<Permission> permissions = roles.computeIfAbsent(role, _ -> new ArrayList<>());
        permissions.removeIf(old -> old.hasRange(permission.key(), permission.rangeEnd()));
        permissions.add(permission);
    }

    void grantRole(String role) {
        granted.add(role);
    }

    void revokeRole(String role) {
        granted.remove(role);
    }

    boolean permits(TxnOperation operation) {
        return switch (operation) {
            case Put put ->
                may(Permission.Access::writes, put.key(), new byte[0])
                        && (!put.prevKv() || may(Permission.Access::reads, put.key(), new byte[0]));
            case DeleteRange delete ->
                may(Permission.Access::writes, delete.key(), delete.rangeEnd())
                        && (!delete.prevKv() || may(Permission.Access::reads, delete.key(), delete.rangeEnd()));
            case Range range -> may(Permission.Access::reads, range.key(), range.rangeEnd());
            case Txn txn -> {
                boolean permitted = true;
                for (Compare compare : txn.compare()) {
                    permitted &= may(Permission.Access::reads, compare.key(), compare.rangeEnd());
                }
                for (TxnOperation inner : txn.success()) {
                    permitted &= permits(inner);
                }
                for (TxnOperation inner : txn.failure()) {
                    permitted &= permits(inner);
                }
                yield permitted;
            }
        };
    }

    private boolean may(Predicate<Permission.Access> access, byte[] key, byte[] end) {
        return keys.stream()
                .filter(each -> isIn(each, key, end))
                .allMatch(each -> granted.stream()
                        .flatMap(role -> roles.getOrDefault(role, List.of()).stream())
                        .anyMatch(permission -> access.test(permission.access())
                                && isIn(each, permission.key(), permission.rangeEnd())));
    }

    private static boolean isIn(String key, byte[] from, byte[] end) {
        String first = Machine.text(from);
        String last = Machine.text(end);
        if (last.isEmpty()) {
            return key.equals(first);
        }
        return key.compareTo(first) >= 0 && (last.equals("\0") || key.compareTo(last) < 0);
    }
}
