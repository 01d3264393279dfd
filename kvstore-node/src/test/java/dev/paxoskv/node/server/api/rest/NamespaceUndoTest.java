package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.tools.backup.archive.ArchiveStore;
import dev.paxoskv.node.tools.backup.archive.ArchivedCluster;
import dev.paxoskv.node.tools.backup.archive.Archiving;
import dev.paxoskv.node.tools.backup.location.ArchiveLocation;
import dev.paxoskv.node.tools.undo.kubernetes.Manifest;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code paxoskv revert --namespace} and {@code --crd} against the REST API. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class NamespaceUndoTest extends HttpTestBase {
    private static final Manifest SHOP = Manifest.namespace("shop");
    private static final Manifest WEB = Manifest.of("Deployment", "deployments/shop/web");
    private static final Manifest CHILD =
            Manifest.of("ConfigMap", "configmaps/shop/child").ownedBy(WEB);
    private static final Manifest POD = Manifest.of("Pod", "pods/shop/p").controlledBy(WEB);
    private static final Manifest LATE =
            Manifest.of("Secret", "secrets/shop/late").ownedBy(SHOP);
    private static final Manifest SERVICE =
            Manifest.service("shop/web", "{'clusterIP': '10.96.0.5'}").ownedBy(WEB);
    private static final Manifest[] ALL = {SHOP, WEB, CHILD, POD, LATE, SERVICE};
    private static final String UNDO = "--namespace shop --yes";

    @TempDir
    Path directory;

    private final ArchivedCluster copy = ArchivedCluster.withId(LocalKeyValueService.CLUSTER.value());
    private ArchiveStore files;
    private Archiving archiving;

    @BeforeEach
    void beginArchive() throws IOException {
        files = new ArchiveLocation.InDirectory(directory.resolve("archive")).open();
        archiving = new Archiving(copy, files);
        archiving.step();
    }

    @AfterEach
    void closeArchive() throws IOException {
        files.close();
    }

    private static CommandLineRun paxoskv(String command) {
        return CommandLineRun.of((command + " --endpoints " + serverUrl()).split(" ", -1));
    }

    private CommandLineRun revert(String options) {
        return paxoskv("revert --pause 0s --work-dir " + directory + " " + options);
    }

    private static CommandLineRun done(CommandLineRun run) {
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run;
    }

    private static CommandLineRun incomplete(CommandLineRun run) {
        assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.CONFLICT);
        assertThat(run.errors()).contains("the revert is incomplete");
        return run;
    }

    private String refused(String options, int exitCode) {
        long before = store.applied().revision();
        CommandLineRun run = revert(options);
        assertThat(run.exitCode()).as(run.errors()).isEqualTo(exitCode);
        assertThat(store.applied().revision()).isEqualTo(before);
        assertThat(directory.toFile().list()).noneMatch(name -> name.endsWith(".plan"));
        return run.errors();
    }

    private void apply(Operation operation) {
        copy.write(operation);
        store.write(operation).join();
    }

    private void write(Manifest... objects) {
        Stream.of(objects).forEach(each -> apply(ArchivedCluster.put(each.key(), each.value())));
    }

    private void remove(Manifest... objects) {
        Stream.of(objects)
                .forEach(each -> apply(Operation.DeleteRange.of(each.key().getBytes(UTF_8))));
    }

    private void deleteNamespace() {
        write(SHOP.terminating());
        remove(WEB, CHILD, POD, LATE, SERVICE);
        write(SHOP.terminating());
        remove(SHOP);
    }

    /** Revision 7 is the last good one. */
    private void createAndDelete() {
        write(ALL);
        deleteNamespace();
    }

    private boolean exists(Manifest object) {
        return store.applied().get(object.key().getBytes(UTF_8)) != null;
    }

    /** Returns the revision at which an object has returned unchanged. */
    private long returned(Manifest object) {
        KeyValue found = Objects.requireNonNull(store.applied().get(object.key().getBytes(UTF_8)), object.key());
        assertThat(found.value()).asString(UTF_8).isEqualTo(object.value());
        return found.createRevision();
    }

    private void assertRestored() {
        assertThat(List.of(returned(WEB), returned(CHILD), returned(SHOP), returned(LATE)))
                .isSorted()
                .doesNotHaveDuplicates();
        assertThat(returned(SERVICE)).isLessThan(returned(SHOP));
        assertThat(exists(POD)).isFalse();
    }

    /** Lets a quota stop the command at an object, and returns the option that resumes it. */
    private String interruptAt(Manifest object) {
        done(paxoskv("quota set " + object.key() + " --max-bytes 1"));
        CommandLineRun stopped = revert(UNDO);
        assertThat(stopped.errors()).contains("quota", "keys are done");
        done(paxoskv("quota remove " + object.key()));
        return "--resume " + List.of(stopped.errors().strip().split(" ", -1)).getLast();
    }

    private String compactedWithArchive() {
        put("/other", "write");
        done(paxoskv("compact " + store.applied().revision()));
        return UNDO + " --archive " + directory.resolve("archive");
    }

    /** Archives the log, and then a snapshot. */
    private void archiveSnapshot() throws IOException {
        copy.pass(Duration.ofHours(1).plusSeconds(1));
        archiving.step();
    }

    @Test
    void bringsBackANamespaceFromTheHistoryOnlyOnce() {
        createAndDelete();
        assertThat(refused("--namespace shop", ExitCode.ERROR)).contains("Revert 5 keys?");

        CommandLineRun run = done(revert(UNDO));

        assertThat(run.text()).isEqualTo("""
                RESOURCE     RESTORE  KEEP  SKIP  LOST
                configmaps   1        0     0     0
                deployments  1        0     0     0
                namespaces   1        0     0     0
                pods         0        0     1     0
                secrets      1        0     0     0
                services     1        0     0     0
                back to revision 7: 5 to restore, 0 to keep, 1 to skip, 0 lost
                reverted 5 keys
                """);
        assertRestored();
        remove(CHILD, LATE);
        assertThat(refused(UNDO, ExitCode.CONFLICT)).contains("the namespace shop is back already", "incomplete");
    }

    @Test
    void usesTheLatestDeletionUnlessAPointIsGiven() {
        createAndDelete();
        write(SHOP.anew());
        assertThat(refused(UNDO, ExitCode.CONFLICT)).contains("nothing was changed", "exists again", "--to 7");
        write(SHOP.anew().terminating());
        assertThat(refused(UNDO, ExitCode.CONFLICT)).contains("still terminating");
        remove(SHOP);

        assertThat(done(revert("--namespace shop --dry-run")).text()).contains("back to revision 16: 1 to restore");
        assertThat(refused(UNDO + " --to 8", ExitCode.CONFLICT)).contains("already terminating");
        assertThat(refused(UNDO + " --to 15", ExitCode.CONFLICT)).contains("did not exist");
        done(revert(UNDO + " --to 7"));
        assertRestored();
    }

    @Test
    void searchesTheArchiveAcrossItsSnapshots() throws IOException {
        write(ALL);
        write(SHOP.terminating());
        archiveSnapshot();
        deleteNamespace();
        archiveSnapshot();
        write(Manifest.namespace("shop-2"));
        archiving.step();
        assertThat(Archiving.open(files).catalog().snapshots()).hasSize(3);
        String undo = compactedWithArchive();
        assertThat(refused(UNDO, ExitCode.ERROR)).contains("add --archive LOCATION or --snapshot FILE");

        assertThat(done(revert(undo)).errors()).contains("goes back to revision 7,", "before the deletion began");

        assertRestored();
        assertThat(refused(undo, ExitCode.OK)).contains("is back already");
    }

    @Test
    void usesTheEndOfAnArchiveThatLacksTheDeletion() throws IOException {
        write(ALL);
        archiving.step();
        deleteNamespace();

        assertThat(incomplete(revert(compactedWithArchive())).errors())
                .contains("back to revision 7, written at 2026-03-01T10:00:00Z", "later changes are unknown");
        assertRestored();
    }

    @Test
    void usesTheStateBeforeAGapThatHidesTheDeletion() throws IOException {
        write(ALL);
        archiving.step();
        deleteNamespace();
        copy.dropLog();
        archiving.step();
        archiving.step();
        assertThat(Archiving.open(files).catalog().gaps()).hasSize(1);

        assertThat(incomplete(revert(compactedWithArchive())).errors())
                .contains("back to revision 7, written at 2026-03-01T10:00:00Z", "later changes are unknown");
        assertRestored();
    }

    @Test
    void usesThePointOfASnapshot() throws IOException {
        write(ALL);
        Files.copy(copy.snapshot(), directory.resolve("nightly"));
        write(WEB.with("/spec", "{'replicas': 2}"));
        deleteNamespace();

        assertThat(done(revert(UNDO + " --snapshot " + directory.resolve("nightly")))
                        .errors())
                .contains("the snapshot ends at revision 7");
        assertRestored();
    }

    @Test
    void takesATimeFromTheClusterIfTheArchiveIsDamaged() throws IOException {
        store.dateWrites(ArchivedCluster.START);
        write(ALL);
        archiving.step();
        copy.pass(Duration.ofSeconds(10));
        store.dateWrites(ArchivedCluster.START + 10_000);
        deleteNamespace();
        archiving.step();
        String options = "--namespace shop --archive " + directory.resolve("archive") + " --to "
                + Instant.ofEpochMilli(ArchivedCluster.START + 5_000);
        assertThat(done(revert(options + " --dry-run")).errors())
                .contains("reading the archive")
                .doesNotContain("the cluster's history");
        String last = Archiving.open(files).catalog().segments().getLast().name();
        files.put(LocalKeyValueService.CLUSTER + "/" + last, new byte[1]);

        assertThat(done(revert(options + " --yes")).errors())
                .contains("used the cluster's history instead of the archive, because cannot use");
        assertRestored();
    }

    @Test
    void namesTheOtherWaysIfNoSourceHasThePoint() throws IOException {
        write(ALL);
        archiving.step();
        Files.copy(copy.snapshot(), directory.resolve("nightly"));
        deleteNamespace();
        String archive = compactedWithArchive();

        assertThat(refused(archive + " --to 9", ExitCode.ERROR))
                .contains("after the newest restorable", "paxoskv archive status", "reaches back to revision 16");
        assertThat(refused(UNDO + " --to 9 --snapshot " + directory.resolve("nightly"), ExitCode.ERROR))
                .contains("too new", "omit --to", "reaches back to revision 16")
                .doesNotContain("--only-deleted");
        done(revert(archive + " --to 7"));
        assertRestored();
    }

    @Test
    void stopsIfTheNamespaceIsCreatedJustBeforeATransaction() {
        createAndDelete();
        store.beforeWrites(() -> {
            if (exists(WEB)) {
                store.beforeWrites(() -> {});
                write(SHOP.anew());
            }
        });

        CommandLineRun run = revert(UNDO);

        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(run.errors()).contains("discarded the plan", "exists again", "--to 7");
        assertThat(Stream.of(CHILD, SERVICE, LATE)).noneMatch(this::exists);
    }

    @Test
    void doesNotResumeIntoANewNamespace() {
        createAndDelete();
        String resume = interruptAt(CHILD);
        write(SHOP.anew());

        assertThat(refused(resume, ExitCode.CONFLICT)).contains("exists again");
    }

    @Test
    void doesNotResumeIntoATerminatingNamespace() {
        createAndDelete();
        String resume = interruptAt(LATE);
        write(SHOP.terminating());

        assertThat(refused(resume, ExitCode.CONFLICT)).contains("still terminating");
    }

    @Test
    void doesNotResumeAfterAnotherRunOrAnotherDeletion() {
        createAndDelete();
        String early = interruptAt(CHILD);
        String late = interruptAt(LATE);
        assertThat(revert(early).errors()).contains("is back already");
        deleteNamespace();

        assertThat(refused(late, ExitCode.CONFLICT)).contains("was deleted again");
    }

    @Test
    void doesNotResumeOntoAnAddressThatWasTakenMeanwhile() {
        createAndDelete();
        String resume = interruptAt(CHILD);
        write(Manifest.service("other/thief", "{'clusterIP': '10.96.0.5'}"));

        assertThat(refused(resume, ExitCode.CONFLICT)).contains("10.96.0.5 now belongs to services other/thief");
        assertThat(incomplete(revert(UNDO)).text())
                .contains("cannot return: services shop/web: its cluster IP 10.96.0.5");
        assertThat(exists(SERVICE)).isFalse();
    }

    @Test
    void stopsIfADeviceIsTakenBetweenTwoStages() {
        Manifest claim = Manifest.deviceClaim("shop/gpu", "'device': 'gpu-0'").ownedBy(CHILD);
        Manifest first = Manifest.deviceClaim("shop/first", "'device': 'gpu-1'");
        write(SHOP, WEB, CHILD, claim, first);
        IntStream.range(0, 10).forEach(i -> write(Manifest.deviceClaim("other/" + i, "'device': 'tpu-" + i + "'")));
        remove(SHOP, WEB, CHILD, claim, first);
        store.beforeWrites(() -> {
            if (exists(WEB)) {
                store.beforeWrites(() -> {});
                write(Manifest.deviceClaim("other/gpu", "'device': 'gpu-0'"));
            }
        });

        CommandLineRun run = revert(UNDO);

        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(run.errors()).contains("discarded the plan", "gpu-0 now belongs to resourceclaims other/gpu");
        assertThat(exists(claim)).isFalse();
    }

    @Test
    void countsAClaimWithoutItsVolumeAsLostAndWritesIt() {
        Manifest claim = Manifest.claim("shop/data", "pv-1");
        write(SHOP, claim);
        remove(SHOP, claim);
        assertThat(refused("--namespace shop", ExitCode.ERROR)).contains("Revert 2 keys?");

        assertThat(incomplete(revert(UNDO)).text())
                .contains("1 to restore, 0 to keep, 0 to skip, 1 lost", "reverted 2 keys");
        assertThat(returned(claim)).isLessThan(returned(SHOP));
    }

    @Test
    void aResumeWritesAgainWhatWasDeletedMeanwhile() {
        createAndDelete();
        String resume = interruptAt(SHOP);
        write(SHOP.anew());
        remove(WEB, SHOP);
        remove(CHILD);
        done(paxoskv("compact " + store.applied().revision()));

        assertThat(done(revert(resume)).text()).isEqualTo("reverted 5 keys\n");
        assertRestored();
    }

    @Test
    void aNewRunFinishesAnInterruptedOne() {
        createAndDelete();
        interruptAt(CHILD);
        interruptAt(LATE);

        assertThat(done(revert(UNDO)).text()).endsWith("reverted 1 keys\n");
        assertRestored();
    }

    @Test
    void bringsBackACrdWithThousandsOfObjects() {
        Manifest crd = Manifest.crd("widgets.example.com");
        List<Manifest> widgets = IntStream.range(0, 2500)
                .mapToObj(i -> Manifest.of("Widget", "example.com/widgets/shop/w" + i))
                .toList();
        List<Manifest> secrets = widgets.stream()
                .map(owner -> Manifest.of("Secret", owner.path().replace("example.com/widgets", "secrets"))
                        .ownedBy(owner))
                .toList();
        Stream.of(List.of(SHOP, crd), widgets, secrets, List.of(crd.terminating()))
                .flatMap(List::stream)
                .forEach(each -> put(each.key(), each.value()));
        List.of("example.com/", "secrets/", crd.path())
                .forEach(path -> done(paxoskv("del --prefix /registry/" + path)));

        assertThat(done(revert("--crd widgets.example.com --yes")).text()).endsWith("reverted 5001 keys\n");

        assertThat(widgets).allMatch(each -> returned(each) < returned(crd));
        assertThat(secrets).allMatch(each -> returned(each) > returned(crd));
    }

    @Test
    void printsThePlanAndTheResultAsJson() {
        createAndDelete();

        assertThat(done(revert(UNDO + " -o json")).text().replace('"', '\'').lines())
                .startsWith("{'type':'key','action':'restore','key':'/registry/deployments/shop/web'}")
                .contains("{'type':'resource','resource':'pods','restore':0,'keep':0,'skip':1,'lost':0}")
                .endsWith(
                        "{'type':'plan','revision':'7','restore':5,'keep':0,'skip':1,'lost':0}",
                        "{'type':'result','reverted':5,'left':0}");
    }

    @Test
    void rejectsInvalidOptions() {
        createAndDelete();
        for (String options : List.of(
                "--namespace Shop",
                "--namespace a/b",
                "--namespace=",
                "--crd widgets",
                "--crd widgets.example.com --namespace shop",
                "--namespace shop --prefix a",
                "--namespace shop --atomic",
                "--namespace shop --include-leased",
                "--namespace shop --authors",
                "--namespace shop --resume x",
                "--namespace shop --from-cluster 1",
                "--prefix a --to 7",
                "--resume x --etcd-prefix /a")) {
            refused("--yes " + options, ExitCode.USAGE);
        }
        assertThat(paxoskv("revert --namespace shop --pause 61s").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(refused(UNDO + " --etcd-prefix /other", ExitCode.ERROR))
                .contains("check the name and --etcd-prefix");
    }
}
