package dev.paxoskv.node.tools.undo.kubernetes;

import static dev.paxoskv.node.tools.undo.kubernetes.Manifest.claim;
import static dev.paxoskv.node.tools.undo.kubernetes.Manifest.deviceClaim;
import static dev.paxoskv.node.tools.undo.kubernetes.Manifest.runningPod;
import static dev.paxoskv.node.tools.undo.kubernetes.Manifest.service;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a plan says of objects whose device, address or room has been given to others. */
class AllocationsTest extends PlannerTestBase {
    private static final Manifest POD = runningPod("shop/p");
    private static final Manifest OTHER = runningPod("other/o").controlledBy(WEB);

    @BeforeEach
    void deleteNamespace() {
        deleted(SHOP);
        untouched(Manifest.of("Node", "minions/n1")
                .with("/status/allocatable", "{'cpu': '2', 'memory': '1Gi', 'example.com/gpu': '1', 'pods': '3'}"));
    }

    private void assertLostUnlessEmpty(Manifest object, String reason) {
        if (reason.isEmpty()) {
            assertRestored(object);
        } else {
            assertLost(object, reason);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'device': 'a'                      | 'device': 'a'                      | its device d/n1/a now belongs to resourceclaims other/o
            'device': 'a'                      | 'device': 'b'                      | ""
            'device': 'a', 'adminAccess': true | 'device': 'a'                      | ""
            'device': 'a'                      | 'device': 'a', 'adminAccess': true | ""
            'device': 'a', 'shareID': '1'      | 'device': 'a', 'shareID': '2'      | ""
            'device': 'a', 'shareID': '1'      | 'device': 'a'                      | its device d/n1/a now belongs
            """)
    void aDeviceHasOneClaim(String own, String other, String reason) {
        deleted(deviceClaim("shop/gpu", own));
        created(deviceClaim("other/o", other));

        assertLostUnlessEmpty(deviceClaim("shop/gpu", own), reason);
    }

    @Test
    void aDeviceThatCannotBeCheckedDoesNotReturn() {
        Manifest gpu = deviceClaim("shop/gpu", "'device': 'a'");
        deleted(gpu);
        created(deviceClaim("other/o", "'device': 'b'").encrypted());
        assertLost(gpu, "its device d/n1/a may belong to resourceclaims other/o");

        deleted(gpu.encrypted());
        assertLost(gpu, "it is encrypted or unreadable, so its device is unknown");
    }

    @Test
    void aPodDoesNotPublishTheAddressOfAnother() {
        Manifest other = OTHER.with("/status", "{'podIP': '10.0.0.6', 'podIPs': [{'ip': 'fd00::5'}]}");
        deleted(POD.with("/status", "{'podIP': '10.0.0.5', 'podIPs': [{'ip': '10.0.0.5'}, {'ip': 'fd00::5'}]}"));
        created(other);
        assertLost(POD, "its IP address fd00::5 now belongs to pods other/o");

        created(other.with("/status", "{'phase': 'Succeeded'}"));
        assertRestored(POD);
        created(other.with("/spec", "{'hostNetwork': true}"));
        assertRestored(POD);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'hostPort': 80}                       | {'hostPort': 80}                       | its host port 80/TCP on n1 now belongs
            {'hostPort': 80}                       | {'hostPort': 80, 'protocol': 'UDP'}    | ""
            {'containerPort': 80}                  | {'containerPort': 80}                  | ""
            {'hostPort': 80, 'hostIP': '10.0.0.1'} | {'hostPort': 80}                       | its host port 80/TCP on n1 now belongs
            {'hostPort': 80, 'hostIP': '10.0.0.1'} | {'hostPort': 80, 'hostIP': '10.0.0.1'} | its host port 80/TCP on n1 at 10.0.0.1
            {'hostPort': 80, 'hostIP': '10.0.0.1'} | {'hostPort': 80, 'hostIP': '10.0.0.2'} | ""
            """)
    void aHostPortHasOnePodOnEachNode(String own, String other, String reason) {
        String ports = "{'containers': [{'ports': [%s]}]}";
        deleted(POD.with("/spec", ports.formatted(own)));
        created(
                OTHER.with("/spec", ports.formatted(other)),
                runningPod("other/far").with("/spec", ports.formatted(own)).with("/spec", "{'nodeName': 'n2'}"));

        assertLostUnlessEmpty(POD, reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'cpu': '1500m'}         | {'cpu': '0.5'}           | ""
            {'cpu': '1501m'}         | {'cpu': '0.5'}           | its request for cpu on n1 does not fit
            {'memory': '1G'}         | {'memory': '70Mi'}       | ""
            {'memory': '1e9'}        | {'memory': '71Mi'}       | its request for memory on n1 does not fit
            {'example.com/gpu': '1'} | {'cpu': '1'}             | ""
            {'example.com/gpu': '1'} | {'example.com/gpu': '1'} | its request for example.com/gpu on n1
            """)
    void aPodMustFitOnItsNode(String own, String other, String reason) {
        String requests = "{'containers': [{'resources': {'requests': %s}}]}";
        deleted(POD.with("/spec", requests.formatted(own)));
        created(OTHER.with("/spec", requests.formatted(other)));

        assertLostUnlessEmpty(POD, reason);
    }

    @Test
    void onlySidecarsAddToTheRequestsOfTheContainers() {
        String spec = "{'containers': [{'resources': {'requests': {'cpu': '1'}}}],"
                + " 'initContainers': [{'restartPolicy': %s, 'resources': {'requests': {'cpu': '2'}}}]}";
        deleted(POD.with("/spec", spec.formatted("null")));
        assertRestored(POD);

        deleted(POD.with("/spec", spec.formatted("'Always'")));
        assertLost(POD, "its request for cpu");
    }

    @Test
    void podsThatReturnTakeRoomToo() {
        created(OTHER);
        deleted(POD, runningPod("shop/q"), runningPod("shop/r"));

        assertThat(plan(NAMESPACE).losses()).singleElement().asString().startsWith("pods shop/r: its request for pods");
    }

    @Test
    void readsAllVolumesWithOneRangeAndNoPodsWithoutNeed() {
        created(OTHER);
        IntStream.range(0, 1000).forEach(i -> {
            deleted(claim("shop/c" + i, "pv-" + i));
            untouched(claim("shop/c" + i, "pv-" + i).volume());
        });

        assertThat(losses(NAMESPACE)).isEmpty();
        assertThat(now.ranges).isLessThan(10);
        assertThat(now.valuesRead).hasSize(1000);
    }

    @Test
    void theReadsForTheWritesGrowOnlyAsFastAsTheWrites() {
        int services = 4000;
        Hazards hazards = new Hazards(NAMESPACE, now);
        for (int i = 0; i < services; i++) {
            hazards = hazards.isSpent() ? new Hazards(NAMESPACE, now) : hazards;
            Manifest next = service("shop/s" + i, "{'clusterIP': 'fd00::" + i + "'}");
            hazards.check(next.key().getBytes(UTF_8), next.value().getBytes(UTF_8));
            created(next);
        }

        assertThat(now.valuesRead).hasSizeBetween(services, 3 * services);
    }
}
