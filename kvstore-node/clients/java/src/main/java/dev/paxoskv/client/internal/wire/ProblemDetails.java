package dev.paxoskv.client.internal.wire;

import org.jspecify.annotations.Nullable;

/**
 * An error as RFC 9457 problem details.
 *
 * @param outcome {@code none} if nothing was changed, else {@code unknown}
 */
public record ProblemDetails(
        String type,
        String title,
        int status,
        String code,
        String detail,
        String outcome,
        long revision,
        @Nullable Leader leader) {
    public record Leader(String memberId, String name, String httpAddress) {}
}
