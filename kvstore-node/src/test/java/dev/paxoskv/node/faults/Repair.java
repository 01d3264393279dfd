package dev.paxoskv.node.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.faults.Situation.Listed;
import dev.paxoskv.node.faults.Situation.Said;
import dev.paxoskv.node.main.CommandLineRun;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Repairs a cluster by doing what its nodes and {@code diagnose} say. It does not know what has happened. */
final class Repair {
    private static final int MAX_ROUNDS = 5;

    private final Site site;
    private final Inspector inspector;
    private @Nullable Founder founder;

    /** The first member of the current cluster, and its directory from before the others joined. */
    record Founder(Machine machine, Path image) {}

    Repair(Site site, Inspector inspector) {
        this.site = site;
        this.inspector = inspector;
    }

    Founder founder() {
        return Objects.requireNonNull(founder);
    }

    /** Returns the situation in which nothing is left to do. */
    Situation complete(Situation found) {
        Situation now = found;
        for (int round = 0; !now.out().isEmpty() || !misaddressed(now).isEmpty(); round++) {
            assertThat(round).as("rounds of following the advice").isLessThan(MAX_ROUNDS);
            follow(now);
            now = inspector.inspect();
        }
        return now;
    }

    private void follow(Situation now) {
        String diagnosis = now.out().isEmpty() ? "" : Eventually.get(() -> diagnose(now));
        List<Said> copies = now.out().stream()
                .filter(node -> node.reason().equals("other_address") && now.isIn(node.id()))
                .toList();
        if (!copies.isEmpty()) {
            copies.forEach(this::stopCopy);
        } else if (now.nodes().stream().allMatch(node -> node.detail().contains("keep only one node"))) {
            growFrom(site.machines().getFirst());
        } else if (!now.hasQuorum()) {
            assertThat(diagnosis).contains("paxoskv recover");
            recover(now);
        } else if (!misaddressed(now).isEmpty()) {
            misaddressed(now).forEach(node -> update(node, now));
        } else {
            replace(now);
        }
    }

    /** The nodes that are out come first, because they would mislead a command that believes the first answer. */
    private String diagnose(Situation now) {
        CommandLineRun run = site.attempt(
                Stream.concat(now.out().stream(), now.in().stream())
                        .map(Said::machine)
                        .toList(),
                "diagnose");
        assertThat(run.exitCode()).as(run::text).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.text()).contains(now.hasQuorum() ? "Cluster degraded" : "Cluster unavailable");
        now.out()
                .forEach(node ->
                        assertThat(run.text()).contains(Said.by(node.machine()).detail()));
        return run.text();
    }

    /** The nodes that the cluster lists at another address, unless something worse keeps them out. */
    private static List<Said> misaddressed(Situation now) {
        return now.nodes().stream()
                .filter(node -> !node.isOut() || node.reason().equals("other_address"))
                .filter(node -> members(now)
                        .anyMatch(listed -> listed.id().equals(node.id())
                                && !listed.peer().equals(node.machine().peer())))
                .toList();
    }

    private static Stream<Listed> members(Situation now) {
        return now.in().getFirst().members().stream();
    }

    private void stopCopy(Said copy) {
        assertThat(copy.detail()).containsIgnoringCase("stop");
        site.note("  stop the copy " + copy.machine());
        copy.machine().wipe();
        site.machines().remove(copy.machine());
    }

    private void update(Said node, Situation now) {
        if (node.isOut()) {
            assertThat(node.detail()).contains("member update");
        }
        site.command(now.endpoints(), node.machine().withAddresses("member", "update", node.id()));
        node.machine().write();
    }

    private void replace(Situation now) {
        // a node at another address does not hear that its cluster was replaced
        now.out().stream()
                .filter(node -> !node.reason().equals("other_address"))
                .forEach(node ->
                        assertThat(node.detail()).as("the advice of %s", node).contains("member add"));
        members(now)
                .filter(listed -> !now.isIn(listed.id()))
                .forEach(listed -> site.command(now.endpoints(), "member", "remove", listed.id()));
        if (members(now).count() == 1) {
            growFrom(now.endpoints().getFirst());
            return;
        }
        List<Machine> replaced = now.out().stream().map(Said::machine).toList();
        replaced.forEach(each -> each.join(now.endpoints().getFirst()));
        replaced.forEach(each -> add(each, now.endpoints()));
    }

    /** Of the directories that the nodes do not call outdated or foreign, the manual chooses the longest. */
    private void recover(Situation now) {
        site.machines().forEach(Machine::kill);
        Machine survivor = now.nodes().stream()
                .filter(node -> Set.of("", "diverged", "other_address").contains(node.reason()))
                .map(Said::machine)
                .max(Comparator.comparingLong(
                        each -> each.inspect().required("last_index").asLong()))
                .orElseThrow();
        site.writes().writeOff(_ -> true);
        if (isOnlyRolledBack(now)) {
            now.out().forEach(node -> assertThat(node.detail()).contains("--keep-members"));
            survivor.recoverWithMembers();
            survivor.restart();
            survivor.write();
            founder = new Founder(survivor, survivor.image());
            site.machines().stream().filter(each -> !each.equals(survivor)).forEach(Machine::rejoin);
            return;
        }
        survivor.recover();
        survivor.start();
        growFrom(survivor);
    }

    /** Whether the nodes look as if all disks were restored from snapshots of the same members. */
    private static boolean isOnlyRolledBack(Situation now) {
        return now.out().stream().allMatch(node -> node.reason().equals("rolled_back"))
                && now.nodes().stream().allMatch(Said::isAtListedAddress)
                && now.nodes().stream().map(Said::members).distinct().count() == 1;
    }

    /** Starts all other machines on empty directories, and adds them to the cluster of this one. */
    void growFrom(Machine first) {
        List<Machine> others =
                site.machines().stream().filter(each -> !each.equals(first)).toList();
        others.forEach(each -> each.join(first));
        first.write();
        founder = new Founder(first, first.image());
        others.forEach(each -> add(each, List.of(first)));
    }

    private void add(Machine joining, List<Machine> endpoints) {
        Eventually.holds(() -> assertThat(Said.by(joining).id()).isNotEmpty());
        site.command(endpoints, "member", "add", joining.http().url(), "--voter");
        joining.write();
    }
}
