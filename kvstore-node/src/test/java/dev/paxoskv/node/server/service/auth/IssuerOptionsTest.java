package dev.paxoskv.node.server.service.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class IssuerOptionsTest {
    @Test
    void groupsNeedAnotherPrefixThanUsers() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> options("oidc:", "groups", "oidc:"))
                .withMessageContaining("--oidc-groups-prefix");
        assertThatIllegalArgumentException().isThrownBy(() -> options("", "groups", ""));
        assertThat(options("person:", "groups", "oidc:").groupsPrefix()).isEqualTo("oidc:");
        assertThat(options("oidc:", null, "oidc:").groupsClaim()).isNull();
    }

    private static IssuerOptions options(String userPrefix, @Nullable String groupsClaim, String groupsPrefix) {
        return new IssuerOptions(
                "https://issuer", "kv", "sub", userPrefix, groupsClaim, groupsPrefix, null, null, null);
    }
}
