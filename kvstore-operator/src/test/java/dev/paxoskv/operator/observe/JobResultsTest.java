package dev.paxoskv.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.plan.VolumeContent;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the operator reads the termination messages of its jobs. */
class JobResultsTest {

    private static final String VOLUME = """
        {"empty":false,"cluster_id":"c","member_id":"m","config_epoch":"3","removed":true,"last_index":"9","voters":["v"]}
        """;

    @Test
    void readsVolumes() {
        assertThat(RecoveryViews.content(VOLUME))
                .isEqualTo(new VolumeContent("c", "m", 3, Set.of("v"), true, false, 9));
        assertThat(RecoveryViews.content(VOLUME.replace("removed", "rolled_back")))
                .isEqualTo(new VolumeContent("c", "m", 3, Set.of("v"), false, true, 9));
        assertThat(RecoveryViews.content("{\"empty\":true}")).isEqualTo(VolumeContent.EMPTY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster_id", "config_epoch", "last_index"})
    void comparesNoVolumeWithAMissingField(String field) {
        assertThat(RecoveryViews.content(VOLUME.replace(field, "other"))).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "killed", "[]", "{}", "{\"keys\":", "{\"done_before\":true}"})
    void ignoresOtherMessages(String message) {
        assertThat(RecoveryViews.content(message)).isNull();
        assertThat(RestoreResult.describe(message)).isEmpty();
    }

    @Test
    void namesTheSourceOfARestore() {
        assertThat(RestoreResult.describe("{\"keys\":\"0\",\"revision\":\"4\",\"from_cluster_id\":\"c\"}"))
                .isEqualTo("0 keys of cluster c, at revision 4");
        assertThat(RestoreResult.describe("{\"keys\":\"2\",\"revision\":\"4\",\"from_etcd\":{}}"))
                .isEqualTo("2 keys of etcd, at revision 4");
    }
}
