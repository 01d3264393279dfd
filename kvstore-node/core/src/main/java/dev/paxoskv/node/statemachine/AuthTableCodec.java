package dev.paxoskv.node.statemachine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.command.Permission.Access;
import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * The users and roles in bytes, before those of {@link LeaseTableCodec}. A state whose users and roles were never changed consists of
 * the latter alone, which builds without users can read.
 */
final class AuthTableCodec {
    /** The first byte; {@link LeaseTableCodec} and {@code SessionCodec} use other ones. */
    private static final int WITH_USERS = 17;

    private AuthTableCodec() {}

    static BinaryWriter encode(AuthState auth, BinaryWriter others) {
        if (auth.isUnused()) {
            return others;
        }
        BinaryWriter out = new BinaryWriter()
                .putByte(WITH_USERS)
                .putByte(auth.isEnabled() ? 1 : 0)
                .putVarint(auth.revision())
                .putVarint(auth.roles().size());
        auth.roles().values().forEach(role -> write(out, role));
        out.putVarint(auth.users().size());
        auth.users().values().forEach(user -> write(out, user));
        out.putVarint(auth.tokenKeys().size());
        auth.tokenKeys().forEach(out::putBytes);
        return out.putBytesOf(others);
    }

    private static void write(BinaryWriter out, Role role) {
        putText(out, role.name()).putVarint(role.permissions().size());
        for (Permission permission : role.permissions()) {
            out.putByte(code(permission.access())).putBytes(permission.key()).putBytes(permission.rangeEnd());
        }
    }

    private static int code(Access access) {
        return switch (access) {
            case READ -> 0;
            case WRITE -> 1;
            case READWRITE -> 2;
        };
    }

    private static void write(BinaryWriter out, User user) {
        putText(out, user.name()).putBytes(user.password()).putVarint(user.credential());
        out.putVarint(user.roles().size());
        user.roles().forEach(role -> putText(out, role));
    }

    private static BinaryWriter putText(BinaryWriter out, String text) {
        return out.putBytes(text.getBytes(UTF_8));
    }

    /** Reads the users and roles into the table. Returns the bytes that follow. */
    static byte[] decode(byte[] bytes, AuthTable into) {
        if (bytes.length == 0 || bytes[0] != WITH_USERS) {
            return bytes;
        }
        BinaryReader in = new BinaryReader(bytes, "users and roles");
        in.getByte();
        boolean enabled = in.getByte() == 1;
        long revision = in.getVarint();
        TreeMap<String, Role> roles = new TreeMap<>();
        for (int left = in.getCount(); left > 0; left--) {
            Role role = readRole(in);
            roles.put(role.name(), role);
        }
        TreeMap<String, User> users = new TreeMap<>();
        for (int left = in.getCount(); left > 0; left--) {
            User user = readUser(in);
            users.put(user.name(), user);
        }
        List<byte[]> tokenKeys = new ArrayList<>();
        for (int left = in.getCount(); left > 0; left--) {
            tokenKeys.add(in.getBytes());
        }
        into.restore(new AuthState(enabled, revision, users, roles, tokenKeys));
        byte[] others = in.getBytes();
        in.requireEnd();
        return others;
    }

    private static Role readRole(BinaryReader in) {
        String name = getText(in);
        List<Permission> permissions = new ArrayList<>();
        for (int left = in.getCount(); left > 0; left--) {
            permissions.add(new Permission(readAccess(in), in.getBytes(), in.getBytes()));
        }
        return new Role(name, permissions);
    }

    private static Access readAccess(BinaryReader in) {
        int code = in.getByte();
        return switch (code) {
            case 0 -> Access.READ;
            case 1 -> Access.WRITE;
            case 2 -> Access.READWRITE;
            default -> throw in.damaged("the unknown access " + code);
        };
    }

    private static User readUser(BinaryReader in) {
        String name = getText(in);
        byte[] password = in.getBytes();
        long credential = in.getVarint();
        List<String> granted = new ArrayList<>();
        for (int left = in.getCount(); left > 0; left--) {
            granted.add(getText(in));
        }
        return new User(name, password, credential, granted);
    }

    private static String getText(BinaryReader in) {
        return new String(in.getBytes(), UTF_8);
    }

    /** The same users and roles, without the keys of the nodes that issue tokens, before other bytes. */
    static BinaryWriter withoutTokenKeys(AuthState auth, BinaryWriter others) {
        return encode(new AuthState(auth.isEnabled(), auth.revision(), auth.users(), auth.roles(), List.of()), others);
    }
}
