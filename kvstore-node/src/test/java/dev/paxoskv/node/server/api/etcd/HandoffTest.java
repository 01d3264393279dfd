package dev.paxoskv.node.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HandoffTest {
    @Test
    void keepsNoReferenceToATakenMessage() {
        Handoff<String> handoff = new Handoff<>("list");

        assertThat(handoff.take()).isEqualTo("list");
        assertThat(handoff).hasAllNullFieldsOrProperties();
    }
}
