package dev.paxoskv.node.fuzzing;

import dev.paxoskv.client.internal.http.ClientTargets;
import dev.paxoskv.node.data.codec.CodecTargets;
import dev.paxoskv.node.data.snapshot.SnapshotTargets;
import dev.paxoskv.node.data.snapshot.etcd.EtcdTargets;
import dev.paxoskv.node.data.storage.mvstore.JournalTargets;
import dev.paxoskv.node.platform.tls.TlsTargets;
import dev.paxoskv.node.server.admission.BoundsTargets;
import dev.paxoskv.node.server.api.rest.v1.RestTargets;
import dev.paxoskv.node.server.config.ConfigTargets;
import dev.paxoskv.node.server.port.gateway.GatewayTargets;
import dev.paxoskv.node.server.port.grpc.GrpcTargets;
import dev.paxoskv.node.server.service.auth.AuthTargets;
import dev.paxoskv.node.statemachine.TableTargets;
import dev.paxoskv.node.tools.backup.archive.ArchiveTargets;
import dev.paxoskv.node.tools.backup.encryption.EncryptionTargets;
import dev.paxoskv.node.tools.follow.WatchTargets;
import dev.paxoskv.node.tools.imports.ImportTargets;
import dev.paxoskv.node.undo.PlanTargets;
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
