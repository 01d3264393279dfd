package dev.paxoskv.node.faults;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the {@link AdminCampaign} while clients write and watch at each node. It does not cut the network. The rules:
 *
 * <ul>
 *   <li>Each node is either out or serves the same history as the others. Only nodes that a mistake has hit are out.
 *   <li>Each watch delivers that history without a gap, or ends. No client sees a write that was reported as not done.
 *   <li>The repair does not know the mistakes, follows the advice of the nodes, and ends in a healthy cluster.
 *   <li>While a quorum serves, no advised command harms the other members, even with options that override a refusal.
 *   <li>Acknowledged writes survive. A fork, a recovery and a restore that replaces the cluster may lose those since
 *       the previous repair, and a node that ran on its own loses those that it took.
 * </ul>
 *
 * <p>The property {@code careless.seed} selects the order of the actions and their targets, but not the timing.
 * {@code careless.actions} names actions, such as {@code wipe,fork}, and {@code careless.steps} sets their number.
 * {@code careless.size} and {@code careless.tls} select a variant, and {@code careless.patience} sets the seconds to
 * wait for a condition. A failure prints the properties that repeat the run.
 */
@Tag("full")
class CarelessAdministratorIT {
    private static final long SEED = Long.getLong("careless.seed", 1);

    /** Each variant begins with one half of the actions, so that each action meets both sizes, and runs with and without TLS. */
    @ParameterizedTest(name = "{0} members, TLS {1}")
    @CsvSource({"3, false, 0", "3, true, 1", "5, false, 1", "5, true, 0"})
    void followingTheAdviceEndsInAHealthyCluster(int size, boolean tls, int half, @TempDir Path directory) {
        assumeTrue(isSelected("careless.size", size) && isSelected("careless.tls", tls), "another variant is selected");
        List<AdminAction> actions = actions(half);
        String replay = "-Dcareless.seed=%s -Dcareless.size=%s -Dcareless.tls=%s -Dcareless.actions=%s"
                .formatted(
                        SEED, size, tls, actions.stream().map(AdminAction::name).collect(Collectors.joining(",")));
        try (Site site = new Site(directory, tls)) {
            site.note(replay);
            try {
                new AdminCampaign(site, size, new Random(Objects.hash(SEED, size, tls))).run(actions);
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError(failure.getMessage() + "\n\n" + site.report(), failure);
            }
        }
    }

    private static boolean isSelected(String property, Object value) {
        return System.getProperty(property, value.toString()).equals(value.toString());
    }

    private static List<AdminAction> actions(int half) {
        Random random = new Random(SEED);
        String named = System.getProperty("careless.actions", "");
        List<AdminAction> deck = new ArrayList<>();
        if (named.isEmpty()) {
            deck.addAll(List.of(AdminAction.values()));
            Collections.shuffle(deck, random);
            Collections.rotate(deck, half * deck.size() / 2);
        } else {
            Stream.of(named.toUpperCase(Locale.ROOT).split(",", -1))
                    .map(AdminAction::valueOf)
                    .forEach(deck::add);
        }
        int steps = Integer.getInteger("careless.steps", named.isEmpty() ? Math.ceilDiv(deck.size(), 2) : deck.size());
        List<AdminAction> actions = new ArrayList<>();
        while (actions.size() < steps) {
            actions.addAll(deck);
            Collections.shuffle(deck, random);
        }
        return actions.subList(0, steps);
    }
}
