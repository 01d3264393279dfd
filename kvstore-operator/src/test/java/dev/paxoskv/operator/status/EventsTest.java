package dev.paxoskv.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesCrudDispatcher;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.mockwebserver.Context;
import io.fabric8.mockwebserver.MockWebServer;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

/** Tests the log lines of events. */
class EventsTest {

    private final List<String> lines = new CopyOnWriteArrayList<>();

    private final Handler handler = new Handler() {
        @Override
        public void publish(LogRecord line) {
            if (line.getMessage().contains("logged/")) {
                lines.add(line.getLevel() + " " + line.getMessage());
            }
        }

        @Override
        public void flush() {
            // Nothing is buffered.
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    };

    @Test
    void logsActionsAndEachWarningOnce() {
        PaxosKVCluster cluster = new PaxosKVCluster();
        cluster.setMetadata(
                new ObjectMetaBuilder().withName("demo").withNamespace("logged").build());
        KubernetesMockServer server = new KubernetesMockServer(
                new Context(), new MockWebServer(), new HashMap<>(), new KubernetesCrudDispatcher(), false);
        server.init();
        Logger log = Logger.getLogger(Events.class.getName());
        log.addHandler(handler);
        try (KubernetesClient client = server.createClient()) {
            Events events = new Events(client, Clock.systemUTC());
            events.tell(cluster, false, "RestartPod", "restarted pod demo-2");
            events.tell(cluster, true, "MemberDown", "members are not ready: demo-1");
            events.tell(cluster, true, "MemberDown", "members are not ready: demo-1");
        } finally {
            log.removeHandler(handler);
            server.destroy();
        }
        assertThat(lines)
                .containsExactly(
                        "INFO PaxosKVCluster logged/demo: RestartPod: restarted pod demo-2",
                        "WARN PaxosKVCluster logged/demo: MemberDown: members are not ready: demo-1");
    }
}
