package dev.paxoskv.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.placement.Places;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlacementConditionsTest {
    @ParameterizedTest
    @CsvSource({
        "1a 2b 3c, , True Spread",
        "1 2 3, , True Spread",
        "1a 2a 3b 4b 5c, , True Spread",
        "1a 2a 3b, , False QuorumInOneZone",
        "1a 1a 3b, , False QuorumOnOneNode",
        "1a, , False TooFewVoters",
        "1 1 3, forbidden, False QuorumOnOneNode",
        "1 2 3, forbidden, Unknown PlacementUnknown"
    })
    void judgesNodesAndZones(String voters, @Nullable String unreadable, String expected) {
        Map<Integer, Places.Place> pods = new HashMap<>();
        for (String voter : voters.split(" ", -1)) {
            pods.put(
                    pods.size(),
                    new Places.Place(voter.substring(0, 1), voter.length() > 1 ? voter.substring(1) : null));
        }

        Condition condition = new PlacementConditions(
                        new Places(pods, unreadable, null),
                        List.copyOf(pods.keySet()),
                        new ConditionList(null, 1L, Instant.EPOCH))
                .faultTolerant();

        assertThat(condition.getStatus() + " " + condition.getReason()).isEqualTo(expected);
    }
}
