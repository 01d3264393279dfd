package dev.paxoskv.client.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A role with its permissions. */
public record RoleInfo(String name, List<Permission> permissions) {
    /**
     * Access to either one key or a range.
     *
     * @param access {@code read}, {@code write} or {@code readwrite}
     * @param key null for a range
     * @param start the first key of a range
     * @param end the first key after a range; null if it is endless
     */
    public record Permission(
            String access,
            @Nullable Bytes key,
            @Nullable Bytes start,
            @Nullable Bytes end) {}
}
