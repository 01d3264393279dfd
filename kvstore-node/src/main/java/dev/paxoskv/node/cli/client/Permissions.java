package dev.paxoskv.node.cli.client;

import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.RoleInfo.Permission;
import dev.paxoskv.node.statemachine.command.PermittedKeys;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Prints the permissions that a node has sent. */
public final class Permissions {
    private Permissions() {}

    /** Describes the keys of a permission on one line. */
    public static String text(Permission permission) {
        return keys(permission).text(key -> "'" + OneLine.of(key) + "'");
    }

    /** Adds the field {@code prefix} to the JSON of each permission whose range is one. */
    public static void markPrefixes(List<Received<Permission>> permissions) {
        for (Received<Permission> permission : permissions) {
            PermittedKeys keys = keys(permission.value());
            if (keys.kind() == PermittedKeys.Kind.PREFIX) {
                OutputJson.putBytes(permission.json(), "prefix", keys.key());
            }
        }
    }

    /** Returns the access, the kind of the keys, the first key and the end of a range. */
    public static byte[][] columns(Permission permission) {
        PermittedKeys keys = keys(permission);
        Bytes end = keys.kind() == PermittedKeys.Kind.RANGE ? permission.end() : null;
        return new byte[][] {
            Bytes.of(permission.access()).toByteArray(),
            Bytes.of(keys.kind().name().toLowerCase(Locale.ROOT)).toByteArray(),
            keys.kind() == PermittedKeys.Kind.ALL ? new byte[0] : keys.key(),
            end == null ? new byte[0] : end.toByteArray()
        };
    }

    private static PermittedKeys keys(Permission permission) {
        Bytes key = permission.key();
        if (key != null) {
            return new PermittedKeys(key.toByteArray(), new byte[0]);
        }
        Bytes zero = Bytes.of(new byte[1]); // the first key, and also the end of an endless range
        Bytes start = Objects.requireNonNullElse(permission.start(), Bytes.EMPTY);
        return new PermittedKeys(
                (start.equals(Bytes.EMPTY) ? zero : start).toByteArray(),
                Objects.requireNonNullElse(permission.end(), zero).toByteArray());
    }
}
