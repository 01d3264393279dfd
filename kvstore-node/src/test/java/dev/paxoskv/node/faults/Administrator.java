package dev.paxoskv.node.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Carries out an {@link AdminAction}. All nodes run afterwards. */
record Administrator(Site site, Supplier<Repair.Founder> founder) {

    /**
     * Acts on a member.
     *
     * @param others the other members that serve
     */
    void act(AdminAction action, Machine target, List<Machine> others) {
        Runnable procedure = switch (action) {
            case RESTART -> () -> restart(target, target::stop);
            case RESTART_ALL -> () -> restartAll(Machine::kill);
            case MOVE -> () -> move(target, others);
            case REHEARSE -> () -> rehearse(target);
            case REUSE_ADDRESS -> () -> reuseAddress(target, others);
            case REMOVE -> () -> risk(others, "member", "remove", target.name());
            case WIPE -> () -> restart(target, target::wipe);
            case COPY -> () -> copy(target);
            case ROLL_BACK -> () -> rollBack(target);
            case MOVE_UNANNOUNCED -> () -> restart(target, target::readdress);
            case MISTYPE ->
                () -> risk(others, "member", "update", target.name(), "--peer=" + new Machine(site, "unused").peer());
            case REFOUND -> () -> startAlone(target, target::wipe);
            case ROLL_BACK_FOUNDER ->
                () -> startAlone(
                        target, () -> target.install(target.copyOf(founder.get().image())));
            case RESTORE_ONE -> () -> restart(target, () -> target.restore(snapshot(target)));
            case RESTORE_EACH -> () -> restoreEach(snapshot(target));
            case FORK -> () -> fork(target, others);
            case RESTORE_OVER_MAJORITY -> () -> restart(target, () -> restoreOver(target, target::tryToRestore));
            case RECOVER -> () -> replace(target, others, target::recover);
            case REPLACE ->
                () -> restoreOver(target, (file, id) -> replace(target, others, () -> target.restore(file, id)));
            case ROLL_BACK_ALL -> () -> rollBackAll(target, others);
        };
        procedure.run();
    }

    private static void restart(Machine target, Runnable change) {
        change.run();
        target.start();
    }

    private static void startAlone(Machine target, Runnable change) {
        change.run();
        target.startWith(List.of(target));
    }

    private void restartAll(Consumer<Machine> change) {
        site.machines().forEach(change);
        site.machines().forEach(Machine::start);
    }

    private void move(Machine target, List<Machine> others) {
        target.readdress();
        site.command(others, target.withAddresses("member", "update", target.name()));
        target.start();
    }

    /** The cluster may refuse the command if a node is out already, and must keep its quorum in any case. */
    private void risk(List<Machine> others, String... command) {
        CommandLineRun run = site.attempt(
                others,
                Stream.concat(Stream.of(command), Stream.of("--wait-timeout=10s"))
                        .toArray(String[]::new));
        site.note("  paxoskv " + String.join(" ", command) + ": exit code " + run.exitCode() + " "
                + run.errors().strip());
        assertThat(run.exitCode()).isIn(ExitCode.OK, ExitCode.CONFLICT, ExitCode.UNAVAILABLE);
        if (others.size() == site.machines().size() - 1) {
            assertThat(run.exitCode()).as(run::errors).isNotEqualTo(ExitCode.CONFLICT);
        }
        others.forEach(Machine::write);
    }

    private void rehearse(Machine original) {
        Machine rehearsal = site.newMachine(original.name());
        rehearsal.restore(snapshot(original));
        rehearsal.start();
        rehearsal.write();
        assertThat(new Inspector(site).inspect().out())
                .as("nodes that the rehearsal has disturbed")
                .isEmpty();
        rehearsal.write();
        assertThat(rehearsal.load().exclusions())
                .as("exclusions of the rehearsal")
                .isEmpty();
        rehearsal.wipe();
    }

    /** The copy names its original as replaced, like one that release 0.3 has recovered. */
    private void reuseAddress(Machine target, List<Machine> others) {
        Machine copy = site.newMachine(target.name());
        copy.install(target.image());
        copy.recoverBeside(site.machines());
        target.stop();
        copy.startAt(target);
        copy.write();
        others.forEach(each -> Eventually.holds(
                () -> assertThat(copy.load().node().process().output()).contains("rejected peer " + each.name())));
        others.forEach(Machine::write);
        copy.wipe();
        target.start();
    }

    private void rollBackAll(Machine newest, List<Machine> others) {
        // a leader hears of each vote at once, and a follower only with the next probe
        site.command(others, "leader", "transfer", newest.name());
        Map<Machine, Path> images = new HashMap<>();
        others.forEach(each -> images.put(each, each.image()));
        others.forEach(Machine::write);
        newest.stop();
        images.forEach(Machine::install);
        newest.start();
        Eventually.get(() -> Situation.Said.by(newest));
        others.forEach(Machine::start);
    }

    private void copy(Machine original) {
        Machine copy = site.newMachine(original.name());
        copy.install(original.image());
        site.machines().add(copy);
        copy.start();
    }

    private static void rollBack(Machine target) {
        Path image = target.image();
        target.write();
        target.stop();
        target.install(image);
        target.start();
    }

    private void restoreEach(Path snapshot) {
        restartAll(each -> each.restore(snapshot));
    }

    private static void fork(Machine target, List<Machine> others) {
        List<Machine> absent = others.subList(0, others.size() / 2);
        List<Machine> witnesses = others.subList(others.size() / 2, others.size());
        absent.forEach(Machine::kill);
        Path image = target.image();
        witnesses.forEach(Machine::write);
        witnesses.forEach(Machine::stop);
        target.install(image);
        target.start();
        absent.forEach(Machine::start);
        absent.forEach(Machine::write);
        witnesses.forEach(Machine::start);
    }

    private void restoreOver(Machine target, BiConsumer<Path, String> restore) {
        restore.accept(snapshot(target), Situation.Said.by(target).cluster());
    }

    private void replace(Machine target, List<Machine> others, Runnable foundCluster) {
        site.machines().forEach(Machine::kill);
        foundCluster.run();
        target.start();
        target.write();
        others.forEach(Machine::start);
    }

    private Path snapshot(Machine source) {
        Path file = site.newPath("snapshot");
        site.command(List.of(source), "snapshot", "save", file.toString());
        return file;
    }
}
