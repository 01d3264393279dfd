package dev.paxoskv.node.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.tools.follow.Strangers.Barrier;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StrangersTest {
    @ParameterizedTest
    @CsvSource({
        "NONE, NONE",
        "NONE, LOGIN",
        "NONE, UNKNOWN",
        "LOGIN, LOGIN",
        "LOGIN, CERTIFICATE",
        "UNKNOWN, CERTIFICATE"
    })
    void aNodeMayBeAsStrictAsEtcdOrStricter(Barrier etcd, Barrier node) {
        assertThat(strangers(etcd, node).openings()).isEmpty();
        assertThat(strangers(etcd, node).closures()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "LOGIN, NONE, requires a login",
        "CERTIFICATE, NONE, --client-cert-auth",
        "CERTIFICATE, LOGIN, --client-cert-auth",
        "LOGIN, UNKNOWN, cannot check",
        "UNKNOWN, NONE, cannot check"
    })
    void aNodeMustNotAdmitMoreThanEtcd(Barrier etcd, Barrier node, String advice) {
        assertThat(strangers(etcd, node).openings()).singleElement().asString().contains(advice);
    }

    @ParameterizedTest
    @CsvSource({"NONE, LOGIN_REQUIRED=false", "CERTIFICATE, --client-cert-auth"})
    void aNodeThatServesOnlyRootGetsTheSettingThatMatchesEtcd(Barrier etcd, String advice) {
        Strangers strangers = strangers(etcd, Barrier.ROOT_ONLY);
        assertThat(strangers.openings()).isEmpty();
        assertThat(strangers.closures()).singleElement().asString().contains(advice);
    }

    private static Strangers strangers(Barrier etcd, Barrier node) {
        return new Strangers(etcd, List.of(new Strangers.Tried(URI.create("https://n1:5000"), node)));
    }
}
