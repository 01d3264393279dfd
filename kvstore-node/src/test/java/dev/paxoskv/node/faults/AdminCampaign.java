package dev.paxoskv.node.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.faults.Situation.Said;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Grows a cluster from one member, and then alternates between the actions of an administrator and repairs. */
final class AdminCampaign {
    private final Site site;
    private final int size;
    private final Random random;
    private final Inspector inspector;
    private final Repair repair;
    private final Administrator administrator;

    /** The machines that no action since the last repair has aimed at. */
    private final List<Machine> untouched = new ArrayList<>();

    /** The processes that no mistake since the last repair gives a reason to be out. */
    private final Map<Machine, NodeLoad> blameless = new HashMap<>();

    AdminCampaign(Site site, int size, Random random) {
        this.site = site;
        this.size = size;
        this.random = random;
        inspector = new Inspector(site);
        repair = new Repair(site, inspector);
        administrator = new Administrator(site, repair::founder);
    }

    void run(List<AdminAction> actions) {
        for (int number = 1; number <= size; number++) {
            site.machines().add(site.newMachine("n" + number));
        }
        Machine first = site.machines().getFirst();
        first.startWith(List.of(first));
        repair.growFrom(first);
        inspector.checkHealthy(inspector.inspect(), size);
        Deque<AdminAction> left = new ArrayDeque<>(actions);
        while (!left.isEmpty()) {
            round(left);
        }
        site.note(site.writes().toString());
    }

    private void round(Deque<AdminAction> left) {
        untouched.clear();
        untouched.addAll(site.machines());
        Collections.shuffle(untouched, random);
        untouched.forEach(each -> blameless.put(each, each.load()));
        untouched.forEach(each -> each.load().exclusions().clear());

        AdminAction action = left.removeFirst();
        Situation now = act(action, size);
        if (random.nextInt(3) > 0 && !left.isEmpty() && left.getFirst().canFollow(action)) {
            now = act(left.removeFirst(), now.in().size());
        }
        if (random.nextInt(3) == 0 && !now.out().isEmpty()) {
            now = tryARestart(now.out().getFirst().machine());
        }
        Said advising = now.hasQuorum()
                ? now.out().stream()
                        .filter(node -> !AdvisedCommand.in(node.detail()).isEmpty())
                        .findFirst()
                        .orElse(null)
                : null;
        if (advising != null) {
            now = obey(advising, advising.machine(), false);
        }
        now = repair.complete(now);
        if (advising != null) {
            Machine wrong = now.endpoints().stream()
                    .filter(each -> !each.equals(advising.machine()))
                    .findFirst()
                    .orElseThrow();
            now = repair.complete(obey(advising, wrong, true));
        }
        inspector.checkHealthy(now, size);
        blameless.forEach((machine, load) -> assertThat(load.exclusions())
                .as("exclusions of %s without a cause", machine)
                .isEmpty());
    }

    private Situation act(AdminAction action, int serving) {
        Machine target =
                action == AdminAction.ROLL_BACK_FOUNDER ? repair.founder().machine() : untouched.getFirst();
        untouched.remove(target);
        site.note(action + ", " + target);
        administrator.act(action, target, untouched);
        AdminAction.Kind kind = action.kind(serving - 1 > size / 2);
        List<Machine> hit = switch (kind) {
            case CORRECT -> List.of();
            case SLIP, SPLIT -> action == AdminAction.COPY ? List.of() : List.of(target);
            case DISASTER ->
                action == AdminAction.RECOVER || action == AdminAction.REPLACE ? untouched : site.machines();
        };
        hit.forEach(blameless::remove);
        blameless.replaceAll((machine, _) -> machine.load());
        Situation now = inspector.inspect();
        assertThat(now.out())
                .as("nodes that are out without a cause")
                .noneMatch(node -> blameless.containsKey(node.machine()));
        site.writes().writeOff(node -> switch (kind) {
            case CORRECT, SLIP -> false;
            case SPLIT -> node.equals(target.load().node());
            case DISASTER -> true;
        });
        return now;
    }

    /** Runs the commands of a node's advice on a machine, while a quorum serves. That must cost the others nothing. */
    private Situation obey(Said advising, Machine machine, boolean withCertificates) {
        site.note("  obey the advice of " + advising.machine() + " on " + machine);
        blameless.remove(machine);
        List<Machine> others = inspector.inspect().endpoints().stream()
                .filter(each -> !each.equals(machine))
                .toList();
        machine.kill();
        others.forEach(Machine::write);
        machine.obey(AdvisedCommand.in(advising.detail()), withCertificates);
        Situation now = inspector.inspect();
        assertThat(now.endpoints()).as("the members that still serve").containsAll(others);
        return now;
    }

    /** That is what people try first. */
    private Situation tryARestart(Machine out) {
        site.note("  restart " + out);
        out.restart();
        Situation now = inspector.inspect();
        assertThat(now.out())
                .as("nodes that are out after the restart")
                .extracting(Said::machine)
                .contains(out);
        assertThat(site.writes().hasAcknowledged(out.load().node()))
                .as("%s took a write after its restart", out)
                .isFalse();
        return now;
    }
}
