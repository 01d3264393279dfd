package dev.paxoskv.node.statemachine;

import static dev.paxoskv.node.statemachine.Machine.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.AddRole;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.GrantPermission;
import dev.paxoskv.node.statemachine.command.Operation.GrantRole;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.RevokeRole;
import dev.paxoskv.node.statemachine.command.Operation.SwitchAuth;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.command.Permission.Access;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.KeyRanges;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares authorization decisions with {@link NaiveChecker}, for random operations and random permissions. */
class AuthorizationModelTest {
    private static final String LETTERS = "abcdef";
    private static final List<Access> ACCESS = List.of(Access.values());
    private static final int SEEDS = 40;
    private static final int ROUNDS = 150;

    private final List<String> roles = List.of("r1", "r2", "r3");

    @Test
    void decisionsMatchNaiveChecker() {
        int permitted = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            permitted += run(seed);
        }
        assertThat(permitted).isBetween(SEEDS * ROUNDS / 20, SEEDS * ROUNDS * 19 / 20);
    }

    /** Many questions to one object make it merge its roles, so this checks the answers before and after that. */
    @Test
    void rolesGrantTogetherWhatAnyOfThemGrants() {
        Random random = new Random(1);
        List<byte[]> everyKey = LETTERS.chars()
                .mapToObj(letter -> bytes(Character.toString(letter)))
                .flatMap(key -> Stream.of(key, Keys.successor(key)))
                .toList();
        int contained = 0;
        for (int round = 0; round < ROUNDS; round++) {
            List<List<KeyRange>> ofRoles = Stream.generate(() -> ranges(random))
                    .limit(random.nextInt(5))
                    .toList();
            List<KeyRange> all = ofRoles.stream().flatMap(List::stream).toList();
            GrantedKeys granted = new GrantedKeys(
                    ofRoles.stream().map(role -> new KeyRanges(role.stream())).toList());
            for (int question = 0; question < SEEDS; question++) {
                byte[] from = key(random);
                KeyRange range = KeyRange.of(from, endAfter(from, random));
                NavigableSet<byte[]> keys = new TreeSet<>(Keys.ORDER);
                everyKey.stream().filter(key -> isInAny(List.of(range), key)).forEach(keys::add);
                boolean expected = keys.stream().allMatch(key -> isInAny(all, key));

                assertThat(granted.contains(range)).isEqualTo(expected);
                assertThat(granted.containsAll(first -> Optional.ofNullable(keys.ceiling(first))))
                        .isEqualTo(expected);
                List<KeyRange> parts = granted.within(range);
                assertThat(everyKey).allMatch(key -> isInAny(parts, key) == (keys.contains(key) && isInAny(all, key)));
                contained += expected ? 1 : 0;
            }
        }
        assertThat(contained).isBetween(SEEDS * ROUNDS / 20, SEEDS * ROUNDS * 19 / 20);
    }

    private static List<KeyRange> ranges(Random random) {
        return Stream.generate(() -> KeyRange.of(key(random), end(random)))
                .limit(random.nextInt(4))
                .filter(range -> !range.isEmpty())
                .toList();
    }

    private static boolean isInAny(List<KeyRange> ranges, byte[] key) {
        return ranges.stream()
                .anyMatch(range -> Keys.compare(range.from(), key) <= 0 && Keys.isBefore(key, range.to()));
    }

    private int run(int seed) {
        Random random = new Random(seed);
        Machine machine = new Machine();
        machine.machine().featureLevel(FeatureLevel.AUTH.number());
        NaiveChecker naive = new NaiveChecker(LETTERS);
        machine.apply(new AddUser("root", bytes("x")));
        machine.apply(new GrantRole("root", "root"));
        machine.apply(new AddUser("user", bytes("x")));
        roles.forEach(role -> machine.apply(new AddRole(role)));
        machine.apply(new SwitchAuth(true));
        Principal root = Principal.ofCertificate("root");
        Principal user = Principal.ofCertificate("user");
        int permitted = 0;
        for (int round = 0; round < ROUNDS; round++) {
            if (random.nextInt(4) == 0) {
                machine.apply(new OnBehalf(root, change(random, naive)));
            }
            TxnOperation operation = operation(random, 2);
            boolean expected = naive.permits(operation);
            Reply reply = operation instanceof Range range
                    ? machine.machine().view().as(user).range(range)
                    : machine.apply(new OnBehalf(user, operation));
            boolean denied = reply instanceof Reply.Failure failure && failure.code() == ErrorCode.PERMISSION_DENIED;
            if (!(reply instanceof Reply.Failure) || denied) { // other failures precede the permission check
                assertThat(!denied)
                        .as("seed %d, round %d: %s", seed, round, operation)
                        .isEqualTo(expected);
            }
            permitted += denied ? 0 : 1;
        }
        return permitted;
    }

    private Operation change(Random random, NaiveChecker naive) {
        String role = roles.get(random.nextInt(roles.size()));
        return switch (random.nextInt(4)) {
            case 0 -> {
                naive.revokeRole(role);
                yield new RevokeRole("user", role);
            }
            case 1, 2 -> {
                naive.grantRole(role);
                yield new GrantRole("user", role);
            }
            default -> {
                Access access = ACCESS.get(random.nextInt(ACCESS.size()));
                Permission permission = new Permission(access, key(random), end(random));
                if (permission.isValid()) {
                    naive.grant(role, permission);
                }
                yield new GrantPermission(role, permission);
            }
        };
    }

    private static byte[] key(Random random) {
        return bytes(String.valueOf(LETTERS.charAt(random.nextInt(LETTERS.length()))));
    }

    private static byte[] end(Random random) {
        return switch (random.nextInt(4)) {
            case 0, 1 -> new byte[0];
            case 2 -> new byte[1];
            default -> key(random);
        };
    }

    /** Returns an end after the key. Another test compares empty ranges with etcd. */
    private static byte[] endAfter(byte[] key, Random random) {
        byte[] end = end(random);
        return end.length == 1 && end[0] != 0 && Keys.compare(end, key) <= 0 ? new byte[0] : end;
    }

    private TxnOperation operation(Random random, int depth) {
        byte[] key = key(random);
        return switch (random.nextInt(depth == 0 ? 3 : 4)) {
            case 0 -> new Put(key, bytes("v"), 0, random.nextInt(3) == 0, false, false);
            case 1 -> new DeleteRange(key, endAfter(key, random), random.nextInt(3) == 0);
            case 2 -> Range.of(key, endAfter(key, random));
            default -> {
                List<Compare> conditions = new ArrayList<>();
                if (random.nextInt(3) == 0) {
                    conditions.add(Compare.number(key, Compare.Target.VERSION, Compare.Result.EQUAL, 0)
                            .withRangeEnd(endAfter(key, random)));
                }
                List<TxnOperation> success = List.of(operation(random, depth - 1));
                List<TxnOperation> failure = random.nextInt(3) == 0 ? List.of(operation(random, depth - 1)) : List.of();
                yield new Txn(conditions, success, failure);
            }
        };
    }
}
