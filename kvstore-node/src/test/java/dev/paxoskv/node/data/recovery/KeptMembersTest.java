package dev.paxoskv.node.data.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.data.codec.StandingCodec;
import dev.paxoskv.node.data.storage.HistoryFile;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.paxos.formation.Invitation;
import dev.paxoskv.node.paxos.formation.JournalMark;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Standing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code recover --keep-members} does to the directories of the survivor and of an invited member. */
@Tag("ci")
class KeptMembersTest {
    private static final Invitation INVITATION = new Invitation(Cluster.ID, "b.invalid:1");

    @TempDir
    private Path directory;

    @BeforeEach
    void fill() {
        try (Cluster cluster = new Cluster(directory)) {
            Configuration first = cluster.storage().genesis().orElseThrow().configuration();
            Member learner = new Member(new MemberId(4), "d", Member.Role.LEARNER, "d.invalid:1", "d:2", "d:3");
            cluster.chosen(1, 5).chosen(6, first.after(new Change.AddLearner(learner)));
        }
    }

    @Test
    void reservesThePlacesOfTheOthersInTheirRolesOnce() {
        assertThat(recover().text())
                .contains("b.invalid:1, c.invalid:1, d.invalid:1", "one at a time", "could still serve the old data");
        Survivor founder = inspect(directory);
        assertThat(founder.configuration().voters()).containsExactly(founder.member());
        assertThat(founder.configuration().featureLevel()).isEqualTo(FeatureLevel.RESERVATIONS.number());
        assertThat(founder.configuration().members())
                .filteredOn(Member::awaitsPromotion)
                .extracting(Member::peerAddress)
                .containsExactlyInAnyOrder("b.invalid:1", "c.invalid:1");
        assertThat(SavedStanding.replaced(directory, founder.member())).contains(Cluster.ID);

        assertThat(recover().errors()).contains("Nothing was changed");
        assertThat(inspect(directory).genesis()).isEqualTo(founder.genesis());
    }

    @Test
    void describesTheDataThatItKeeps() throws IOException {
        long last = inspect(directory).goesOnTo();
        Path kept = directory.resolve("before-recovery-1");
        assertThat(recover().errors()).doesNotContain("cannot check");
        assertThat(KeptData.in(directory))
                .containsExactly(new KeptData(kept.toString(), Cluster.ID.toString(), last, KeptData.Role.SURVIVOR));
        assertThat(inspect(kept).goesOnTo()).isEqualTo(last);

        Files.writeString(kept.resolve("recovery"), "cut off");
        assertThat(KeptData.in(directory)).extracting(KeptData::role).containsExactly(KeptData.Role.UNKNOWN);
    }

    @Test
    void rejectsACopy() {
        assertThat(recover("--replaces=none").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(recover("--replaces=" + Cluster.ID, "--peer=copy.invalid:1").exitCode())
                .isEqualTo(ExitCode.USAGE);
        assertThat(recover("--replaces=" + Cluster.ID, "--peer=a.invalid:1").exitCode())
                .isZero();
    }

    @Test
    void takesARolledBackSurvivorOnlyOnRequest() throws IOException {
        MemberId member = inspect(directory).member();
        Standing standing = new Standing(member, Standing.State.empty(), 1, 0);
        standing.journal().heard(new JournalMark(member, 1, 0), 0);
        new HistoryFile(directory).write(StandingCodec.encode(member, standing.state()));
        assertThat(recover().errors()).contains("was rolled back", "Nothing was changed");
        assertThat(recover("--allow-rolled-back").exitCode()).isZero();
        assertThat(KeptData.in(directory))
                .extracting(KeptData::role)
                .containsExactly(KeptData.Role.INCOMPLETE_SURVIVOR);
    }

    @Test
    void anInvitedMemberKeepsItsOldData() {
        Survivor before = inspect(directory);
        assertThat(inspect(accepted().accept(INVITATION))).isEqualTo(before);
        assertWaitsToJoin();
        accepted().forget();
        assertThat(accepted().pending()).isEmpty();
    }

    @Test
    void theOldDataGetsTheHighestNumber() throws IOException {
        Survivor before = inspect(directory);
        Path earlier = Files.createDirectory(directory.resolve("before-recovery-2"));
        Files.createFile(directory.resolve("before-recovery-7.tar"));

        assertThat(accepted().accept(INVITATION)).hasFileName("before-recovery-3");
        assertThat(inspect(directory.resolve("before-recovery-3"))).isEqualTo(before);
        assertThat(earlier).isEmptyDirectory();
    }

    @Test
    void aCrashBeforeTheMoveLeavesTheOldData() {
        Survivor before = inspect(directory);
        Path fresh = prepareEmptyData();
        accepted().save(INVITATION);
        accepted().resume();
        assertThat(inspect(directory)).isEqualTo(before);
        assertThat(fresh).doesNotExist();
    }

    @Test
    void aStartCompletesOnlyItsOwnInterruptedMove() throws IOException {
        Survivor before = inspect(directory);
        Path fresh = prepareEmptyData();
        Path kept = Files.createDirectory(directory.resolve("before-recovery-1"));
        Files.move(directory.resolve("paxoskv.mv"), kept.resolve("paxoskv.mv"));
        accepted().resume();
        assertThat(fresh).exists();

        accepted().save(INVITATION);
        assertWaitsToJoin();
        assertThat(inspect(kept)).isEqualTo(before);
    }

    private Path prepareEmptyData() {
        Path fresh = directory.resolve("new-data.complete");
        Cluster.ENGINE.open(fresh, StorageOptions.defaults()).close();
        return fresh;
    }

    private void assertWaitsToJoin() {
        accepted().resume();
        assertThat(QuorumLoss.inspect(directory, Cluster.ENGINE)).isEmpty();
        assertThat(accepted().pending()).contains(INVITATION);
    }

    private AcceptedInvitation accepted() {
        return new AcceptedInvitation(directory, Cluster.ENGINE);
    }

    private static Survivor inspect(Path data) {
        return QuorumLoss.inspect(data, Cluster.ENGINE).orElseThrow();
    }

    private CommandLineRun recover(String... options) {
        return CommandLineRun.of(Stream.concat(
                        Stream.of(
                                "recover",
                                "--data-dir=" + directory,
                                "--acknowledge-data-loss=" + Cluster.ID,
                                "--assume-stopped",
                                "--keep-members"),
                        Stream.of(options))
                .toArray(String[]::new));
    }
}
