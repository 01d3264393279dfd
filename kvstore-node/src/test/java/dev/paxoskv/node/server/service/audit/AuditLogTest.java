package dev.paxoskv.node.server.service.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AuditLogTest {
    private final List<String> lines = new ArrayList<>();
    private Instant now = Instant.parse("2026-01-02T03:04:05.678901Z");
    private final AuditLog log = AuditLog.to(lines::add, () -> now);

    private AuditedRequest request(String request) {
        return new AuditedRequest(log, "rest", "10.0.0.1:5000", request);
    }

    @Test
    void administrationHasAnEntryWithItsOutcome() {
        AuditedRequest request = request("POST /api/v1/auth/users");
        request.from("root");
        request.administers("add user \"alice\"");
        request.ended("200", false);
        assertThat(lines)
                .containsExactly("{\"time\":\"2026-01-02T03:04:05.678Z\",\"event\":\"administration\",\"api\":\"rest\","
                        + "\"client\":\"10.0.0.1:5000\",\"user\":\"root\",\"request\":\"POST /api/v1/auth/users\","
                        + "\"change\":\"add user \\\"alice\\\"\",\"status\":\"200\"}");
    }

    @Test
    void administrationAfterTheEndOfARequestHasAnEntry() {
        AuditedRequest request = request("POST /api/v1/auth/users");
        request.ended("CANCELLED", false);
        assertThat(lines).isEmpty();
        request.administers("add user \"alice\"");
        request.ended("200", false);
        assertThat(lines).hasSize(1);
        assertThat(lines.getFirst()).contains("alice", "\"status\":\"CANCELLED\"");
    }

    @Test
    void otherRequestsHaveNoEntry() {
        AuditedRequest request = request("GET /api/v1/kv/a");
        request.from("alice");
        request.ended("404", false);
        assertThat(lines).isEmpty();
    }

    @Test
    void loginsAndRejectedRequestsHaveEntries() {
        AuditedRequest login = request("POST /api/v1/auth/login");
        login.logsIn("alice");
        login.ended("200", false);
        request("GET /api/v1/kv/a\n").ended("401", true);
        assertThat(lines).hasSize(2);
        assertThat(lines.getFirst()).contains("\"event\":\"login\"", "\"user\":\"alice\"");
        assertThat(lines.getLast())
                .contains("\"event\":\"rejected\"", "/kv/a\\n")
                .doesNotContain("user", "\n");
    }

    @Test
    void rejectedRequestsCannotReplaceAllOtherEntries() {
        for (int i = 0; i < 150; i++) {
            request("GET /").ended("401", true);
        }
        assertThat(lines).hasSize(100);
        AuditedRequest change = request("POST /");
        change.administers("x");
        change.ended("200", false);
        assertThat(lines).hasSize(101);
        now = now.plusSeconds(10);
        request("GET /").ended("401", true);
        assertThat(lines.getLast()).endsWith("\"skipped\":50}");
    }

    @Test
    void textsCannotControlATerminal() {
        AuditedRequest request = request("GET /");
        request.from("a\u202eb\u009b");
        request.ended("401", true);
        assertThat(lines.getFirst()).contains("\"user\":\"a\\u202eb\\u009b\"");
    }

    @Test
    void longTextsAreCut() {
        request("GET /" + "x".repeat(10_000)).ended("401", true);
        assertThat(lines.getFirst()).hasSizeLessThan(1200).contains("xxx...");
    }
}
