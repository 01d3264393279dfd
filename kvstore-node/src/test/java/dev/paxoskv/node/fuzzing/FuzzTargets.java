package dev.paxoskv.node.fuzzing;

import dev.paxoskv.client.internal.http.ClientTargets;
import dev.paxoskv.node.admission.BoundsTargets;
import dev.paxoskv.node.api.rest.v1.RestTargets;
import dev.paxoskv.node.archive.ArchiveTargets;
import dev.paxoskv.node.archive.encryption.EncryptionTargets;
import dev.paxoskv.node.codec.CodecTargets;
import dev.paxoskv.node.config.ConfigTargets;
import dev.paxoskv.node.follow.WatchTargets;
import dev.paxoskv.node.imports.ImportTargets;
import dev.paxoskv.node.port.gateway.GatewayTargets;
import dev.paxoskv.node.port.grpc.GrpcTargets;
import dev.paxoskv.node.revert.PlanTargets;
import dev.paxoskv.node.service.auth.AuthTargets;
import dev.paxoskv.node.snapshot.SnapshotTargets;
import dev.paxoskv.node.snapshot.etcd.EtcdTargets;
import dev.paxoskv.node.statemachine.TableTargets;
import dev.paxoskv.node.storage.mvstore.JournalTargets;
import dev.paxoskv.node.tls.TlsTargets;
import java.util.List;
import java.util.stream.Stream;

/** All parsers of untrusted input. */
final class FuzzTargets {
    private FuzzTargets() {}

    /** Returns the parsers whose names contain a text, always in the same order. */
    static List<FuzzTarget> named(String text) {
        return Stream.of(
                        CodecTargets.all(),
                        JournalTargets.all(),
                        SnapshotTargets.all(),
                        ArchiveTargets.all(),
                        EtcdTargets.all(),
                        TableTargets.all(),
                        RestTargets.all(),
                        PlanTargets.all(),
                        ImportTargets.all(),
                        EncryptionTargets.all(),
                        GatewayTargets.all(),
                        GrpcTargets.all(),
                        AuthTargets.all(),
                        ConfigTargets.all(),
                        TlsTargets.all(),
                        ClientTargets.all(),
                        WatchTargets.all(),
                        BoundsTargets.all())
                .flatMap(List::stream)
                .filter(target -> target.name().contains(text))
                .toList();
    }
}
