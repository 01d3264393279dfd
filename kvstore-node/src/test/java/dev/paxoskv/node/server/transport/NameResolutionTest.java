package dev.paxoskv.node.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import org.junit.jupiter.api.Test;

/** Tests how gRPC resolves the host names of peers. */
class NameResolutionTest {

    /** A library can replace gRPC's own resolver. One of them also looks for load balancers, which delays each connection. */
    @Test
    void asksDnsOnlyForAddresses() {
        NameResolverProvider resolver =
                NameResolverRegistry.getDefaultRegistry().getProviderForScheme("dns");
        assertThat(resolver.getClass().getName()).isEqualTo("io.grpc.internal.DnsNameResolverProvider");
    }
}
