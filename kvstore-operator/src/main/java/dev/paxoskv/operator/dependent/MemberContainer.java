package dev.paxoskv.operator.dependent;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PodTemplateSpec;
import dev.paxoskv.operator.api.v1alpha1.ProbeSpec;
import dev.paxoskv.operator.api.v1alpha1.ProbesSpec;
import dev.paxoskv.operator.job.Mounts;
import dev.paxoskv.operator.job.PodRestrictions;
import dev.paxoskv.operator.plan.TlsStage;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Lifecycle;
import io.fabric8.kubernetes.api.model.LifecycleBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The container in which a member runs. */
final class MemberContainer {

    /** The name of the volume with the certificate. */
    static final String TLS = "tls";

    /** The directory of the certificate in the container. */
    static final String TLS_PATH = "/etc/paxoskv/tls";

    /** The volume with the certificate of the user root, for commands that users run in the container. */
    static final String ROOT_TLS = "root-tls";

    static final String ROOT_TLS_PATH = "/etc/paxoskv/root-tls";

    private static final int LINGER_SECONDS = 3;
    private static final ProbeSpec STARTUP = new ProbeSpec(5, 3, 120);
    private static final ProbeSpec LIVENESS = new ProbeSpec(10, 3, 6);
    private static final ProbeSpec READINESS = new ProbeSpec(2, 3, 2);

    private final PodTemplateSpec extra;
    private final MemberEnvironment environment;
    private final TlsStage tls;

    MemberContainer(PaxosKVCluster cluster, MemberOptions options) {
        this.extra = Objects.requireNonNullElse(cluster.getSpec().podTemplate(), PodTemplateSpec.NONE);
        this.environment = new MemberEnvironment(cluster, MemberPod.DATA, options);
        this.tls = options.tls();
    }

    Container build(String image, String pullPolicy, ResourceRequirements resources) {
        ProbesSpec probes = Objects.requireNonNullElse(extra.probes(), new ProbesSpec(null, null, null));
        return new ContainerBuilder()
                .withName("paxoskv")
                .withImage(image)
                .withImagePullPolicy(pullPolicy)
                .withArgs("node")
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withPorts(port("peer", Names.PEER_PORT), port("http", Names.HTTP_PORT), port("grpc", Names.GRPC_PORT))
                .withEnv(environment.variables())
                .withResources(resources)
                .withSecurityContext(PodRestrictions.ofContainer(extra.containerSecurityContext()))
                .withStartupProbe(
                        probes.startup() == null
                                ? StartupProbe.build()
                                : probe("/q/health/live", probes.startup(), STARTUP))
                .withLivenessProbe(probe("/q/health/live", probes.liveness(), LIVENESS))
                .withReadinessProbe(probe("/q/health/ready", probes.readiness(), READINESS))
                .withLifecycle(shutdownDelay())
                .withVolumeMounts(mounts())
                .build();
    }

    /** Delays the shutdown of a pod, because clients still connect to it until they notice that it stops. */
    private static Lifecycle shutdownDelay() {
        return new LifecycleBuilder()
                .withNewPreStop()
                .withNewExec()
                .withCommand("sleep", Integer.toString(LINGER_SECONDS))
                .endExec()
                .endPreStop()
                .build();
    }

    private static ContainerPort port(String name, int port) {
        return new ContainerPortBuilder()
                .withName(name)
                .withContainerPort(port)
                .withProtocol("TCP")
                .build();
    }

    private Probe probe(String path, @Nullable ProbeSpec given, ProbeSpec defaults) {
        ProbeSpec times = Objects.requireNonNullElse(given, defaults);
        return new ProbeBuilder()
                .withNewHttpGet()
                .withPath(path)
                .withPort(new IntOrString("http"))
                .withScheme(tls == TlsStage.OFF ? null : "HTTPS")
                .endHttpGet()
                .withPeriodSeconds(either(times.periodSeconds(), defaults.periodSeconds()))
                .withTimeoutSeconds(either(times.timeoutSeconds(), defaults.timeoutSeconds()))
                .withFailureThreshold(either(times.failureThreshold(), defaults.failureThreshold()))
                .build();
    }

    private static @Nullable Integer either(@Nullable Integer given, @Nullable Integer otherwise) {
        return given == null ? otherwise : given;
    }

    private List<VolumeMount> mounts() {
        List<VolumeMount> mounts = new ArrayList<>();
        mounts.add(Mounts.of("data", MemberPod.DATA, false));
        mounts.add(Mounts.of("tmp", "/tmp", false));
        if (tls != TlsStage.OFF) {
            mounts.add(Mounts.of(TLS, TLS_PATH, true));
            mounts.add(Mounts.of(ROOT_TLS, ROOT_TLS_PATH, true));
        }
        if (extra.volumes() != null) {
            extra.volumes().forEach(volume -> mounts.add(Mounts.of(volume.name(), volume.mountPath(), true)));
        }
        return mounts;
    }
}
