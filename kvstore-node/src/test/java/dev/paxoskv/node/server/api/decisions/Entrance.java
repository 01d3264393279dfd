package dev.paxoskv.node.server.api.decisions;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.server.api.decisions.Door.Answer;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** A door, and a way to log in at it. */
final class Entrance {
    /** How callers prove who they are. */
    enum Login {
        /** With a token that they get at the same door. */
        TOKEN,
        /** With the password in each request. */
        BASIC
    }

    private final String name;
    private final Door door;
    private final Login login;
    private final Map<Caller, Answer> tokens = new EnumMap<>(Caller.class);

    Entrance(String name, Door door, Login login) {
        this.name = name;
        this.door = door;
        this.login = login;
    }

    boolean serves(Row row) {
        return door.serves(row);
    }

    /** Returns the decision about the request, or about the login if that fails. */
    String decide(Row row, Caller caller) throws Exception {
        Answer answer = send(row, caller);
        boolean hidden =
                answer.decision().equals(Door.OK) && !answer.body().toString().contains(row.shown());
        return hidden ? "hidden" : answer.decision();
    }

    private Answer send(Row row, Caller caller) throws Exception {
        if (caller == Caller.FORGED_TOKEN) {
            return door.send(row, "Bearer forged");
        }
        if (caller.user().isEmpty()) {
            return door.send(row, "");
        }
        return switch (login) {
            case BASIC -> {
                byte[] credentials = (caller.user() + ":" + caller.password()).getBytes(UTF_8);
                yield door.send(row, "Basic " + Base64.getEncoder().encodeToString(credentials));
            }
            case TOKEN -> {
                Answer token = logIn(caller);
                yield token.decision().equals(Door.OK)
                        ? door.send(row, "Bearer " + token.body().path("token").asText())
                        : token;
            }
        };
    }

    private Answer logIn(Caller caller) throws Exception {
        Answer token = tokens.get(caller);
        if (token == null) {
            String rest = "\"" + caller.user() + "\",\"password\":\"" + caller.password() + "\"}";
            Row.Etcd etcd = new Row.Etcd("Auth/Authenticate", "auth/authenticate", "{\"name\":" + rest);
            Row request = new Row(
                    "log in", etcd, new Row.Rest("POST", "/api/v1/auth/login", "{\"user\":" + rest), "", "", List.of());
            token = door.send(request, "");
            tokens.put(caller, token);
        }
        return token;
    }

    @Override
    public String toString() {
        return name;
    }
}
